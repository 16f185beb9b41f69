package player

// forwardFeature gives a message to the feature that it belongs to, and reports whether there is one.
func (p *Player) forwardFeature(any) bool { return false }
