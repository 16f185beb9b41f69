package draw

import "image/color"

// TokenColours is the number of colours that tell objects apart.
const TokenColours = 8

// firstToken leaves room for more roles. A Palette has no entries for tokens, because its length is released.
const firstToken Ink = 32

// TokenInk returns colour n of the tokens. The colours repeat after TokenColours. Text on a token has the ink Bg.
func TokenInk(n int) Ink { return firstToken + Ink(uint(n)%TokenColours) }

// IsToken reports whether the ink is the colour of a token.
func (i Ink) IsToken() bool { return i >= firstToken && i < firstToken+TokenColours }

var (
	lightTokens = [TokenColours]uint32{0x2B6BE4, 0xCF4A0C, 0x0B8068, 0xA82A96, 0x3D2A91, 0x6E5200, 0x14566E, 0x7C1232}
	darkTokens  = [TokenColours]uint32{0x62A2FF, 0xFF8F4D, 0x3FD6B0, 0xE879D6, 0xCFC4FF, 0xF2DC5D, 0xA5EBF5, 0xF2647E}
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
