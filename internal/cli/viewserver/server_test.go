package viewserver

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"
)

const header = `{"format":"informerscope-trace","version":2}` + "\n"

var web = fstest.MapFS{"dist/app.wasm": {Data: []byte("wasm")}}

func put(t *testing.T, dir, name, content string) string {
	t.Helper()
	name = filepath.Join(dir, name)
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

// client follows a feed as web/viewer/source.js does.
type client struct {
	*testing.T
	feed   *feed
	cursor string
	state  url.Values
}

func (c *client) expect(want string, flags ...string) {
	c.Helper()
	w := httptest.NewRecorder()
	c.feed.ServeHTTP(w, httptest.NewRequest("GET", endpoint+"?"+c.cursor, nil))
	c.state, _ = url.ParseQuery(w.Header().Get(stateHeader))
	c.cursor = c.state.Get("cursor")
	if got := w.Body.String(); got != want {
		c.Errorf("got %d bytes %.40q, want %d bytes %.40q", len(got), got, len(want), want)
	}
	for _, flag := range []string{"skipped", "replaced", "final"} {
		if c.state.Has(flag) != strings.Contains(strings.Join(flags, " "), flag) {
			c.Errorf("state is %v, want the flags %v", c.state, flags)
		}
	}
}

// segment returns a header and an event of a process that started in the second pid.
func segment(pid, from int) string {
	return fmt.Sprintf(`{"format":"informerscope-trace","version":2,"from":%d,"process":{"program":"m","pid":%d,"start":"2026-01-02T03:04:0%[2]dZ"}}`+"\n[145]\n", from, pid)
}

func compressed(s string) string {
	var file bytes.Buffer
	z := gzip.NewWriter(&file)
	io.WriteString(z, s)
	z.Close()
	return file.String()
}

func TestFeedFollowsGrowthRotationAndNewProcesses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir, padding, first := t.TempDir(), strings.Repeat("\x00", 100), segment(1, 1)
		c := &client{T: t, feed: newFeed(dir)}
		c.expect("")
		time.AfterFunc(time.Second+time.Millisecond, func() { put(t, dir, "a-1/000001.jsonl", first+"tw"+padding) })
		c.expect(first + "tw")
		put(t, dir, "a-1/000001.jsonl", first+"two\n"+padding)
		c.expect("o\n")
		put(t, dir, "a-1/000001.jsonl", first+"two\n\x00three\n")
		put(t, dir, "a-1/000002.jsonl", segment(1, 4))
		put(t, dir, "a-1/notes.txt", "ignored")
		if c.expect("\x00three\n"); c.state.Get("remaining") != fmt.Sprint(len(first)) {
			t.Errorf("state is %v, want one segment remaining", c.state)
		}
		c.expect(segment(1, 4))
		os.Remove(filepath.Join(dir, "a-1/000002.jsonl"))
		put(t, dir, "a-1/000004.jsonl", segment(1, 6))
		put(t, dir, "a-1/000005.jsonl", padding)
		c.expect(segment(1, 6))
		put(t, dir, "b-2/000001.jsonl", segment(2, 1))
		if c.expect(""); len(c.state["process"]) != 2 {
			t.Errorf("state is %v, want two processes", c.state)
		}
		(&client{T: t, feed: c.feed}).expect(segment(2, 1))
		(&client{T: t, feed: c.feed, cursor: "process=a-1&tail=4"}).expect(segment(1, 6), "skipped")
		(&client{T: t, feed: c.feed, cursor: "process=gone&segment=2"}).expect("", "replaced")
		(&client{T: t, feed: c.feed, cursor: "process=b-2&segment=1&offset=999"}).expect("", "replaced")

		put(t, dir, "a-1/000005.jsonl", segment(1, 7))
		time.AfterFunc(time.Second, func() { c.expect(segment(1, 7), "final") })
		c.feed.drain(t.Context())
		if synctest.Wait(); !c.state.Has("final") {
			t.Error("drain returned before the client had the last events")
		}
	})
}

func TestFeedSplitsOnlyUncompressedFiles(t *testing.T) {
	large := header + strings.Repeat("x", maxChunk-len(header))
	c := &client{T: t, feed: newFeed(put(t, t.TempDir(), "bug.jsonl", large+"y"))}
	c.expect(large)
	c.expect("y")
	c = &client{T: t, feed: newFeed(put(t, t.TempDir(), "bug.jsonl.gz", compressed(large+"y")))}
	c.expect(large + "y")
}

func TestFeedSendsAllProcessesOldestFirst(t *testing.T) {
	dir := t.TempDir()
	put(t, dir, "m-1/000001.jsonl", segment(1, 1))
	put(t, dir, "m-2/000001.jsonl", segment(2, 1))
	c := &client{T: t, feed: newFeed(dir), cursor: "process=*"}
	c.expect(segment(1, 1))
	c.expect(segment(2, 1), "final")
	(&client{T: t, feed: newFeed(dir), cursor: "process=*&tail=4"}).expect(segment(2, 1), "skipped", "final")
}

func TestFeedOpensALargeFileAtItsNewestPart(t *testing.T) {
	feed := newFeed(put(t, t.TempDir(), "bug.jsonl.gz", compressed(segment(1, 1)+segment(1, 2)+segment(1, 3))))
	feed.source.finder.SplitAbove = 1
	defer feed.source.close()
	c := &client{T: t, feed: feed, cursor: "tail=4"}
	if c.expect(segment(1, 3), "skipped"); strings.Join(c.state["process"], ", ") != "m-1, m-1 [2], m-1 [1]" {
		t.Errorf("the parts are %q", c.state["process"])
	}
	(&client{T: t, feed: feed, cursor: "tail=4&process=m-1+[2]"}).expect(segment(1, 2), "skipped", "final")
}

func open(ctx context.Context, stdout io.Writer, args ...string) error {
	cmd := Command([]byte("page"), web)
	cmd.SetArgs(args)
	cmd.SetOut(stdout)
	cmd.SetErr(io.Discard)
	return cmd.ExecuteContext(ctx)
}

func TestOpenServesTheRecordingOnlyWithTheToken(t *testing.T) {
	const content = header + "[145]\n"
	path := put(t, t.TempDir(), "bug.jsonl.gz", compressed(content))
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	r, w := io.Pipe()
	go func() { w.CloseWithError(open(ctx, w, path)) }()
	line, err := bufio.NewReader(r).ReadString('\n')
	origin, token, ok := strings.Cut(strings.TrimSpace(line), "/#p=controller&rec=server&token=")
	if !ok || !strings.HasPrefix(origin, "http://127.0.0.1:") {
		t.Fatalf("open printed %q: %v", line, err)
	}
	for _, c := range []struct {
		method, path, token, host string
		status                    int
	}{
		{"GET", "/", "", "", 200},
		{"GET", endpoint, token, "", 200},
		{"GET", endpoint, "", "", 401},
		{"GET", endpoint, token + "x", "", 401},
		{"GET", endpoint, token, "other.example", 421},
		{"GET", sourceEndpoint + "?query={}", token, "", 200},
		{"GET", sourceEndpoint + "?query={}", "", "", 401},
		{"GET", sourceEndpoint, token, "", 400},
		{"POST", endpoint, token, "", 405},
		{"GET", "/informerscope/v1/info", token, "", 404},
	} {
		req, _ := http.NewRequest(c.method, origin+c.path, nil)
		req.Host = c.host
		req.Header.Set("Authorization", "Bearer "+c.token)
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(resp.Body)
		resp.Body.Close()
		if resp.StatusCode != c.status || (string(body) == content) != (c.path == endpoint && c.status == 200) {
			t.Errorf("%+v: got %d %q", c, resp.StatusCode, body)
		}
	}
	stop()
	if _, err := io.ReadAll(r); err != nil {
		t.Error(err)
	}
}

func TestOpenExplainsBadArguments(t *testing.T) {
	dir := t.TempDir()
	for want, args := range map[string][]string{
		"missing":             {filepath.Join(dir, "missing")},
		"is empty":            {put(t, dir, "empty", "")},
		"expected a header":   {put(t, dir, "mine.iq", "Add a\n")},
		"format version 3":    {put(t, dir, "newer", strings.Replace(header, "2", "3", 1))},
		"play status-loop":    {"status-loop"},
		"expected a loopback": {dir, "--listen", "8351"},
	} {
		if err := open(t.Context(), io.Discard, args...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("open %v: %v, want %q", args, err, want)
		}
	}
}

func TestOnlyLoopbackAddressesAreAccepted(t *testing.T) {
	for address, want := range map[string]bool{"127.0.0.1:0": true, "[::1]:1": true, "localhost:1": true, ":1": false, "0.0.0.0:1": false, "192.0.2.1:1": false} {
		if isLoopback(address) != want {
			t.Errorf("isLoopback(%q) = %t", address, !want)
		}
	}
}

func TestOpenSampleLinksToTheWebAppsCopy(t *testing.T) {
	c := Config{Index: []byte("page"), Web: web}
	if _, err := c.inspect(t.Context(), "sample", io.Discard); err != nil {
		t.Fatal(err)
	}
	s, err := Start(c)
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if !strings.Contains(s.URL, "&rec=sample&") {
		t.Errorf("the URL is %s", s.URL)
	}
}
