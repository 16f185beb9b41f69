package gobuild

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/recorder/instrument"
	"github.com/informerscope/informerscope/internal/recorder/lines"
)

func TestArguments(t *testing.T) {
	for line, want := range map[string]string{
		"run -tags a -race ./cmd -overlay x y.go":    "true [run X -tags a -race ./cmd -overlay x y.go] [-tags=a -race] [./cmd]",
		"run a.go b.go serve":                        "true [run X a.go b.go serve] [] [a.go b.go]",
		"-C sub build -overlay o -ldflags -s -o m .": "true [-C sub build X -ldflags -s -o m .] [] [.]",
		"test -C=sub ./... -ginkgo.v --race -run A":  "true [-C sub test X -count=1 ./... -ginkgo.v --race -run A] [--race] [./...]",
		"test -v . -args -race":                      "true [test X -count=1 -v . -args -race] [] [.]",
		"install example.com/tool@v1":                "false [install X example.com/tool@v1] [] [example.com/tool@v1]",
		"mod vendor":                                 "false [mod X vendor] [] [vendor]",
	} {
		b := Build{args: parseArguments(strings.Fields(line)), flag: "X"}
		if got := fmt.Sprint(Builds(strings.Fields(line)), b.Args(), b.args.compile, b.args.packages); got != want {
			t.Errorf("go %s:\n got %s\nwant %s", line, got, want)
		}
	}
}

func TestLineFlagsKeepTheUsersFlags(t *testing.T) {
	b := Build{args: parseArguments([]string{"test", "-toolexec", "time -p", ".", "-gcflags", "all=-N -l", "-gcflags=-m", "-args", "-gcflags"}),
		flag: "X", self: "/my bin/is", modules: []string{"a.io/op"}}
	b.env.GOFLAGS = "-gcflags=./api=-B -count=2"
	want := `test|X|-toolexec="/my bin/is" -informerscope-toolexec time -p|-gcflags=testing=T|-gcflags=a.io/op/...=S|-gcflags=./api=-B S|` +
		`-gcflags=all=-N -l|-gcflags=testing=-N -l T|-gcflags=a.io/op/...=-N -l S|-gcflags=-m S|.|-args|-gcflags`
	if got := strings.NewReplacer(lines.CompilerFlag(b.modules), "S", lines.CompilerFlag(nil), "T").Replace(strings.Join(b.Args(), "|")); got != want {
		t.Errorf(" got %s\nwant %s", got, want)
	}
}

func TestGOFLAGSWithSpacesInBothTools(t *testing.T) {
	both := []string{"/my bin/is", lines.ToolFlag, "/own tool"}
	for _, c := range []struct {
		self, own string
		want      []string
	}{
		{"/my bin/is", `"-toolexec='/own tool'"`, both},
		{"/my bin/is", `'-toolexec="/own tool"'`, both},
		{"/Jo's bin/is", "", nil},
	} {
		b := Build{flag: "-overlay=x", self: c.self, modules: []string{"a.io/op"}}
		b.env.GOFLAGS = c.own
		_, added := b.GOFLAGS()
		words := splitFlags(added)
		if !slices.Equal(splitFlags(flagValue(words, "toolexec")), c.want) || flagValue(words, "overlay") != "x" {
			t.Errorf("%s with %s: GOFLAGS gets %s", c.self, c.own, added)
		}
	}
}

func TestQuotedFlags(t *testing.T) {
	for _, word := range []string{"-a", "-overlay=/my cache/x", `-overlay=/a "b"`} {
		if got := splitFlags(" -x " + quoteFlag(word) + " -y"); !slices.Equal(got, []string{"-x", word, "-y"}) {
			t.Errorf("%s: got %q", word, got)
		}
	}
}

func TestSupportedVersions(t *testing.T) {
	path := instrument.ClientGo.Module
	for _, c := range []struct {
		version string
		replace *module
		want    int
	}{
		{"v0.26.15", nil, -1},
		{"v0.27.0", nil, 0},
		{"v0.38.9", nil, 0},
		{"v0.39.0-alpha.1", nil, 1},
		{"v0.31.1", &module{Path: "example.com/fork", Version: "v1.31.1-fork1"}, 0},
		{"v12.0.0+incompatible", nil, -1},
		{"v12.0.0+incompatible", &module{Path: path, Version: "v0.31.1"}, 0},
		{"v0.31.1", &module{Path: path, Version: "v0.20.0"}, -1},
		{"v0.0.0", &module{Path: "./staging/src/" + path}, 0},
	} {
		m := &module{Path: path, Version: c.version, Replace: c.replace}
		if got := m.compare(instrument.ClientGo); got != c.want {
			t.Errorf("%s: got %d, want %d", m, got, c.want)
		}
	}
}

func TestProgressHidesCompilerErrors(t *testing.T) {
	var out strings.Builder
	showProgress(&out, strings.NewReader("a\n# a\nx.go:1: error\nb\n"), map[string]bool{"a": true, "b": true}, 0)
	if got := out.String(); !strings.HasSuffix(got, "compiled 1 of 2 packages\n") || strings.Contains(got, "error") {
		t.Error(got)
	}
}
