package site

import (
	"bytes"
	"image/png"
	"strings"
	"testing"
)

func TestLinkPreviewsShowTheRunningGraphInThePagesLanguage(t *testing.T) {
	tree := madeSite(t)
	for _, folder := range []string{"", "zh/"} {
		picture := folder + "docs/pictures/home.png"
		size, err := png.DecodeConfig(bytes.NewReader(tree.Get(picture)))
		if err != nil || size.Width < 1200 || size.Height < 630 {
			t.Errorf("%s has %d×%d pixels (%v), want at least 1200×630", picture, size.Width, size.Height, err)
		}
		for _, name := range []string{"index.html", "gallery/index.html", "course/index.html", "docs/quick-start.html"} {
			if want := `"og:image" content="https://example.org/iq/` + picture; !strings.Contains(string(tree.Get(folder+name)), want) {
				t.Errorf("%s%s lacks %s", folder, name, want)
			}
		}
	}
}
