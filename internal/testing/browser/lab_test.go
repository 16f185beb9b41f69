//go:build browser

package browser

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

// downloadLab opens the lab in the app, clicks its download, and compares the saved file with web/lab.zip.
func downloadLab(t *testing.T, p *Page) {
	t.Helper()
	want, err := os.ReadFile("../../../web/lab.zip")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	p.Do(chromedp.Func(func(ctx context.Context, tab *chromedp.Target) error {
		// Unlike the Browser domain's method, this one applies to the tab's own profile.
		return tab.Call(ctx, "Page.setDownloadBehavior", map[string]string{"behavior": "allow", "downloadPath": dir}, nil)
	}))
	Eval[string](p, `location.hash = '#p=lab'`)
	p.Wait(`document.querySelector('[data-act=download-lab]')`)
	p.Click("download-lab")
	var got []byte
	for deadline := time.Now().Add(time.Minute); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		if got, err = os.ReadFile(filepath.Join(dir, "lab.zip")); bytes.Equal(got, want) {
			return
		}
	}
	t.Errorf("the browser saved %d bytes, want %d (error: %v)", len(got), len(want), err)
}

func TestTheRecapLeadsToTheLabsDownload(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=recap&lang=en", Options{})
	has(p, "main:not([hidden]) h1", "Recap")
	p.Click("next")
	has(p, "main:not([hidden]) h1", "Lab")
	downloadLab(t, p)
	p.Click("lab-done")
	p.Wait(`localStorage['informerscope.done'] === 's.lab s.recap'`)
}
