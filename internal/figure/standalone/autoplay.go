package standalone

import "time"

// MaxAutoplay is the longest that a figure plays by itself, unless its author asks for more.
const MaxAutoplay = 45 * time.Second

// autoplayQuestion returns the question at which a figure stops playing by itself, or nil.
func (d *Doc) autoplayQuestion() *Question {
	if d.Post == nil || !d.Post.Autoplay {
		return nil
	}
	for _, step := range d.Steps[min(d.Opening, d.Post.Rest):d.Post.Rest] {
		if step.Question != nil {
			return step.Question
		}
	}
	return nil
}

// AutoplayTakes returns how long a figure in a post would play up to the step that it rests on.
func (d *Doc) AutoplayTakes() (takes time.Duration) {
	end := d.Post.Rest
	for i := min(d.Opening, end); i <= end; i++ {
		takes += time.Duration(d.Steps[i].Wide.ms()) * time.Millisecond
		if i < end {
			takes += d.Steps[i].Dwell
		}
	}
	return takes
}

// questionHeight estimates the height of the question that a figure asks by itself, so that the page does not move.
func (d *Doc) questionHeight(width float64) float64 {
	// The measures of web/player/player.css, px.
	const (
		aroundQuestion, questionMargins = 46, 18 // with the button Skip
		aroundOption, optionMargins     = 16, 56
		optionSize, optionLead          = 15, 19
	)
	q := d.autoplayQuestion()
	if q == nil {
		return 0
	}
	title := Spans(q.Text)
	for i := range title {
		title[i].Bold = true
	}
	height := aroundQuestion + captionLead*countLines(title, width-questionMargins, captionSize)
	for _, o := range q.Options {
		height += aroundOption + optionLead*countLines(Spans(o.Text), width-optionMargins, optionSize)
	}
	return height
}
