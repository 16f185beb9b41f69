package viewserver

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"context"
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

// client follows a feed as web/viewer-source.js does.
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

func TestFeedFollowsGrowthRotationAndNewProcesses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir, padding := t.TempDir(), strings.Repeat("\x00", 100)
		c := &client{T: t, feed: newFeed(dir)}
		c.expect("")
		time.AfterFunc(time.Second+time.Millisecond, func() { put(t, dir, "a-1/000001.jsonl", "one\ntw"+padding) })
		c.expect("one\ntw")
		put(t, dir, "a-1/000001.jsonl", "one\ntwo\n\x00"+strings.Repeat("x", 100))
		c.expect("o\n")
		put(t, dir, "a-1/000001.jsonl", "one\ntwo\nthree\n")
		put(t, dir, "a-1/000002.jsonl", "four\n")
		put(t, dir, "a-1/notes.txt", "ignored")
		if c.expect("three\n"); c.state.Get("remaining") != "5" {
			t.Errorf("state is %v, want 5 bytes remaining", c.state)
		}
		c.expect("four\n")
		os.Remove(filepath.Join(dir, "a-1/000002.jsonl"))
		put(t, dir, "a-1/000004.jsonl", "six\n")
		put(t, dir, "a-1/000005.jsonl", padding)
		c.expect("six\n")
		put(t, dir, "b-2/000001.jsonl", "other\n")
		if c.expect(""); len(c.state["process"]) != 2 {
			t.Errorf("state is %v, want two processes", c.state)
		}
		(&client{T: t, feed: c.feed}).expect("other\n")
		(&client{T: t, feed: c.feed, cursor: "process=a-1&tail=4"}).expect("six\n", "skipped")
		(&client{T: t, feed: c.feed, cursor: "process=gone&segment=2"}).expect("", "replaced")
		(&client{T: t, feed: c.feed, cursor: "process=b-2&segment=2&offset=99"}).expect("", "replaced")

		put(t, dir, "a-1/000005.jsonl", "last\n")
		time.AfterFunc(time.Second, func() { c.expect("last\n", "final") })
		c.feed.drain(t.Context())
		if synctest.Wait(); !c.state.Has("final") {
			t.Error("drain returned before the client had the last events")
		}
	})
}

func TestFeedSplitsOnlyUncompressedFiles(t *testing.T) {
	large := strings.Repeat("x", maxChunk)
	c := &client{T: t, feed: newFeed(put(t, t.TempDir(), "bug.jsonl", large+"y"))}
	c.expect(large)
	c.expect("y")
	c = &client{T: t, feed: newFeed(put(t, t.TempDir(), "bug.jsonl.gz", "\x1f\x8b\x00"+large))}
	c.expect("\x1f\x8b\x00" + large)
}

func open(ctx context.Context, stdout io.Writer, args ...string) error {
	cmd := Command([]byte("page"), web)
	cmd.SetArgs(args)
	cmd.SetOut(stdout)
	cmd.SetErr(io.Discard)
	return cmd.ExecuteContext(ctx)
}

func TestOpenServesTheRecordingOnlyWithTheToken(t *testing.T) {
	var file bytes.Buffer
	z := gzip.NewWriter(&file)
	io.WriteString(z, header+"[145]\n")
	z.Close()
	path := put(t, t.TempDir(), "bug.jsonl.gz", file.String())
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
		if resp.StatusCode != c.status || bytes.Equal(body, file.Bytes()) != (c.path == endpoint && c.status == 200) {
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
	ctx, stop := context.WithCancel(t.Context())
	stop()
	for want, args := range map[string][]string{
		"missing":             {filepath.Join(dir, "missing")},
		"is empty":            {put(t, dir, "empty", "")},
		"expected a header":   {put(t, dir, "mine.iq", "Add a\n")},
		"format version 3":    {put(t, dir, "newer", strings.Replace(header, "2", "3", 1))},
		"expected a loopback": {dir, "--listen", "8351"},
	} {
		if err := open(ctx, io.Discard, args...); err == nil || !strings.Contains(err.Error(), want) {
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
