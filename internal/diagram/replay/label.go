package replay

// SetLabel replaces Source.Label, for example because the language has changed.
func (p *Player) SetLabel(label string) { p.src.Label = label }
