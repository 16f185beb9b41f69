package search

// Answers returns the topics that have a short answer about controllers, in their order.
// It omits the topics that only describe a screen or say where else to look.
func Answers() []*Topic {
	var answers []*Topic
	for _, t := range topics() {
		if t.hasAnswer() {
			answers = append(answers, t)
		}
	}
	return answers
}

func (t *Topic) hasAnswer() bool {
	isPointer := t.Screen != "" || t.Coverage == NotCovered
	return t.Note("en") != "" && !isPointer
}
