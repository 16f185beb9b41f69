//go:build browser && others

package browser

import (
	"testing"

	"github.com/informerscope/informerscope/internal/ui/link"
)

func TestFirefoxOpensAReportAndAnEmbeddedFinding(t *testing.T) {
	w := &window{t, firefox(t, quietFirefox("webgl.disabled", true), "MOZ_HEADLESS=1"), "firefox"}
	const requestsNothing = `performance.getEntriesByType('resource').every(e => /^(data|blob):/.test(e.name))`
	w.open(exportReport(t))
	w.wait(`document.querySelector('.v-columns') && ` + bugInSight + ` && ` + requestsNothing)
	w.picture("report")
	w.open(exportWatchReport(t))
	w.wait(`document.querySelector('.c-graph') && ` + loopInSight + ` && ` + requestsNothing)
	w.picture("watch-report")
	w.open(staticPost(t, `<informer-scope loading="eager" rec="web/samples/operator.rec" finding="1"></informer-scope>`))
	w.wait(inFrame(`document.querySelector('.v-embed .v-sequence svg') && ` + bugInSight))
	w.open(staticPost(t, watchElement))
	w.wait(inFrame(`document.querySelector('.v-embed .v-sequence svg') && ` + loopInSight))
	w.picture("watch-embed")
}

func TestFirefoxShowsAFindingInASandboxedIframe(t *testing.T) {
	w := &window{t, firefox(t, quietFirefox("webgl.disabled", true), "MOZ_HEADLESS=1"), "firefox"}
	for _, c := range []struct {
		sandbox string
		strict  bool
		workers string
	}{{link.Sandbox, true, "1"}, {`sandbox="allow-scripts"`, false, "1"}, {`sandbox="allow-scripts"`, true, "0"}} {
		s := serveApp(t, c.strict)
		s.postFinding(`<iframe src="/#embed&rec=web/samples/operator.rec&finding=hot-loop" width="640" height="360" ` + c.sandbox + `></iframe>`)
		w.open(s.URL + "/post.html")
		w.wait(`frame.shows.includes('in a loop') && frame.workers === ` + c.workers)
		s.wantNoRequest(t, "app.wasm")
	}
}

func TestFirefoxShowsAReportWithoutScripts(t *testing.T) {
	w := &window{t, firefox(t, quietFirefox("javascript.enabled", false), "MOZ_HEADLESS=1"), "firefox"}
	for url, finding := range map[string]string{exportReport(t): bugInSight, exportWatchReport(t): loopInSight} {
		w.open(url)
		// Without scripts, a page settles no promises, so this cannot use wait.
		got, err := w.eval(`String(!window.informerscope && !!document.querySelector('.v-report .v-sequence svg') && !!(` + finding + `))`)
		if got != "true" {
			t.Errorf("%s: the finding is not shown: %s %v", url, got, err)
		}
	}
	w.picture("report-plain")
}
