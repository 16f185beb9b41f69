package liveindex

import (
	"fmt"
	"strings"
	"testing"
	"unsafe"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

func teller(lang string) tell.Teller { return tell.Teller{Say: text.For(lang).Text, Lang: lang} }

func track(t *testing.T, link string) *Tracker {
	t.Helper()
	list, problem := Parse(link)
	if problem != nil {
		t.Fatal(problem(teller("en")))
	}
	return &Tracker{List: list}
}

var pods = feed.Resource{Name: "pods"}

func TestLinksAreCanonicalAndTheInformerTakesThem(t *testing.T) {
	for link, want := range map[string]string{
		`{.a.image},b.image,.*`:                     `byImage=.a.image,byImage2=.b.image,byField=.*`,
		`.metadata.labels.app\.kubernetes\.io/name`: `byName=.metadata.labels.app\.kubernetes\.io/name`,
		`.a[?(@.b=='x,y')].c,镜像=.a\,b\!`:            `byC=.a[?(@.b=="x,y")].c,镜像=.a\,b\!`,
		`byNode=.status.hostIP,spec.owner=.a`:       `byNode=.status.hostIP,spec.owner=.a`,
	} {
		list := track(t, link).List
		if list.String() != want || track(t, want).String() != want {
			t.Errorf("%s is read as %s, want %s", link, list, want)
		}
		if _, err := sim.New(sim.Config{Engine: sim.Newest(), Indexes: list.Specs(pods, true, false)}); err != nil {
			t.Errorf("%s: %v", link, err)
		}
	}
}

func TestOwnIndexesReplaceTheDefaults(t *testing.T) {
	list := track(t, "a=.b,byNode=.spec.nodeName").List
	if got := fmt.Sprint(List{}.Specs(pods, true, false), list.Specs(pods, true, false)); got != "[byNode=.spec.nodeName byNamespace=.metadata.namespace] [a=.b byNode=.spec.nodeName]" {
		t.Errorf("the informers get %s", got)
	}
	if got := list.Fields(); got != ".b" {
		t.Errorf("the server is asked for %s, want .b", got)
	}
}

func TestTheDefaultIndexesSuitTheResource(t *testing.T) {
	for _, c := range []struct {
		resource                 feed.Resource
		namespaced, metadataOnly bool
		want                     string
	}{
		{feed.Resource{Name: "pods", Namespace: "shop"}, true, false, "[byNode=.spec.nodeName]"},
		{pods, true, true, "[byNamespace=.metadata.namespace]"},
		{feed.Resource{Group: "metrics.k8s.io", Name: "pods"}, true, false, "[byNamespace=.metadata.namespace]"},
		{feed.Resource{Name: "nodes"}, false, false, "[]"},
	} {
		if got := fmt.Sprint(List{}.Specs(c.resource, c.namespaced, c.metadataOnly)); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestBadInputIsExplainedInBothLanguages(t *testing.T) {
	for _, c := range []struct{ link, kept, en, zh string }{
		{"a=.b[].c,d=.e", "d=.e", `did you mean ".b[*].c"`, `是否想写 ".b[*].c"`},
		{"a=", "", "Enter a path", "请输入路径"},
		{"a b=.c", "", "is not valid", "无效"},
		{strings.Repeat("a", 41) + "=.c", "", "up to 40", "最多 40"},
		{"a=" + strings.Repeat("b", 400), "", "at most 400", "上限是 400"},
		{"a=.b,a=.c", "a=.b", "already exists", "已存在"},
		{".a,.b,.c,.d,.e", "byA=.a,byB=.b,byC=.c,byD=.d", "up to 4 indexes", "4 个索引"},
	} {
		list, problem := Parse(c.link)
		en, zh := teller("en").Tell(problem), teller("zh").Tell(problem)
		if list.String() != c.kept || !strings.Contains(en, c.en) || !strings.Contains(zh, c.zh) {
			t.Errorf("%s gives %s\n%s\n%s", c.link, list, en, zh)
		}
	}
}

func textOf(ui *dom.Node) string {
	if ui.Tag() == "" {
		return ui.Data() + " "
	}
	all := ""
	for _, child := range ui.Children() {
		all += textOf(child)
	}
	return all
}

func TestAnEmptyIndexSaysWhy(t *testing.T) {
	objects := []string{`{"metadata":{"labels":{"tier":"a"}}}`, `{"metadata":{"labels":{"example.com/app":"b"}}}`}
	for path, want := range map[string]string{
		".metadata.labels":                   "Choose one of its keys: example.com/app tier",
		".metadata.labels.example.com/app":   `Did you mean this one? .metadata.labels.example\.com/app`,
		".metadata.absent":                   "No object has a value at this path, so",
		".metadata.managedFields[*].manager": "the server removes this field",
		".data.password":                     "--metadata-only",
	} {
		p := Panel{Tracker: track(t, path), Teller: teller("en"), State: &state.State{}, MetadataOnly: true}
		if got := textOf(p.Results()); strings.Contains(got, want) {
			t.Errorf("before the list, the panel says %q", got)
		}
		for _, object := range objects {
			p.Observe(feed.Answer{Obj: &cluster.Object{Content: object}})
			p.Correct([]byte(object))
		}
		p.State.FIFO.Synced = true
		if got := textOf(p.Results()); !strings.Contains(got, want) {
			t.Errorf("the panel says %q, want %q", got, want)
		}
	}
}

func TestEqualContentsAreSharedAndEntriesAreCounted(t *testing.T) {
	tracker := track(t, ".a")
	observe := func(kind int64, name string, total int) *byte {
		t.Helper()
		o := &cluster.Object{Name: name, Content: strings.Clone(`{"a":[1,2,1]}`)}
		tracker.Observe(feed.Answer{Type: kind, Obj: o})
		if tracker.total != total {
			t.Errorf("%d entries, want %d", tracker.total, total)
		}
		return unsafe.StringData(o.Content)
	}
	if observe(trace.WatchAdded, "a", 2) != observe(trace.WatchAdded, "b", 4) {
		t.Error("each object has its own copy")
	}
	observe(trace.WatchModified, "a", 4)
	observe(trace.WatchDeleted, "a", 2)
}

func TestTheLargestValuesAreListedByName(t *testing.T) {
	s := &state.State{Index: []state.Posting{{Name: "ab=other"}}}
	for i := range 70 {
		keys := i*3%70 + 1
		s.Index = append(s.Index, state.Posting{Name: fmt.Sprint("a=", keys), Keys: make([]trace.ID, keys)})
	}
	listed, total := values(s, "a")
	if total != 70 || len(listed) != 50 || listed[0] != (value{"21", 21}) || listed[49] != (value{"70", 70}) {
		t.Errorf("got %v of %d", listed, total)
	}
}

func TestPresetsSuitTheResource(t *testing.T) {
	for _, c := range []struct {
		resource     feed.Resource
		metadataOnly bool
		first        string
	}{
		{feed.Resource{Name: "pods"}, false, ".spec.containers[*].image"},
		{feed.Resource{Name: "pods"}, true, byOwner.path},
		{feed.Resource{Name: "nodes"}, false, `.metadata.labels.topology\.kubernetes\.io/zone`},
		{feed.Resource{Group: "batch", Name: "cronjobs"}, false, ".spec.jobTemplate.spec.template.spec.containers[*].image"},
		{feed.Resource{Group: "example.com", Name: "jobs"}, false, byOwner.path},
	} {
		if got := presets(c.resource, c.metadataOnly)[0].path; got != c.first {
			t.Errorf("%+v: the first suggestion is %s", c, got)
		}
	}
}
