//go:build browser

package browser

import (
	"fmt"
	"strings"
	"testing"
)

// fixTheme does what GitHub does to the images of a README for a reader who has chosen a theme.
const fixTheme = `for (const s of document.querySelectorAll("source")) {
	if (s.media.includes("prefers-color-scheme")) s.media = s.media.includes(%q) ? "(prefers-color-scheme: light),(prefers-color-scheme: dark)" : "not all";
}`

func TestAPostsImageSuitsItsScreenInEveryThemeOfGitHub(t *testing.T) {
	t.Parallel()
	post := figurePage(t, "format: svg\nAdd web")
	for _, width := range []int64{390, 1366} {
		for _, theme := range []string{"system light", "system dark", "light", "dark"} {
			t.Run(fmt.Sprint(width, " ", theme), func(t *testing.T) {
				isFixed, isDark := !strings.HasPrefix(theme, "system"), strings.HasSuffix(theme, "dark")
				p := Open(t, "file://"+post, Options{Width: width, Height: 800, Dark: isDark != isFixed})
				if isFixed {
					runScript(p, fmt.Sprintf(fixTheme, theme))
				}
				want := ""
				if width < 560 {
					want = "-phone"
				} else if isDark {
					want = "-dark"
				}
				p.Wait(`/\/[0-9a-f]{16}` + want + `\.svg$/.test(document.querySelector("img").currentSrc)`)
			})
		}
	}
}
