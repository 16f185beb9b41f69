package hub_test

import (
	"net/url"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/server/gate"
)

func withFields(paths string) string { return "view=summary&fields=" + url.QueryEscape(paths) }

func TestSummariesCarryEachClientsOwnFields(t *testing.T) {
	withStack(t, setup{}, func(t *testing.T, s *stack) {
		write := func(image string) {
			s.write(object{resource: "pods", namespace: "e", name: "c", uid: "u", more: `,"labels":{"app":"web"}`,
				body: `,"spec":{"containers":[{"name":"app","image":"` + image + `"}]}`})
		}
		const pods = "/api/v1/namespaces/e/pods?"
		write("web:1")
		s.get(pods)
		write("web:2")
		for _, c := range []struct{ paths, want string }{
			{".spec.containers[*].image", `,"fields":{"spec":{"containers":[{"image":"web:2"}]}}`},
			{"", ""},
			{".metadata.labels.app,.spec.containers[0].name", `,"fields":{"metadata":{"labels":{"app":"web"}},"spec":{"containers":[{"name":"app"}]}}`},
			{".absent", `,"fields":{}`},
		} {
			item := `{"metadata":{"namespace":"e","name":"c","uid":"u","resourceVersion":"104"}` + c.want + `}`
			list := pods + withFields(c.paths)
			watch := list + "&watch=1&timeoutSeconds=1"
			s.wantBody(watch+"&resourceVersion=103", `{"type":"MODIFIED","object":`+item+`,"changed":["spec.containers[].image"],`+
				`"values":{"spec.containers[].image":"web:2"}}`)
			s.wantBody(watch, `{"type":"ADDED","object":`+item+`}`)
			s.wantBody(list, `{"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"104"},"items":[`+item+`]}`)
		}
		s.refused(pods+"fields=.spec", gate.ErrParameter)
		s.refused(pods+withFields(".spec.containers[*"), gate.ErrParameterValue)
		s.refused(pods+withFields(strings.Repeat(".a,", 9)), gate.ErrParameterValue)
		s.refused(pods+withFields(strings.Repeat(".a", 201)), gate.ErrParameterValue)
	})
}

func TestFieldsHoldNoCredentialAlsoWithTheToken(t *testing.T) {
	withStack(t, setup{resources: "configmaps"}, func(t *testing.T, s *stack) {
		s.write(object{resource: "configmaps", namespace: "d", name: "x", body: `,"data":{"password":"hunter2","mode":"visible"}`})
		for _, request := range []string{"", "&watch=1&timeoutSeconds=1"} {
			_, got := s.get("/api/v1/configmaps?" + withFields(".data.*") + request)
			if !strings.Contains(got, `"password":"***1***"`) || !strings.Contains(got, "visible") {
				t.Errorf("%q: got %s", request, got)
			}
		}
	})
}

func TestFieldsDoNotRevealWhatTheServerRemoves(t *testing.T) {
	const metadata = `,"labels":{"app":"visible"},"managedFields":[{"manager":"hunter2"}],` +
		`"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"hunter2"}`
	const paths = `.data.*,.metadata.annotations.*,.metadata.managedFields[*].manager,.*,.*.*,.*.*.*,.*.*.*.*`
	for _, c := range []struct {
		as   setup
		body string
	}{
		{setup{resources: "secrets", metadata: true}, `,"data":{"hunter2":"hunter2"}`},
		{setup{resources: "configmaps", metadata: true}, `,"data":{"hunter2":"hunter2"}`},
		{setup{resources: "configmaps"}, ""},
	} {
		withStack(t, c.as, func(t *testing.T, s *stack) {
			for _, request := range []string{"", "&watch=1&timeoutSeconds=1&resourceVersion=103", "&watch=1&timeoutSeconds=1"} {
				s.write(object{resource: c.as.resources, namespace: "d", name: "x", more: metadata, body: c.body})
				_, got := s.get("/api/v1/" + c.as.resources + "?" + withFields(paths) + request)
				if strings.Contains(got, "hunter2") || !strings.Contains(got, "visible") {
					t.Errorf("%s%s: want only the label, got %s", c.as.resources, request, got)
				}
			}
		})
	}
	withStack(t, setup{resources: "pods"}, func(t *testing.T, s *stack) {
		s.refused("/api/v1/secrets?"+withFields(paths), gate.ErrResource)
	})
}

func TestAListSendsEqualFieldsOnce(t *testing.T) {
	withStack(t, setup{}, func(t *testing.T, s *stack) {
		phases := []string{"Pending", "Running", "Running", "Pending"}
		for i, phase := range phases {
			s.write(object{resource: "pods", namespace: "e", name: strings.Repeat("p", i+1), body: `,"status":{"phase":"` + phase + `"}`})
		}
		_, body := s.get("/api/v1/namespaces/e/pods?" + withFields(".status.phase"))
		answer, err := feed.Listed(1, 200, []byte(body), "")
		if err != nil || len(answer.List) != len(phases) || strings.Count(body, `"status"`) != 2 {
			t.Fatalf("got %s, %v", body, err)
		}
		for i, o := range answer.List {
			if want := `{"status":{"phase":"` + phases[i] + `"}}`; o.Content != want {
				t.Errorf("%s has %s, want %s", o.Name, o.Content, want)
			}
		}
		for _, invalid := range []string{"2", "-1", "[]"} {
			if _, err := feed.Listed(1, 200, []byte(strings.Replace(body, `"fields":1`, `"fields":`+invalid, 1)), ""); err == nil {
				t.Errorf("item 2 can refer to item %s", invalid)
			}
		}
	})
}
