//go:build browser && others

package browser

import "testing"

func TestFirefoxOpensAReportAndAnEmbeddedFinding(t *testing.T) {
	w := &window{t, firefox(t, quietFirefox("webgl.disabled", true), "MOZ_HEADLESS=1"), "firefox"}
	w.open(exportReport(t))
	w.wait(`document.querySelector('.v-columns') && ` + bugInSight)
	w.picture("report")
	w.open(embedPage(t, `finding="1"`))
	w.wait(inFrame(`document.querySelector('.v-embed .v-sequence svg') && ` + bugInSight))
}
