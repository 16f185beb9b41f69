package router_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestSavedTracesNameTheirResource(t *testing.T) {
	want := trace.Source{Group: "apps", Version: "v1", Resource: "deployments", Kind: "Deployment", Namespaced: true, Namespace: "shop", MetadataOnly: true}
	save := func(p *router.Router) string {
		t.Helper()
		text := savedTrace(t, p)
		if got := must(trace.ReadFile(strings.NewReader(text))).Source; got != want {
			t.Errorf("the trace names %+v, want %+v", got, want)
		}
		return text
	}
	const info = `,"resources":[{"group":"apps","version":"v1","resource":"deployments","kind":"Deployment","namespaced":true}]`
	live := (&liveSession{pods: 2, info: info}).connect(t, "#p=live&res=apps/v1/deployments&ns=shop")
	reopened := opened("#")
	read(t, reopened, "live.jsonl", save(live.Router))
	save(reopened)
}

// savedTrace returns the trace that Share downloads.
func savedTrace(t *testing.T, p *router.Router) string {
	t.Helper()
	for _, e := range p.Update(p.Now, screen.Take{What: "trace"}) {
		if d, ok := e.(effect.Download); ok {
			return d.Text
		}
	}
	t.Fatal("no trace was downloaded")
	return ""
}
