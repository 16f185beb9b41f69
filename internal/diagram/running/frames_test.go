package running

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/diagram/motiontest"
)

// FrameFault returns what is wrong in an English frame, or "". It knows only the shapes and their places.
func FrameFault(frame []draw.Shape) string {
	lane, heap := motiontest.Zone(frame, "zone:queue"), motiontest.Zone(frame, diagram.HeapZone)
	if lane.W == 0 || heap.W == 0 {
		return "the lane or the heap is missing"
	}
	aroundLane := lane.Inset(layout.Insets{Left: -1, Right: -1, Top: -lineH, Bottom: -2 * lineH})
	return cmp.Or(
		motiontest.SetFault(frame, false),
		countFault(frame, "lane", lane, aroundLane), countFault(frame, "heap", heap, heap),
		gridFault(frame, "zone:server"), gridFault(frame, "zone:store"), nameFault(frame),
	)
}

// countFault compares the tokens in a part with the first number among its labels.
func countFault(frame []draw.Shape, name string, part, labels rect) string {
	stated, hidden, scale := -1, 0, 1
	for _, s := range frame {
		if s.Kind != draw.Words || s.Key != "" || !labels.Contains(pt(s.X, s.Y)) {
			continue
		}
		words := strings.Fields(strings.NewReplacer(",", "", "|", "").Replace(wordsOf(s)))
		switch n, err := strconv.Atoi(words[0]); {
		case err != nil || words[len(words)-1] == "s":
		case words[0][0] == '+':
			hidden = n
		case len(words) > 3 && words[1] == "dot":
			scale, _ = strconv.Atoi(words[3])
		case stated < 0:
			stated = n
		}
	}
	drawn := hidden
	for _, body := range bodies(frame, part) {
		drawn++
		if body.H < diagram.SmallToken {
			drawn += scale - 1
		}
	}
	if max(drawn-stated, stated-drawn) >= scale {
		return fmt.Sprintf("the %s says %d, and shows %d", name, stated, drawn)
	}
	return ""
}

// gridFault reports an object at rest that another token covers, or that extends beyond its part.
func gridFault(frame []draw.Shape, zone string) string {
	part := motiontest.Zone(frame, zone)
	all := bodies(frame, part)
	for i := range all {
		if !strings.HasPrefix(all[i].ID, "obj:") || all[i].H < diagram.SmallToken {
			continue
		}
		r := diagram.Bounds(&all[i]).Inset(layout.Even(1.5, 1.5))
		if r.X < part.X || r.Right() > part.Right() {
			return all[i].Key + " extends beyond " + zone
		}
		for j := i + 1; j < len(all); j++ {
			if r.Overlaps(diagram.Bounds(&all[j])) {
				return all[j].Key + " covers " + all[i].Key + " in " + zone
			}
		}
	}
	return ""
}

// nameFault reports a label that stands for two keys or is wider than its token, or a key with two labels.
func nameFault(frame []draw.Shape) string {
	keys, labels := map[string]string{}, map[string]string{}
	for i := range frame {
		body := &frame[i]
		if !diagram.IsBody(body) || body.H < diagram.SmallToken || i+1 == len(frame) || frame[i+1].Kind != draw.Words {
			continue
		}
		name := ""
		for _, line := range frame[i+1:] {
			if line.Kind != draw.Words || line.Key != body.Key {
				break
			}
			if name += line.Runs[0].Text; draw.Width(line.Runs, line.Size) > body.W {
				return fmt.Sprintf("the label %q of %s is too wide", name, body.Key)
			}
		}
		if cmp.Or(keys[name], body.Key) != body.Key || cmp.Or(labels[body.Key], name) != name {
			return fmt.Sprintf("the label %q of %s is ambiguous, or not its only one", name, body.Key)
		}
		keys[name], labels[body.Key] = body.Key, name
	}
	return ""
}

// HardNames are lists of names that are hard to tell apart in a little room.
var HardNames = map[string][]string{
	"long":    {strings.Repeat("a", 252) + "b", strings.Repeat("a", 252) + "c", strings.Repeat("a", 126) + "x" + strings.Repeat("a", 126)},
	"Chinese": {"订单服务-华东", "订单服务-华南", "支付网关", "支付网管"},
	"similar": {"customer-eu-gateway", "customer-us-gateway", "customer-eu-gateways", "w1"},
	"Pods":    {"web-7d4b9c6f5-x2k4p", "web-7d4b9c6f5-x2k4q", "coredns-5d78c9869d-m4vzt", "redis-0", "redis-1"},
}

var liveViews = []View{laptop, view(960, 420, "en", true), view(624, 232, "en", true), view(374, 552, "en", true)}

func (r *run) createNamed(names []string) {
	for i, name := range names {
		r.pods = append(r.pods, "shop/"+name)
		r.Own("shop/"+name, "")
		if err := r.world.Do(sim.Command{Verb: "create", NS: "shop", Name: name, Node: fmt.Sprint("node-", i%2)}); err != nil {
			r.t.Fatal(err)
		}
	}
}

func TestEveryFrameOfABurstIsTrue(t *testing.T) {
	for kind, names := range HardNames {
		for i, v := range liveViews {
			seed := uint64(10*len(kind) + i)
			r, random := newRun(t, seed), rand.New(rand.NewPCG(seed, 3))
			r.createNamed(names)
			r.set(2, 300*ms, 0.4)
			r.do("start")
			var faults []string
			for range 400 {
				r.stir(random)
				r.stir(random)
				r.wait(time.Duration(random.IntN(140)) * ms)
				if fault := FrameFault(r.Frame(v).Shapes); fault != "" {
					faults = append(faults, fmt.Sprint(r.now, ": ", fault))
				}
			}
			if faults != nil {
				t.Errorf("%s names, width %v, seed %d: %d wrong frames, first at %.200s", kind, v.W, seed, len(faults), faults[0])
			}
		}
	}
}

func TestAThousandAddsAreOneTokenAndACount(t *testing.T) {
	r := newRun(t, 1)
	r.createNamed([]string{"blocker", "payment"})
	r.start()
	r.set(1, time.Minute, 0)
	r.do("update shop/blocker")
	for range 1000 {
		r.do("update shop/payment")
		r.wait(ms)
	}
	for range 200 {
		r.wait(37 * ms)
		if fault := FrameFault(r.Frame(laptop).Shapes); fault != "" {
			t.Fatalf("at %v, %s", r.now, fault)
		}
	}
	if words := wordsOf(r.Frame(laptop).Shapes...); !strings.Contains(words, "|payment|×1000|") {
		t.Errorf("no token counts the Adds: %s", words)
	}
}

func BenchmarkFrame(b *testing.B) {
	for _, pods := range []int{12, 500} {
		b.Run(fmt.Sprint(pods, " Pods"), func(b *testing.B) {
			r := newRun(b, 1)
			r.create("web-7d4b9c6f5", pods)
			r.start()
			r.set(3, 600*ms, 0.3)
			for i := 0; b.Loop(); i++ {
				if i%15 == 0 {
					r.do("update %s", r.pods[i*7/15%pods])
				}
				r.wait(16 * ms)
				r.Frame(laptop)
			}
		})
	}
}
