package live

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func TestAKindThatCannotBeWatchedIsNamedAndTheOthersWork(t *testing.T) {
	for _, c := range []struct{ link, resource, cause, remedy, row string }{
		{deploymentChain, "replicasets", "UpstreamForbidden", "needs the get, list and watch permissions", "ReplicaSet: forbidden"},
		{deploymentChain, "deployments", "UpstreamForbidden", "needs the get, list and watch permissions", "Deployment: forbidden"},
		{"apps/v1/deployments,example.com/v1/widgets,pods", "widgets", notServed, "--resources deployments,widgets.v1.example.com,pods", "widgets: not served"},
	} {
		s := &shop{items: workload("web", 1), refused: map[string]string{c.resource: c.cause}}
		if c.cause != notServed {
			s.info = fmt.Sprintf(`,"feeds":[{"resource":"%s.apps","namespace":"shop","state":"failed","trouble":%q}]`, c.resource, c.cause)
		}
		s.connect(t, Link{Resource: c.link, Namespace: "shop"})
		s.send(effect.Rang{Name: RetryTimer})
		if got := text.Plain(strings.Join(s.troubleTexts(), " ")); !strings.HasPrefix(got, "Cannot watch "+c.resource) || !strings.Contains(got, c.remedy) {
			t.Errorf("the notice is %q", got)
		}
		s.put(pod("web-66d47686b4-b0000", crashing))
		s.settle()
		s.wantHeadline("Pod web-66d47686b4-b0000 is in CrashLoopBackOff.")
		s.wantStates(c.resource, s.shapes())
		s.wantWords(c.row)
		if words := wordsOf(s.shapes()); strings.Contains(words, "not owned") {
			t.Errorf("the graph cannot know the owners, but says %q", words)
		}
	}
}

func TestASingleKindThatIsNotServedNamesTheFlagAndTheNextTry(t *testing.T) {
	s := (&shop{refused: map[string]string{"secrets": notServed}}).connect(t, Link{Resource: "secrets"})
	s.send(effect.Rang{Name: RetryTimer})
	s.wantHeadline("Restart it with --resources secrets --metadata-only.")
	s.wantHeadline("The next try is in ")
}

func TestANamespaceThatDoesNotExistSaysSo(t *testing.T) {
	(&shop{}).connect(t, Link{Namespace: "shpo"}).wantHeadline("The namespace shpo does not exist. Choose another one, or create it. Did you mean shop?")
	(&shop{}).connect(t, Link{Namespace: "shop"}).wantHeadline("The informers have cached 0 Deployments")
	(&shop{refused: map[string]string{"namespaces": "UpstreamForbidden"}}).connect(t, Link{Namespace: "shpo"}).wantHeadline("The informers have cached")
}

func TestWithoutWebSocketsTheWatchesOfAChainTakeTurns(t *testing.T) {
	s := (&shop{items: workload("web", 1), sockets: true}).connect(t, Link{})
	s.put(pod("web-66d47686b4-b0000", pending))
	first := s.watches["pods"]
	s.send(WatchClosed{first.Run, first.Gen, "closed"})
	if next := s.watches["pods"].URL; len(s.opened) != 4 || !strings.Contains(next, fmt.Sprintf("resourceVersion=%d&", s.rv)) || !strings.HasSuffix(next, "timeoutSeconds=2") {
		t.Fatalf("after %d watches, the next is %s", len(s.opened), next)
	}
	s.put(pod("web-66d47686b4-b0000", crashing))
	s.settle()
	s.wantStates("after a turn", s.shapes())
	if refl := s.states()[2].Refl; refl.Watches > 2 || !refl.Open {
		t.Errorf("the reflector has noticed the turn: %+v", refl)
	}
}
