package viewer

import (
	"strings"
	"testing"
)

func TestStaleReadOpensInBothDiagrams(t *testing.T) {
	u := open(t, sample(t))
	u.click("Stale read, then duplicates")
	a := u.m.a
	read := a.Reads[u.m.finding.Read]
	u.click("Timeline")
	u.click("List Pod")
	for _, tab := range []string{"Open the informer and queue", "Whole control loop"} {
		u.click(tab)
		u.sees("from the Pod cache", "earlier write yet: Create Pod "+a.Rec.Text(a.Writes[read.Missed].Object))
	}
	if got := u.m.pipelineInformer(); got != read.Informer {
		t.Errorf("the pipeline shows the %s informer", a.ObjectKind(got))
	}
}

func TestFollowingWidensTheRangeOfAFinding(t *testing.T) {
	u := open(t, sample(t))
	u.send("follow-live", "")
	if from, to := u.m.visible(); to-from != followSpan || to != u.m.a.End() {
		t.Errorf("the range is %d to %d ns", from, to)
	}
}

func TestOnlyAStepForwardMovesTokens(t *testing.T) {
	for _, tab := range []string{loopTab, pipelineTab} {
		u := open(t, encode(t, twoControllers("shop/web").Rec))
		u.send("tab", tab)
		u.send("fit", "")
		moves := func(action, value string) bool {
			u.send(action, value)
			return strings.Contains(u.view().HTML(), "<animateMotion")
		}
		for _, still := range [][2]string{{"slider", "500"}, {"next-event", "-1"}} {
			u.send("slider", "0")
			for steps := 0; !moves("next-event", "1"); steps++ {
				if steps == 20 {
					t.Fatalf("%s: no step moves a token", tab)
				}
			}
			if moves(still[0], still[1]) || u.m.picture.trips != nil {
				t.Errorf("%s: %v computes trips", tab, still)
			}
		}
	}
}
