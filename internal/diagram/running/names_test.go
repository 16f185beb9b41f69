package running

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/layout"
)

// realName returns the name of a Deployment, of one of its Pods, or of a Node.
func realName(random *rand.Rand) string {
	words := []string{"checkout", "ledger", "image", "storefront", "session", "mail", "db", "api", "notification", "订单"}
	name := words[random.IntN(len(words))]
	for range random.IntN(3) {
		name += "-" + words[random.IntN(len(words))]
	}
	switch random.IntN(4) {
	case 0:
		return fmt.Sprintf("%s-7d4b9c6f5-x%dk4p", name, random.IntN(10))
	case 1:
		return fmt.Sprintf("ip-10-0-%d-%d.ec2.internal", random.IntN(256), random.IntN(256))
	}
	return name
}

// restFault reports a token that covers another or a label, or that leaves its box. Nothing may be in transit.
func restFault(p *painter, frame []draw.Shape) string {
	boxes := []rect{p.server, p.indexer, p.sets.Lane, p.sets.Processing, p.sets.Heap}
	all := bodies(frame, rect{X: -1e4, Y: -1e4, W: 2e4, H: 2e4})
	for i := range all {
		body := diagram.Bounds(&all[i]).Inset(layout.Even(1.5, 1.5))
		if !slices.ContainsFunc(boxes, func(box rect) bool { return box.Union(body) == box }) {
			return fmt.Sprintf("%s at %v leaves its box", all[i].Key, body)
		}
		for j := range all[:i] {
			if body.Overlaps(diagram.Bounds(&all[j])) {
				return fmt.Sprintf("%s at %v covers %s", all[i].Key, body, all[j].Key)
			}
		}
		for _, s := range frame {
			if s.Kind == draw.Words && s.Key == "" && inked(s).Overlaps(body) {
				return fmt.Sprintf("%s at %v covers %s", all[i].Key, body, wordsOf(s))
			}
		}
	}
	return ""
}

func TestRealNamesAreWholeAndInsideTheirBoxes(t *testing.T) {
	sizes := [][2]float64{{1318, 436}, {960, 420}, {624, 250}, {358, 560}}
	for seed := range uint64(32) {
		r, random := newRun(t, seed), rand.New(rand.NewPCG(seed, 4))
		r.SetMotion(None)
		var names []string
		for range 1 + random.IntN(12) {
			if name := realName(random); !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
		r.createNamed(names)
		r.set(1+random.IntN(16), time.Second, 0.4)
		r.do("start")
		size := sizes[seed%4]
		v := view(size[0], size[1], "en", seed%8 >= 4)
		for range 20 {
			r.write("update", r.pods[random.IntN(len(r.pods))])
			r.wait(time.Duration(random.IntN(500)) * ms)
			f := r.Frame(v)
			checkLabels(t, fmt.Sprint("seed ", seed), f, v)
			if fault := cmp.Or(FrameFault(f.Shapes), restFault(r.painter, f.Shapes)); fault != "" || t.Failed() {
				t.Fatalf("seed %d at %v: %s", seed, r.now, fault)
			}
		}
		for i, name := range names {
			if label := r.Token(r.pods[i]).Label; label != name && len([]rune(name)) <= diagram.LongestName {
				t.Errorf("seed %d: %s has the label %s", seed, name, label)
			}
		}
	}
}

func TestTheMarkedKeyOfACrowdHasItsLabel(t *testing.T) {
	r := newRun(t, 1)
	for _, owner := range []string{"checkout-service", "ledger-writer", "image-resizer", "storefront-gateway", "session-cache", "mail-relay"} {
		for _, ordinal := range []string{"-1", "-2"} {
			r.Own(owner+ordinal, owner)
			r.do("create %s node-1", owner+ordinal)
		}
	}
	r.start()
	for _, size := range [][2]float64{{1318, 436}, {960, 420}, {624, 250}, {358, 560}} {
		v := view(size[0], size[1], "en", false)
		v.Marked = "storefront-gateway-2"
		words := wordsOf(r.Frame(v).Shapes...)
		for _, want := range []string{v.Marked + "|", "checkout-service|", "mail-relay|"} {
			if !strings.Contains(words, want) {
				t.Errorf("%v: no %s in %s", size, want, words)
			}
		}
	}
}
