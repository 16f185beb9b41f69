package editor

// staged is the source of the run on the host's diagram.
type staged struct{ text, prose string }

// ShownScenario returns the text of the run on the stage, as a scenario file that files.Parse accepts, and its
// translation. text is "" if the stage shows no run.
func (p *Page) ShownScenario() (text, prose string) {
	if !p.Shows(p) || p.Head() == nil {
		return "", ""
	}
	return p.Model.staged.text, p.Model.staged.prose
}
