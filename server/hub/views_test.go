package hub_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/server/gate"
)

// withStack runs test on a fake clock, with the pods d/a@101 and d/b@102.
func withStack(t *testing.T, as setup, test func(t *testing.T, s *stack)) {
	synctest.Test(t, func(t *testing.T) {
		c := newFaulty(t, false)
		c.put("a")
		c.put("b")
		test(t, newStack(t, c, as))
	})
}

func (s *stack) wantBody(path, want string) {
	s.t.Helper()
	if _, got := s.get(path); strings.TrimSpace(got) != want {
		s.t.Errorf("GET %s\n got %s\nwant %s", path, got, want)
	}
}

func TestSummaryAndCountViews(t *testing.T) {
	withStack(t, setup{}, func(t *testing.T, s *stack) {
		write := func(app, phase string) {
			s.write(object{resource: "pods", namespace: "e", name: "c", uid: "u", more: `,"labels":{"app":"` + app + `"}`,
				body: `,"spec":{"nodeName":"n1"},"status":{"phase":"` + phase + `"}`})
		}
		health := map[string]string{"Pending": `{"state":"notReady","reason":"Pending"}`, "Running": `{"state":"notReady"}`}
		item := func(rv, phase string) string {
			return `{"metadata":{"namespace":"e","name":"c","uid":"u","resourceVersion":"` + rv + `"},"spec":{"nodeName":"n1"},"phase":"` + phase +
				`","health":` + health[phase] + `}`
		}
		const web, watch = "/api/v1/pods?labelSelector=app%3Dweb", "&watch=1&timeoutSeconds=1"
		write("web", "Pending")
		s.wantBody("/api/v1/pods?view=count", `{"count":3,"namespaces":{"d":2,"e":1},"resourceVersion":"103"}`)
		s.wantBody("/api/v1/namespaces/d/pods?view=count", `{"count":2,"namespaces":{"d":2},"resourceVersion":"103"}`)
		s.wantBody(web+"&view=count", `{"count":1,"namespaces":{"e":1},"resourceVersion":"103"}`)
		s.wantBody(web+"&view=summary", `{"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"103"},"items":[`+item("103", "Pending")+`]}`)
		s.wantBody(web+watch+"&view=summary", `{"type":"ADDED","object":`+item("103", "Pending")+`}`)
		write("web", "Running")
		write("other", "Running")
		s.wantBody(web+watch+"&view=summary&resourceVersion=103",
			`{"type":"MODIFIED","object":`+item("104", "Running")+`,"changed":["status.phase"],"values":{"status.phase":"Running"}}`+"\n"+
				`{"type":"DELETED","object":`+item("105", "Running")+`}`)
		if _, full := s.get(web + watch + "&resourceVersion=103"); strings.Count(full, `"status":{"phase":"Running"}`) != 2 {
			t.Errorf("a full watch of the same events got %s", full)
		}
		s.refused(web+watch+"&view=count", gate.ErrParameter)
		s.refused(web+"&view=other", gate.ErrParameterValue)
	})
}

func TestLargeListIsComplete(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	withStack(t, setup{}, func(t *testing.T, s *stack) {
		for i := range 17 { // above maxBufferedList
			s.write(object{resource: "configmaps", namespace: "d", name: fmt.Sprint("m", i), body: `,"data":{"k":"` + strings.Repeat("x", 1<<20) + `"}`})
		}
		resp, compressed := s.get("/api/v1/configmaps")
		_, plain := s.get("/api/v1/configmaps", "Accept-Encoding", "identity")
		var list metav1.PartialObjectMetadataList
		if err := json.Unmarshal([]byte(plain), &list); err != nil || len(list.Items) != 17 || plain != compressed || !resp.Uncompressed {
			t.Errorf("%d items (%v); %d bytes plain, %d with gzip (used: %v)", len(list.Items), err, len(plain), len(compressed), resp.Uncompressed)
		}
		_, summaries := s.get("/api/v1/configmaps?" + withFields(".data.k,.metadata.name"))
		if got := strings.Count(summaries, "x"); got != 17<<20 || !json.Valid([]byte(summaries)) {
			t.Errorf("the summaries have %d bytes of data, or are not JSON", got)
		}
	})
}

func TestSlowListDoesNotBlockOtherResources(t *testing.T) {
	withStack(t, setup{}, func(t *testing.T, s *stack) {
		s.get("/api/v1/configmaps")
		s.fail(stall, "list")
		for range 20 {
			s.reader("")
		}
		wait(time.Second)
		if resp, body := s.get("/api/v1/configmaps"); resp.StatusCode != 200 {
			t.Errorf("cached list: %s", body)
		}
		if f := s.info().Feeds; f[0].State != "loading" || f[0].Clients != 20 || f[1].State != "current" {
			t.Errorf("feeds = %+v", f)
		}
	})
}

func TestRestrictTo(t *testing.T) {
	withStack(t, setup{resources: "nodes,pods", only: []string{"e"}}, func(t *testing.T, s *stack) {
		s.write(object{resource: "pods", namespace: "e", name: "c"})
		s.wantBody("/api/v1/pods?view=count", `{"count":1,"namespaces":{"e":1},"resourceVersion":"103"}`)
		for _, suffix := range []string{"", "/a", "?watch=1", "?view=count"} {
			s.refused("/api/v1/namespaces/d/pods"+suffix, gate.ErrNamespace)
		}
		s.refused("/api/v1/nodes", gate.ErrResource)
		wait(time.Minute)
		for _, verb := range []string{"list", "watch", "probe"} {
			if uri := s.last(verb).uri; !strings.HasPrefix(uri, "/api/v1/namespaces/e/pods?") {
				t.Errorf("upstream %s was %q", verb, uri)
			}
		}
		s.noMore(2, time.Time{}, "list", "watch")
	})
	withStack(t, setup{resources: "nodes,deployments", only: []string{"e", "d"}}, func(t *testing.T, s *stack) {
		s.refused("/apis/apps/v1/deployments?watch=1", gate.ErrNamespace)
		s.refused("/apis/apps/v1/deployments?view=count", gate.ErrNamespace)
		if info := s.info(); info.Start != (gate.Start{Resource: "apps/v1/deployments", Namespace: "e"}) || len(info.Namespaces) != 2 {
			t.Errorf("info = %+v", info)
		}
	})
}
