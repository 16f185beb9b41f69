package viewserver

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestOpenCutsEachFindingOfAWatch(t *testing.T) {
	path := put(t, t.TempDir(), "watch.jsonl", synthetic.Watch(true))
	ctx, stop := context.WithCancel(t.Context())
	r, w := io.Pipe()
	go func() { w.CloseWithError(open(ctx, w, path)) }()
	defer func() { stop(); io.Copy(io.Discard, r) }()
	line, _ := bufio.NewReader(r).ReadString('\n')
	origin, token, _ := strings.Cut(strings.TrimSpace(line), "/#p=changes&token=")
	get := func(path, token string, want int) string {
		t.Helper()
		req, _ := http.NewRequest("GET", origin+path, nil)
		req.Header.Set("Authorization", "Bearer "+token)
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		body, _ := io.ReadAll(resp.Body)
		if resp.StatusCode != want {
			t.Fatalf("%s: got %d %q, want %d", path, resp.StatusCode, body, want)
		}
		return string(body)
	}

	var s changes.Summary
	if err := json.Unmarshal([]byte(get(changesPath+"0", token, 200)), &s); err != nil || !s.Origin.CanCut || len(s.Findings) < 2 {
		t.Fatalf("the summary has the origin %+v and %d findings: %v", s.Origin, len(s.Findings), err)
	}
	var request string
	for _, f := range s.Findings {
		request = cutEndpoint + "?finding=" + url.QueryEscape(f.ID())
		cut, err := input.Open(strings.NewReader(get(request, token, 200)), input.MaxCLI)
		if err != nil {
			t.Fatal(err)
		}
		tracker := changes.New()
		err = cut.Watch(func(e watchfile.Entry) { e.Apply(tracker) })
		if found := tracker.Findings(); err != nil || len(found) != 1 || found[0].ID() != f.ID() {
			t.Errorf("the cut of %q has %d findings: %v", f.ID(), len(found), err)
		}
	}
	get(request, "", 401)
	get(cutEndpoint+"?finding=none", token, 404)
	os.WriteFile(path, []byte(header), 0o600)
	get(request, token, 404)
	os.Remove(path)
	get(request, token, 404)
}
