package draw

import (
	"image/color"
	"math"
	"testing"
)

type (
	vector [3]float64
	matrix [3]vector
)

func (v vector) dot(w vector) float64  { return v[0]*w[0] + v[1]*w[1] + v[2]*w[2] }
func (m matrix) times(v vector) vector { return vector{m[0].dot(v), m[1].dot(v), m[2].dot(v)} }

func (v vector) each(f func(float64) float64) vector { return vector{f(v[0]), f(v[1]), f(v[2])} }

func linearRGB(c color.RGBA) vector {
	return vector{float64(c.R) / 255, float64(c.G) / 255, float64(c.B) / 255}.each(func(x float64) float64 {
		if x <= 0.04045 {
			return x / 12.92
		}
		return math.Pow((x+0.055)/1.055, 2.4)
	})
}

// oklab converts linear RGB to a space in which a distance of about 0.02 is just noticeable.
func oklab(v vector) vector {
	toCones := matrix{{0.412221, 0.536333, 0.051446}, {0.211903, 0.680700, 0.107397}, {0.088302, 0.281719, 0.629979}}
	toLab := matrix{{0.210454, 0.793618, -0.004072}, {1.977998, -2.428592, 0.450594}, {0.025904, 0.782772, -0.808676}}
	inGamut := v.each(func(x float64) float64 { return max(0, min(x, 1)) })
	return toLab.times(toCones.times(inGamut).each(math.Cbrt))
}

func TestTokenColoursContrastWithTheBackground(t *testing.T) {
	luminance := vector{0.2126, 0.7152, 0.0722}
	for _, p := range []Palette{Light(), Dark(), HighContrast(false), HighContrast(true)} {
		for n := range TokenColours {
			a := linearRGB(p.Color(TokenInk(n))).dot(luminance) + 0.05
			b := linearRGB(p[Bg]).dot(luminance) + 0.05
			if ratio := max(a/b, b/a); ratio < 4.5 {
				t.Errorf("colour %d on %v has a contrast of %.2f:1, want 4.5:1", n, p[Bg], ratio)
			}
		}
	}
}

// The matrices are Machado's model of colour blindness at full severity.
func TestTokenColoursStayApart(t *testing.T) {
	for _, vision := range []struct {
		name  string
		least float64
		sees  matrix
	}{
		{"normal vision", 0.12, matrix{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}},
		{"protanopia", 0.08, matrix{{0.152286, 1.052583, -0.204868}, {0.114503, 0.786281, 0.099216}, {-0.003882, -0.048116, 1.051998}}},
		{"deuteranopia", 0.08, matrix{{0.367322, 0.860646, -0.227968}, {0.280085, 0.672501, 0.047413}, {-0.011820, 0.042940, 0.968881}}},
	} {
		for theme, p := range map[string]Palette{"light": Light(), "dark": Dark()} {
			seen := func(n int) vector { return oklab(vision.sees.times(linearRGB(p.Color(TokenInk(n))))) }
			for i := range TokenColours {
				for j := range i {
					a, b := seen(i), seen(j)
					if d := math.Hypot(a[0]-b[0], math.Hypot(a[1]-b[1], a[2]-b[2])); d < vision.least {
						t.Errorf("%s, %s: colours %d and %d are %.3f apart, want %v", vision.name, theme, j, i, d, vision.least)
					}
				}
			}
		}
	}
}
