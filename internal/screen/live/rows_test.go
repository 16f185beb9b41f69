package live

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/figure/clipfile"
	"github.com/informerscope/informerscope/internal/kube/health"
)

var usualSize = sizes[0]

// troubledShop has a rollout, a crash loop and a Pod that cannot be scheduled.
func troubledShop(tb testing.TB, items []item) *shop {
	s := (&shop{items: items}).connect(tb, Link{})
	ago := func(status health.Status, age time.Duration) health.Status {
		status.Since = s.clusterTime().Add(-age).Unix()
		return status
	}
	s.put(pod("payments-api-66d47686b4-b0001", ago(crashing, 12*time.Minute)),
		pod("inventory-sync-66d47686b4-b0001", ago(health.Status{State: health.NotReady, Reason: "Unschedulable"}, 15*time.Minute)),
		replicaSet("storefront-gateway-d448759d4", replicated(1, 2, "2")), deployment("storefront-gateway", rolling(2, 1, "2")),
		pod("storefront-gateway-d448759d4-x7btq", ready), pod("storefront-gateway-d448759d4-9swgc", pending))
	s.settle()
	return s
}

func (p picture) wantInRow(t *testing.T, key string, texts ...string) {
	t.Helper()
	got := p.wordsIn(p.row(key))
	for _, want := range texts {
		if !strings.Contains(got, want) {
			t.Errorf("the row of %s says %q, want %q", key, got, want)
		}
	}
}

func (p picture) foldWords() string { return p.wordsIn(motiontest.Zone(p.resting, flow.FoldID)) }

func TestTwelveWorkloadsAreNamedDuringARolloutBesideACrashLoop(t *testing.T) {
	s := troubledShop(t, twelveWorkloads())
	p := s.picture(usualSize)
	for _, name := range twelveNames {
		p.wantInRow(t, "shop/"+name, name)
	}
	if markers := p.wantInRows(t); markers != len(s.items) {
		t.Errorf("%d of %d objects are drawn", markers, len(s.items))
	}
	for _, size := range rowSizes {
		p := s.picture(size)
		p.wantInRow(t, "shop/payments-api", "payments-api", "CrashLoopBackOff · 12 min")
		p.wantInRow(t, "shop/inventory-sync", "inventory-sync", "stuck 15 min: Unschedulable")
		p.wantInRow(t, "shop/storefront-gateway", "storefront-gateway", "rolling out")
		if folded := len(twelveNames) - len(p.rows()); folded > 1 && !strings.HasPrefix(p.foldWords(), fmt.Sprint(folded, " more, all ready")) {
			t.Errorf("at %v, %d rows are folded into %q", size, folded, p.foldWords())
		}
	}
}

func TestARowGetsStuckWithoutAnEvent(t *testing.T) {
	s := (&shop{items: workload("web", 2)}).connect(t, Link{})
	s.put(pod("web-66d47686b4-b0001", health.Status{State: health.NotReady, Reason: "Unschedulable", Since: s.clusterTime().Unix()}))
	s.elapse(30 * time.Second)
	if got := s.picture(usualSize).wordsIn(s.picture(usualSize).row("shop/web")); strings.Contains(got, "stuck") {
		t.Errorf("after 30 s, the row says %q", got)
	}
	key := s.GraphKey()
	if s.elapse(30 * time.Second); s.GraphKey() != key || s.NeedsFrames() {
		t.Error("the graph is drawn again, although nothing has changed")
	}
	if s.elapse(70 * time.Second); s.GraphKey() == key {
		t.Error("the graph is not drawn again")
	}
	s.picture(usualSize).wantInRow(t, "shop/web", "stuck 2 min: Unschedulable")
}

func TestAColourDependsOnlyOnTheKey(t *testing.T) {
	all := twelveWorkloads()
	first := (&shop{items: slices.Clone(all)}).connect(t, Link{})
	slices.Reverse(all)
	reloaded := troubledShop(t, append(workload("another", 1), all...))
	for _, name := range twelveNames {
		if top := deployment(name, ready); first.look(top).ink != reloaded.look(top).ink {
			t.Errorf("%s has changed its colour", name)
		}
	}
}

func TestAKeyHasItsWholeNameAndItsRowsColour(t *testing.T) {
	for _, failure := range []float64{0, 1} {
		s := (&shop{items: twelveWorkloads()}).connect(t, Link{})
		s.send(Knob{"duration", 10})
		s.send(Knob{"failure", failure})
		waiting := []string{"notification-dispatcher", "recommendation-engine", "order-fulfillment-worker"}
		for _, name := range waiting {
			s.put(pod(name+"-66d47686b4-b0001", pending))
		}
		s.settle()
		p := s.picture(usualSize)
		for _, name := range waiting {
			at := slices.IndexFunc(p.passing, func(shape draw.Shape) bool { return shape.Key == "shop/"+name && diagram.IsBody(&shape) })
			if got := wordsOf(p.passing[at+1 : at+2]); strings.TrimSpace(got) != name || p.passing[at].Fill != p.marker("shop/"+name).Fill {
				t.Errorf("the key of %s says %q, in the colour %v", name, got, p.passing[at].Fill)
			}
		}
	}
}

func TestRowsThatDoNotFitAreFoldedAndNoneJumps(t *testing.T) {
	items := twelveWorkloads()
	for i := range 38 {
		items = append(items, workload(fmt.Sprint("batch-worker-", i), 1)...)
	}
	s := troubledShop(t, items)
	before := s.picture(usualSize).rows()
	if got, want := s.picture(usualSize).foldWords(), fmt.Sprint(50-len(before), " more, all ready"); !strings.HasPrefix(got, want) {
		t.Errorf("the fold says %q, want %q", got, want)
	}
	s.put(deployment("storefront-gateway", replicated(2, 2, "2")), replicaSet("storefront-gateway-d448759d4", replicated(2, 2, "2")),
		pod("storefront-gateway-d448759d4-9swgc", ready))
	s.elapse(time.Minute)
	if after := s.picture(usualSize).rows(); !slices.Equal(after, before) {
		t.Errorf("after the rollout, the rows are %q, want %q", after, before)
	}
	for i := range 38 {
		s.put(pod(fmt.Sprintf("batch-worker-%d-66d47686b4-b0000", i), crashing))
	}
	s.elapse(time.Minute)
	p := s.picture(usualSize)
	if want := fmt.Sprintf("%d more: %d failing, 1 stuck", 50-len(p.rows()), 39-len(p.rows())); !strings.HasPrefix(p.foldWords(), want) {
		t.Errorf("the fold says %q, want %q", p.foldWords(), want)
	}
}

func TestASelectedRowNamesEveryObject(t *testing.T) {
	s := troubledShop(t, twelveWorkloads())
	s.send(selectRow{"shop/storefront-gateway"})
	for _, size := range rowSizes {
		p := s.picture(size)
		if fault := p.fault(size); fault != "" || len(p.rows()) > 0 {
			t.Errorf("at %v, the rows are %q, and %s", size, p.rows(), fault)
		}
		p.wantInRows(t)
		p.wantInRow(t, "shop/storefront-gateway", "storefront-gateway", "x7btq", "9swgc", "b0000", "d4487", "66d47")
	}
	s.picture(usualSize).wantInRow(t, "shop/storefront-gateway", "storefront-gateway-d448759d4-x7btq", "ContainerCreating")
	s.send(Toggle{})
	s.picture(usualSize).wantInRow(t, "shop/storefront-gateway", "x7btq")
	s.send(Choose{Resource: deploymentChain, Namespace: "shop"})
	if s.Link.Workload != "" {
		t.Error("another view keeps the selection")
	}

	s = (&shop{items: twelveWorkloads()}).connect(t, Link{Namespace: "shop", Workload: "catalog-api"})
	s.picture(usualSize).wantInRow(t, "shop/catalog-api", "catalog-api-66d47686b4-b0000")
	s.send(selectRow{"shop/gone"})
	s.wantWords("shop/gone is not in the cache")
}

func TestUnusualWorkloadsStayDistinctAndInsideTheirRows(t *testing.T) {
	long := strings.Repeat("observability-", 4) + "agent-"
	namesake := workload("web", 1)
	for i := range namesake {
		namesake[i].namespace = "staging"
	}
	revisions := workload("canary", 1)
	for i := range 9 {
		set := fmt.Sprintf("canary-%d6d47686b5", i)
		revisions = append(revisions, replicaSet(set, replicated(1, 1, fmt.Sprint(i+2))), pod(set+"-b0000", ready))
	}
	cases := map[string]struct {
		items []item
		want  map[string]string // a text, by row
	}{
		"63 characters":  {slices.Concat(workload(long+"a", 2), workload(long+"b", 2)), map[string]string{"shop/" + long + "a": "agent-a", "shop/" + long + "b": "agent-b"}},
		"two namespaces": {slices.Concat(workload("web", 1), namesake), map[string]string{"shop/web": "shop/web", "staging/web": "staging/web"}},
		"300 Pods":       {workload("web", 300), map[string]string{"shop/web": "300"}},
		"ten revisions":  {revisions, map[string]string{"shop/canary": "canary"}},
		"orphans":        {slices.Concat(workload("web", 1), workload("lost", 64)[2:]), map[string]string{"shop/web": "web", running.Unowned: "64"}},
	}
	for name, c := range cases {
		s := (&shop{items: c.items}).connect(t, Link{})
		for _, size := range rowSizes {
			t.Run(fmt.Sprint(name, size), func(t *testing.T) {
				for key, want := range c.want {
					for _, selected := range []string{"", key} {
						s.send(selectRow{selected})
						p := s.picture(size)
						if fault := p.fault(size); fault != "" {
							t.Errorf("with %q selected, %s", selected, fault)
						}
						if selected == "" {
							p.wantInRow(t, key, want)
						}
					}
				}
			})
		}
	}
}

func TestAnEventTravelsToItsPlaceInTheRow(t *testing.T) {
	s := (&shop{items: twelveWorkloads()}).connect(t, Link{})
	changed := pod("payments-api-66d47686b4-b0003", pending)
	s.put(changed)
	nearest := float64(usualW)
	for range 100 {
		s.at = s.at.Add(20 * time.Millisecond)
		s.send(Animate{})
		p := s.picture(usualSize)
		to := diagram.Bounds(p.marker(s.token(changed))).Centre()
		for i := range p.passing {
			if token := &p.passing[i]; token.Key == s.token(changed) && diagram.IsBody(token) {
				nearest = min(nearest, diagram.Length([]layout.Point{diagram.Bounds(token).Centre(), to}))
			}
		}
	}
	if nearest > 4 {
		t.Errorf("the event stays %.0f px away from its Pod", nearest)
	}
}

func TestTheLaneHasTheRoomOfAnIdleHeap(t *testing.T) {
	s := (&shop{items: twelveWorkloads()}).connect(t, Link{Resource: "pods"})
	height := func(id string) float64 { return motiontest.Zone(s.shapes(), id).H }
	lane, heap := height("zone:queue"), height(diagram.HeapZone)
	if s.send(Knob{"failure", 0.5}); height(diagram.HeapZone) <= heap || height("zone:queue") >= lane {
		t.Error("the heap stays small, although reconciles can fail")
	}
}

func TestAMarkedRowKeepsItsCountAndAClipHasAllRows(t *testing.T) {
	s := troubledShop(t, twelveWorkloads())
	s.put(deployment("order-fulfillment-worker", rolling(2, 1, "2")))
	s.settle()
	for w := 940.0; w <= usualW; w += 6 {
		s.picture([2]float64{w, usualH}).wantInRow(t, "shop/order-fulfillment-worker", "2/2")
	}
	s.send(Toggle{})
	s.copyHistory(s.now.Seq)
	player := s.playback.player
	clip, err := player.Clip(player.Now()-time.Second, player.Now())
	if err != nil {
		t.Fatal(err)
	}
	frame := clip.Start().Frame(replay.View{W: clipfile.Wide.W, H: clipfile.Wide.H, Lang: "en"})
	if rows := (picture{resting: frame.Shapes}).rows(); len(rows) != len(twelveNames) {
		t.Errorf("at the size of a clip, the rows are %q", rows)
	}
}

func TestAStuckRolloutIsNotToldAsAHealthyOne(t *testing.T) {
	s := troubledShop(t, twelveWorkloads())
	s.elapse(time.Minute)
	s.put(deployment("inventory-sync", rolling(2, 1, "2")))
	s.settle()
	if _, _, line := s.Headline(); strings.Contains(line, "rolling out") || !strings.Contains(line, "`inventory-sync` has been stuck for 16 min") {
		t.Errorf("the headline is %q", line)
	}
}

func TestTheLegendOfPodsSaysThatColoursRepeat(t *testing.T) {
	(&shop{items: twelveWorkloads()}).connect(t, Link{Resource: "pods"}).wantWords("in the same colours")
}

func TestARowAndTheHeadlineGiveTheSameAge(t *testing.T) {
	s := troubledShop(t, twelveWorkloads())
	later := crashing
	later.Since = s.clusterTime().Add(-3 * time.Minute).Unix()
	s.put(pod("payments-api-66d47686b4-b0002", later))
	s.elapse(40 * time.Second)
	s.picture(usualSize).wantInRow(t, "shop/payments-api", "CrashLoopBackOff · 12 min")
	s.wantHeadline("failing for 12 min")
}

func TestARolloutStaysTheNewsWhileItsLastOldPodStops(t *testing.T) {
	s := (&shop{items: workload("web", 2)}).connect(t, Link{})
	old := pod("web-66d47686b4-b0000", health.Status{State: health.Deleting})
	s.put(deployment("web", rolling(2, 1, "2")), old, deployment("web", replicated(2, 2, "2")))
	s.elapse(4 * time.Second)
	s.put(old) // the kubelet ends the grace period
	s.tell("DELETED", old)
	s.settle()
	s.wantHeadline("Deployment web has rolled out")
}

func TestARolloutThatWaitsForAPodDoesNotLookLikeAHealthyOne(t *testing.T) {
	s, slow := (&shop{items: workload("web", 2)}).connect(t, Link{}), pending
	slow.Since, slow.Allowance = s.clusterTime().Unix(), 600
	s.put(deployment("web", rolling(2, 1, "2")), pod("web-66d47686b4-x2k4p", slow))
	for _, want := range []string{"rolling out", "waiting 2 min: ContainerCreating"} {
		s.elapse(70 * time.Second)
		s.picture(usualSize).wantInRow(t, "shop/web", want)
	}
}

func TestADeploymentPastItsDeadlineIsDrawnAsStuck(t *testing.T) {
	s, late := (&shop{items: workload("web", 2)}).connect(t, Link{}), rolling(2, 1, "2")
	late.State, late.Reason, late.Since = health.Failing, health.DeadlineExceeded, s.clusterTime().Add(-11*time.Minute).Unix()
	s.put(deployment("web", late))
	s.settle()
	s.picture(usualSize).wantInRow(t, "shop/web", "stuck 11 min: ProgressDeadlineExceeded")
	if look := s.look(deployment("web", late)); look.isRed || !look.isDashed {
		t.Errorf("the Deployment is drawn as %+v", look)
	}
}

func TestARolloutStaysTheNewsBesideAnotherWorkloadsEvent(t *testing.T) {
	s := (&shop{items: slices.Concat(workload("web", 2), workload("cart", 1))}).connect(t, Link{})
	s.put(replicaSet("web-d448759d4", replicated(0, 1, "2")), deployment("web", rolling(2, 1, "2")), deployment("cart", replicated(1, 2, "1")),
		pod("web-d448759d4-x2k4p", pending), pod("cart-66d47686b4-b0000", pending))
	s.settle()
	s.wantHeadline("Deployment web is rolling out")
}
