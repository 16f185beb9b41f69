package command

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/cli/clitest"
	"github.com/informerscope/informerscope/internal/cli/render"
	"github.com/informerscope/informerscope/internal/cli/serve"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/site/apparchive"
)

func TestTheWebAppIsBuiltOnlyWhenACommandNeedsIt(t *testing.T) {
	t.Setenv("PATH", "")
	t.Setenv("INFORMERSCOPE_CACHE", t.TempDir())
	t.Chdir(t.TempDir())
	for args, builds := range map[string]bool{
		"serve --demo --listen 127.0.0.1:0": true,
		"site -o out":                       true,
		"serve --demo --context x":          false,
		"serve --help":                      false,
		"play S02":                          false,
	} {
		var out strings.Builder
		run(t.Context(), strings.Fields("informerscope "+args), strings.NewReader(""), &out, &out, commands(serve.Page{Web: fstest.MapFS{}}))
		if tried := strings.Contains(out.String(), "install Go"); tried != builds {
			t.Errorf("%s: tried to build = %t, want %t:\n%s", args, tried, builds, out.String())
		}
	}
}

func TestAPostGetsTheAppThatIsBuiltOnFirstUse(t *testing.T) {
	t.Chdir(t.TempDir())
	built, err := apparchive.Pack(fstest.MapFS{apparchive.Wasm: {Data: []byte("program")}, apparchive.Figure: {}, apparchive.Worker: {}, apparchive.Page: {Data: informerscope.IndexHTML}, "dist/wasm_exec.js": {},
		"dist/translations.txt": {}, "dist/source.txt": {}, "dist/search.txt": {}, listing.File: {}, "dist/stills/notes.en.json": {}, "dist/stills/notes.zh.json": {}})
	if err != nil {
		t.Fatal(err)
	}
	noDist, _ := apparchive.Pack(fstest.MapFS{"dist/.keep": {}})
	for _, c := range []struct {
		block      string
		failure    error
		builds     int
		hasApp     bool
		wantOutput string
	}{
		{"Add a", nil, 1, true, "wrote"},
		{"Add a", errors.New("no network"), 1, false, "warning: the figures have no web app"},
		{"format: svg\nAdd a", nil, 0, false, "wrote"},
	} {
		builds, source := 0, apparchive.Mount(informerscope.Web, noDist)
		app := &webApp{embedded: source, build: func(context.Context, io.Writer) ([]byte, error) {
			builds++
			return built, c.failure
		}}
		block := "~~~informerscope\ncode: false\n" + c.block
		if err := os.WriteFile("p.md", []byte(block+"\n~~~\n"+block+"\nAdd b\n~~~\n"), 0o644); err != nil {
			t.Fatal(err)
		}
		out := t.TempDir()
		code, _, stderr := clitest.Run(t, render.Command(unbuilt{source, app}), "", "render", "p.md", "-o", out)
		programs, _ := filepath.Glob(out + "/*/app-*.wasm.gz")
		if code != 0 || builds != c.builds || (len(programs) == 1) != c.hasApp || strings.Count(stderr, c.wantOutput) != 1 {
			t.Errorf("%q, %v: exit code %d, %d builds, files %q:\n%s", c.block, c.failure, code, builds, programs, stderr)
		}
	}
}

func TestAFailedBuildNamesTheFlagThatAvoidsIt(t *testing.T) {
	failure := errors.New("no network")
	for _, hasFlag := range []bool{true, false} {
		app := &webApp{embedded: fstest.MapFS{}, build: func(context.Context, io.Writer) ([]byte, error) { return nil, failure }}
		cmd := app.neededBy(&cobra.Command{RunE: func(*cobra.Command, []string) error {
			_, err := app.Stat("app/app.css")
			return err
		}})
		cmd.SetContext(t.Context())
		if hasFlag {
			cmd.Flags().Bool("serve", true, "")
		}
		if err := cmd.RunE(cmd, nil); !errors.Is(err, failure) || strings.Contains(err.Error(), "add --serve=false") != hasFlag {
			t.Errorf("with the flag %t: got %v", hasFlag, err)
		}
	}
}

func TestTheWebAppOfATagGetsItsListingsFromTheModules(t *testing.T) {
	tagged := fstest.MapFS{apparchive.Wasm: {}, listing.File: {Data: []byte(extract.WithoutText())}}
	app := &webApp{embedded: tagged, running: &cobra.Command{}}
	app.running.SetContext(t.Context())
	want, _ := extract.Pack(t.Context())
	got, err := fs.ReadFile(app, listing.File)
	if err != nil || string(got) != want || want == extract.WithoutText() {
		t.Errorf("got %d bytes, want %d with the text: %v", len(got), len(want), err)
	}
}
