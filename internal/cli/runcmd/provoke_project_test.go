//go:build (recorder || trials) && unix

package runcmd

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/faults"
)

// podServer starts a server on loopback that can create, list and watch Pods, and returns its URL.
func (p project) podServer() (url string, created func() int) {
	var mu sync.Mutex
	count, changed := 0, make(chan struct{})
	state := func() (int, chan struct{}) {
		mu.Lock()
		defer mu.Unlock()
		return count, changed
	}
	const pod = `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p%[1]d","uid":"u%[1]d","resourceVersion":"%[1]d"}}`
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if r.Method == http.MethodPost {
			mu.Lock()
			defer mu.Unlock()
			close(changed)
			count, changed = count+1, make(chan struct{})
			fmt.Fprintf(w, pod, count+1)
			return
		}
		if !r.URL.Query().Has("watch") {
			fmt.Fprint(w, `{"apiVersion":"v1","kind":"PodList","metadata":{"resourceVersion":"1"},"items":[]}`)
			return
		}
		if r.URL.Query().Has("sendInitialEvents") {
			fmt.Fprintln(w, `{"type":"BOOKMARK","object":{"apiVersion":"v1","kind":"Pod","metadata":{"resourceVersion":"1","annotations":{"k8s.io/initial-events-end":"true"}}}}`)
		}
		for sent := 0; r.Context().Err() == nil; {
			n, next := state()
			for ; sent < n; sent++ {
				fmt.Fprintf(w, `{"type":"ADDED","object":`+pod+"}\n", sent+2)
			}
			w.(http.Flusher).Flush()
			select {
			case <-next:
			case <-r.Context().Done():
			}
		}
	}))
	p.Cleanup(server.Close)
	return server.URL, func() int { n, _ := state(); return n }
}

// checkFaults injects both faults into testdata/provoked. Only the first of its two servers is allowed.
func (p project) checkFaults(flags ...string) {
	first, created := p.podServer()
	second, _ := p.podServer()
	dir := p.TempDir()
	command := slices.Concat([]string{"go", "run"}, flags, []string{"./provoked", first, second, "3"})
	stdout, stderr, code := p.try(runArgs(dir, append([]string{"--provoke=stale,errors", "--provoke-server", first + "/"}, command...)...)...)
	const want = "failed=true others=<nil>,<nil> unseen=0\nfailed=false others=<nil>,<nil> unseen=1\nfailed=false others=<nil>,<nil> unseen=2\n"
	if code != 0 || stdout != want || created() != 3 {
		p.Fatalf("exit code %d after %d writes:\n%s%s", code, created(), stdout, stderr)
	}
	if !strings.Contains(stderr, "add --provoke-server "+second+"\n") {
		p.Errorf("the second server is not named:\n%s", stderr)
	}
	log := faults.Read(p.load(segments(dir)...))
	if log.Plan.Command != strings.Join(command[:len(command)-3], " ")+" … … …" || len(log.Faults) != 2 {
		p.Fatalf("recorded %+v", log)
	}
	if hold := log.Faults[1]; hold.Ending != faults.AfterRerun || hold.Held == 0 || hold.Added == 0 || hold.Rerun == 0 || hold.Rerun > hold.Released {
		p.Errorf("recorded the hold %+v", hold)
	}
}
