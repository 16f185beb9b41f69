//go:build browser && bench

package browser

import (
	"fmt"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"
)

// standaloneEntrant opens a host page with the snippet of a standalone file at step 4. It is ready when
// Step has been clicked and the file has drawn step 5. A script in the file clicks and reports, because
// the sandbox keeps the host page out.
func standaloneEntrant(t *testing.T, s *shelf) entrant {
	_, content, snippet := standaloneFile(t, "dirty-and-processing")
	// The file works once its script has run. The fonts come later.
	fonts := strings.LastIndex(content, "<style>")
	content = content[:fonts] + `<script>for (let i = 0; i < 2 && !(` + shownStep(5) + `); i++) document.querySelector("#next").click();
requestAnimationFrame(() => setTimeout(() => parent.postMessage({ position: document.querySelector("#position").textContent }, "*")));</script>` + content[fonts:]
	post := `<!doctype html><html lang="en"><title>Post</title><link rel="icon" href="data:,"><script>` + hearsPosition + `</script><div style="width:640px">`
	s.bundled = map[string][]byte{"lesson.html": []byte(content), "post.html": []byte(post + strings.Replace(snippet, "lesson.html", "lesson.html#step=4", 1))}
	const stepped = `window.position?.startsWith("step 5 ")`
	return entrant{name: "First step in one file, from opening the host page", at: "post.html", picture: stepped, ready: stepped, act: func(*Page) {}, done: stepped}
}

// TestBenchPageTenStandaloneFilesAreIdle counts the frames, timers and animations of ten files after a step.
func TestBenchPageTenStandaloneFilesAreIdle(t *testing.T) {
	const files, idle = 10, 5 * time.Second
	_, content, _ := standaloneFile(t, "status-loop")
	post := `<!doctype html><title>Post</title><link rel="icon" href="data:,">` + strings.Repeat(`<iframe src="lesson.html" width="400" height="190"></iframe>`, files)
	srv := httptest.NewServer(&shelf{kept: map[string][]byte{}, bundled: map[string][]byte{"lesson.html": []byte(content), "post.html": []byte(post)}})
	t.Cleanup(srv.Close)
	p := Open(t, srv.URL+"/post.html", Options{})
	each := func(js string) string {
		return fmt.Sprintf(`Array.from({ length: %d }, (_, i) => frames[i]).map((w) => %s)`, files, js)
	}
	Eval[[]any](p, each(`w.document.querySelector("#next").click()`))
	p.Wait(each(`w.meter.pending === 0 && w.`+shownStep(1)) + `.every(Boolean)`)
	Eval[[]int](p, each(`w.meter.frames = w.meter.timers = 0`)) // the step's own motion has ended
	busy := p.Busy()
	time.Sleep(idle)
	busy = p.Busy() - busy
	work := Eval[[]int](p, each(`w.meter.frames + w.meter.pending + w.meter.timers + w.document.getAnimations().length`))
	fmt.Printf("%d idle files in %s: busy for %d ms; frames, timers and animations of each: %v\n", files, idle, busy.Milliseconds(), work)
	if slices.Max(work) > 0 {
		t.Error("want no frames, timers or animations")
	}
}
