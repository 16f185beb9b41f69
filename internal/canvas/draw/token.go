package draw

import "image/color"

// TokenColours is the number of colours that tell objects apart.
const TokenColours = 8

// firstToken leaves room for more roles. A Palette has no entries for tokens; see tokenColour.
const firstToken Ink = 32

// TokenInk returns colour n of the tokens. The colours repeat after TokenColours. Text on a token has the ink Bg.
func TokenInk(n int) Ink { return firstToken + Ink(uint(n)%TokenColours) }

// IsToken reports whether the ink is the colour of a token.
func (i Ink) IsToken() bool { return i >= firstToken && i < firstToken+TokenColours }

var (
	lightTokens = [TokenColours]uint32{0x2A6BE4, 0xCD4B0E, 0x0E8068, 0xA82C9A, 0x3C278D, 0x704B00, 0x17566D, 0x7A1232}
	darkTokens  = [TokenColours]uint32{0x60A5FF, 0xFF8F4D, 0x3FD6B0, 0xE874D1, 0xCBC1FF, 0xF2DC5B, 0xA9EEF4, 0xF26279}
)

// tokenColour returns the colour of a token that suits the palette's background.
func (p *Palette) tokenColour(i Ink) color.RGBA {
	const midGrey = 128
	switch {
	case p.Two():
		return p[Text]
	case p[Bg].G < midGrey:
		return rgb(darkTokens[i-firstToken])
	}
	return rgb(lightTokens[i-firstToken])
}
