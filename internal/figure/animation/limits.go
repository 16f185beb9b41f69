package animation

import "strconv"

// The limits of an exported animation.
const (
	MaxSize   = 20_000  // the Size of an SVG, which is then about 3 MB
	MaxPixels = 2 << 30 // in all frames of a GIF or a WebM
)

// TooLarge is the error for an animation that exceeds a limit.
type TooLarge struct {
	LastStep int // the last step that fits
}

func (e TooLarge) Error() string {
	return "the animation is too large: the last step that fits is " + strconv.Itoa(e.LastStep)
}
