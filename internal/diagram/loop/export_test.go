package loop

// BeatsHeld returns the room for beats that reading a diagram's step takes, and its limit.
func BeatsHeld(d *Diagram) (held, limit int) { return cap(d.frame.readHops().beats), 2 * maxReadBeats }
