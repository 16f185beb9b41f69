package command

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/figure/programfigure"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/diagnosis"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/domtest"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// The functions of this file write the outputs of leaks_test.go.

func arguments(line, out string) []string {
	args := strings.Fields("informerscope " + line)
	for i := range args {
		args[i] = strings.ReplaceAll(args[i], "OUT", out)
	}
	return args
}

// runIn runs a command line, and saves what it prints beside its files.
func runIn(ctx context.Context, t *testing.T, line, out, log string) {
	t.Helper()
	var stdout, stderr bytes.Buffer
	if code := run(ctx, arguments(line, out), strings.NewReader(""), &stdout, &stderr, Root()); code != 0 {
		t.Fatalf("%s: exit status %d: %s", line, code, &stderr)
	}
	if found := plantedIn(stderr.Bytes()); found != nil {
		t.Errorf("%s printed %q", line, found)
	}
	save(t, filepath.Join(out, log), stdout.Bytes())
}

func runs(lines ...string) func(*testing.T, string) {
	return func(t *testing.T, out string) {
		t.Helper()
		for i, line := range lines {
			runIn(t.Context(), t, line, out, fmt.Sprint("stdout", i))
		}
	}
}

// untilWatched interrupts a command when it has read all events of the cluster.
func untilWatched(line string) func(*testing.T, string) {
	return func(t *testing.T, out string) {
		ctx, interrupt := context.WithCancel(t.Context())
		defer interrupt()
		plantedCluster(t, interrupt)
		runIn(ctx, t, line, out, "stdout")
	}
}

// served saves a server's responses to a client that has only the printed URL.
func served(line string) func(*testing.T, string) {
	return func(t *testing.T, out string) {
		plantedCluster(t, func() {})
		ctx, interrupt := context.WithCancel(t.Context())
		stdout, exited := make(printedLines, 1), make(chan int, 1)
		go func() {
			exited <- run(ctx, arguments(line+" --listen 127.0.0.1:0", out), strings.NewReader(""), stdout, io.Discard, Root())
		}()
		var url string
		select {
		case url = <-stdout:
		case code := <-exited:
			interrupt()
			t.Fatalf("exit status %d without a URL", code)
		}
		defer func() { interrupt(); <-exited }()
		base, fragment, _ := strings.Cut(strings.TrimSpace(url), "#")
		_, token, _ := strings.Cut(fragment, "token=")
		for _, file := range [][2]string{
			{"changes", "informerscope/v1/changes/0"}, {"pods", "api/v1/pods"}, {"pod", "api/v1/namespaces/shop/pods/web"},
			{"events", "api/v1/pods?watch=1&timeoutSeconds=1"}, {"fields", "api/v1/pods?view=summary&fields=.spec.containers[*].env[*].value"},
			{"guess", "api/v1/pods?labelSelector=token=PLANTEDlabel"}, {"changes later", "informerscope/v1/changes/0"},
		} {
			request, _ := http.NewRequestWithContext(ctx, http.MethodGet, base+file[1], nil)
			request.Header.Set("Authorization", "Bearer "+token)
			response, err := http.DefaultClient.Do(request)
			if err != nil {
				t.Fatal(err)
			}
			body, err := io.ReadAll(response.Body)
			if response.Body.Close(); err != nil || response.StatusCode != http.StatusOK {
				t.Fatalf("GET /%s: %s, %v: %s", file[1], response.Status, err, body)
			}
			if file[0] == "guess" && token == "" && bytes.Contains(body, []byte(`"web"`)) {
				t.Error("a selector confirms a guess")
			}
			save(t, filepath.Join(out, file[0]), body)
		}
	}
}

// savesProgram does what "run --figure" does after the program has ended.
func savesProgram(t *testing.T, out string) {
	recording, err := program.Read("program")
	if err != nil {
		t.Fatal(err)
	}
	shown, err := programfigure.New(recording)
	if err != nil {
		t.Fatal(err)
	}
	data, err := shown.Saved()
	if err != nil {
		t.Fatal(err)
	}
	save(t, filepath.Join(out, "run.json"), data)
}

func webFile(t *testing.T, name string) []byte {
	data, err := fs.ReadFile(informerscope.Web, name)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// downloadShared opens a file in the web app, sends its Share dialog a message, and saves the download.
func downloadShared(t *testing.T, out, input string, request screen.Msg) {
	app := router.New(screen.Env{Text: text.In, Base: "https://example.com/"})
	file, err := files.ReadFile(input, readText(t, input), nil)
	var send func(screen.Msg)
	saved := ""
	send = func(m screen.Msg) {
		for _, e := range app.Update(time.Time{}, m) {
			switch e := e.(type) {
			case effect.Visit:
				send(screen.Opened(e))
			case effect.Get:
				for _, name := range []string{standalone.AssetsFile, listing.File} {
					if strings.HasSuffix(e.URL, name) {
						send(effect.Got{What: e.What, Code: http.StatusOK, Body: webFile(t, name)})
					}
				}
			case effect.Timer:
				if e.Name == "html" {
					send(effect.Rang{Name: e.Name})
				}
			case effect.Download:
				saved = e.Text
			}
		}
	}
	for _, m := range []screen.Msg{router.Resized{W: 1400, H: 900, BoxW: 1000, BoxH: 600}, screen.Opened{Hash: "#"},
		files.FileRead{Name: input, File: file, Err: err}, screen.OpenShare{}, share.FilmTo{N: 2}, request} {
		send(m)
	}
	if saved == "" {
		t.Fatalf("%s: nothing was downloaded: %s", input, app.Tell(app.Share.State.Said))
	}
	save(t, filepath.Join(out, filepath.Base(input)), []byte(saved))
}

func sharesBoth(what string) func(*testing.T, string) {
	return func(t *testing.T, out string) {
		downloadShared(t, out, "trace.jsonl", screen.Take{What: what})
		downloadShared(t, out, "own/mine.iq", screen.Take{What: what})
	}
}

func sharesAnimation(t *testing.T, out string) {
	downloadShared(t, out, "own/mine.iq", share.MakeFilm{Kind: "svg"})
}

// savesInViewer opens the first finding of a watch and of a recording, and saves it with a button of the Share dialog.
func savesInViewer(action string) func(*testing.T, string) {
	content := func(name string, data []byte) diagnosis.File {
		return diagnosis.File{Path: name, Size: int64(len(data)), Open: func() io.ReaderAt { return bytes.NewReader(data) }}
	}
	return func(t *testing.T, out string) {
		for input, link := range map[string]string{"watch.jsonl": "#p=changes&rec=watch.jsonl&finding=1", "recording.jsonl": "#rec=recording.jsonl&finding=1"} {
			app := diagnosis.New(func() {})
			var saved []byte
			var send func(diagnosis.Msg)
			send = func(m diagnosis.Msg) {
				reply := app.Update(m)
				for _, e := range reply.Effects {
					switch {
					case e.Type == "save":
						saved = reply.Data
					case e.Type == "load":
						send(diagnosis.Msg{Action: "read", Value: e.Value, Stream: e.Stream, Files: []diagnosis.File{content(input, []byte(readText(t, input)))}})
					case e.Type == "fetch" && e.Value == "standalone":
						send(diagnosis.Msg{Action: e.Value, Files: []diagnosis.File{content("", webFile(t, standalone.AssetsFile))}})
					case e.Type == "report":
						const template = `<html lang="en"><title>x</title><body><main id="boot"></main></body></html>`
						send(diagnosis.Msg{Action: "report", Files: []diagnosis.File{content("", []byte(template)), content("", []byte("program")), content("", nil)}})
					}
				}
			}
			page, _ := json.Marshal(diagnosis.Page{Base: "https://example.com/", Web: "web/", Hash: link})
			for _, m := range []diagnosis.Msg{{Action: "open", Value: string(page)}, {Action: "share"}, {Action: action}} {
				send(m)
			}
			if saved == nil {
				t.Fatalf("%s: nothing was downloaded from the page %.500q", input, domtest.Text(app.View()))
			}
			save(t, filepath.Join(out, input), saved)
		}
	}
}
