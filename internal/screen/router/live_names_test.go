package router_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

func TestLiveInspectsAnObjectWithAnyLegalName(t *testing.T) {
	for _, name := range []string{"team#1", "Cluster Admins", "jo+ops@example.com", "管理员", "a?b=c&d", `a\b`, "...", " a ", "a\nb", strings.Repeat("x", 300)} {
		s := (&liveSession{}).connect(t, "#p=live")
		s.push(fmt.Sprintf(`{"type":"ADDED","object":{"metadata":{"namespace":"d","name":%q,"uid":"u","resourceVersion":"1"}}}`, name))
		s.elapse(time.Second)
		s.deliver(stage.Pick{Name: "d/" + name})
		request, err := url.Parse(s.requests[len(s.requests)-1])
		if body, note := s.Live.Model.Object(); err != nil || request.Path != "api/v1/namespaces/d/pods/"+name || body == "" {
			t.Errorf("%q: the request is %v (%v), and the inspector shows %q", name, request, err, note)
		}
		if reloaded := (&liveSession{}).connect(t, s.Hash.String()); reloaded.Hash.Token != s.Hash.Token {
			t.Errorf("%q: the link selects %q", name, reloaded.Hash.Token)
		}
	}
}

func TestLiveNamesAnUnavailableGroup(t *testing.T) {
	s := (&liveSession{forbidden: "UpstreamGroupUnavailable"}).connect(t, "#p=live&res=dead.example.com/v1/widgets")
	s.wantHeadline("The API group dead.example.com/v1 is unavailable")
	s.deliver(router.Language{To: "zh"})
	s.wantHeadline("API 组 dead.example.com/v1 不可用")
}
