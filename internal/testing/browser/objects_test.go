//go:build browser

package browser

import (
	"archive/zip"
	"bytes"
	"errors"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

const (
	dumpedSet = `{"kind":"ReplicaSetList","apiVersion":"apps/v1","items":[
{"metadata":{"name":"checkout","namespace":"shop","uid":"u","resourceVersion":"1"},"spec":{"replicas":1}}]}
`
	dumpedPod = `{"kind":"PodList","apiVersion":"v1","items":[
{"metadata":{"name":"checkout-x7k2p","namespace":"shop","resourceVersion":"2","ownerReferences":[{"uid":"u"}]},
"status":{"phase":"Pending","message":"<img src=x> **no room**"}}]}
`
)

// openDiagram follows the link from a list of objects to the informer and queue diagram.
func (p *Page) openDiagram() {
	p.T.Helper()
	p.Wait(`document.querySelector('.o-root [data-act=open-diagram]')`)
	p.Click("open-diagram")
}

// wantAnswer fails unless the page shows the lines that informerscope why prints for some arguments.
func (p *Page) wantAnswer(t *testing.T, headline string, args ...string) {
	t.Helper()
	out, err := exec.Command(binary(t), append([]string{"why"}, args...)...).Output()
	if err != nil {
		t.Fatal(err)
	}
	_, answer, _ := strings.Cut(string(out), "\n") // the page has the file's name elsewhere
	answer, _, _ = strings.Cut(answer, "For details:")
	p.Wait(`document.querySelector('.o-root h1')`)
	p.waitForText(".o-root h1", headline)
	shown := Eval[string](p, `[...document.querySelectorAll('.o-root > :is(h1, h2, p)')].map(line => line.textContent).join('\n')`)
	if strings.Join(strings.Fields(shown), " ") != strings.Join(strings.Fields(answer), " ") {
		t.Errorf("the page shows\n%s\nbut the command prints\n%s", shown, answer)
	}
}

func TestDroppedObjectsGetTheAnswerOfWhy(t *testing.T) {
	t.Parallel()
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	files := fstest.MapFS{"dump/shop/replicasets.json": {Data: []byte(dumpedSet)}, "dump/shop/pods.json": {Data: []byte(dumpedPod)}}
	if err := errors.Join(z.AddFS(files), z.Close()); err != nil {
		t.Fatal(err)
	}
	site := Serve(t)
	p := Open(t, site.URL+"/#s=dirty-and-processing&predict=0", Options{ReducedMotion: true, Before: axeSource(t)})
	p.Wait(lessonShown)
	issue := "输出如下：\n```\n\x1b[32mme@host\x1b[0m:~$ kubectl get rs\n" + dumpedSet + "```\nAnd the Pod:\n" + dumpedPod + "Thanks!"
	for i, content := range [][]byte{[]byte(dumpedSet + dumpedPod), []byte(issue), archive.Bytes()} {
		name := []string{"list.json", "issue.md", "dump.zip"}[i]
		path := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
		p.drop(site.File("/"+name, http.StatusOK, "application/octet-stream", string(content)), name)
		p.wantAnswer(t, "2 blocked", path)
		Eval[bool](p, `[...document.querySelectorAll('.o-root a')].find(a => a.textContent === 'ReplicaSet shop/checkout').click(), true`)
		p.wantAnswer(t, "Look first at Pod shop/checkout-x7k2p", path, "rs/checkout")
		p.waitForText("h1 + .o-cause", "Phase Pending · <img src=x> **no room**")
		p.Click("all")
		p.Wait(`document.querySelector('[data-act=all][aria-pressed=true]')`)
		p.wantAnswer(t, "Look first", path, "rs/checkout", "--all")
	}
	p.accessible("an object's answer", Options{Width: 390, Height: 844, DPR: 1})
}
