package analysis_test

import (
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestACallSiteIsNeverInTheStandardLibrary(t *testing.T) {
	frame := func(function, file string) trace.Frame { return trace.Frame{Func: function, File: file, Line: 7} }
	reflection := frame("reflect.Value.call", "/usr/local/go/src/reflect/value.go")
	own := frame("example.com/shop/web.(*Reconciler).sync", "/src/web/sync.go")
	for _, c := range []struct {
		module, want string
		frames       []trace.Frame
	}{
		{"example.com/shop", "sync.go:7", []trace.Frame{reflection, own}},
		{"", "sync.go:7", []trace.Frame{frame("slices.IndexFunc[...]", "slices/slices.go"), frame("text/template.(*state).walk", "text/template/exec.go"), own}},
		{"example.com/shop", "sync.go:7", []trace.Frame{frame("example.com/shop/web.init.OnceFunc.func1", "/usr/lib/go/src/sync/oncefunc.go"), own}},
		{"example.com/shop", "zap.go:7", []trace.Frame{reflection, frame("go.uber.org/zap.New", "/mod/go.uber.org/zap@v1.0.0/zap.go")}},
		{"example.com/shop", "", []trace.Frame{reflection, frame("testing.tRunner", "/usr/local/go/src/testing/testing.go")}},
		{"database", "sync.go:7", []trace.Frame{reflection, frame("database/controller.sync", "/go/src/controller/sync.go")}},
		{"", "sync.go:7", []trace.Frame{reflection, frame("operator/controller.sync", "/go/src/controller/sync.go")}},
	} {
		rec := synthetic.New().Rec
		rec.Process.Module = c.module
		a, site := analysis.Of(rec), rec.AddSite(c.frames...)
		if got, callers := a.Site(site), a.UserFrames(site); got != c.want || len(callers) != min(1, len(c.want)) {
			t.Errorf("%v: got %q with the callers %v, want %q", c.frames, got, callers, c.want)
		}
	}
}
