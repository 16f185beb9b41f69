package pipeline

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/sim/simtest"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/closeup"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/text"
)

// nameStyles return the key of object i.
var nameStyles = []func(i int) string{
	func(i int) string { return fmt.Sprintf("default/pod-%d", i) },
	func(i int) string { return fmt.Sprintf("shop/web-8475ffffd-%05x", (i+1)*40503%0xfffff) },
	func(i int) string {
		return fmt.Sprintf("%s/coredns-%d", []string{"default", "kube-system", "monitoring"}[i%3], i/3)
	},
	func(i int) string {
		return fmt.Sprintf("monitoring/prometheus-kube-prometheus-shard%d-stack-prometheus-0", i)
	},
	func(i int) string { return fmt.Sprintf("chinese-ns/chinese-name-%d", i) },
	func(i int) string {
		return fmt.Sprintf("%s%03d%s", strings.Repeat("a", 125), i, strings.Repeat("z", 125))
	},
}

type system struct {
	objects, indexes, handlers, workers int
	engine, queue                       string
	name                                func(int) string
}

func (c system) start(t testing.TB) (*sim.World, func(string)) {
	config := sim.Config{Engine: c.engine, Queue: c.queue, Cluster: true}
	for i := range c.workers {
		config.Workers = append(config.Workers, fmt.Sprint("W", i+1))
	}
	for i := range c.handlers {
		config.Handlers = append(config.Handlers, fmt.Sprintf("controller%d=enqueue", i))
	}
	for i := range c.indexes {
		config.Indexes = append(config.Indexes, fmt.Sprintf("by%d=%s", i, []string{".spec.nodeName", ".metadata.namespace"}[i%2]))
	}
	w, err := sim.New(config)
	if err != nil {
		t.Fatal(err)
	}
	return w, func(command string) {
		line, err := sim.ParseLine(command)
		if err != nil {
			t.Fatal(err)
		}
		_ = w.Do(line.Command) // a random command may be impossible in this state
	}
}

// randomStep returns a state with items in most parts, and one of its keys as the subject.
func randomStep(t testing.TB, seed uint64) Step {
	dice := rand.New(rand.NewPCG(50, seed))
	pick := func(from ...int) int { return from[dice.IntN(len(from))] }
	c := system{objects: pick(1, 3, 6, 14, 90), indexes: pick(0, 1, 2, 2, 8), handlers: pick(1, 1, 2, 3, 20), workers: pick(1, 2, 4, 64),
		engine: []string{"classic", "ordered", "atomic"}[dice.IntN(3)], queue: []string{"", "", sim.PriorityQueue}[dice.IntN(3)],
		name: nameStyles[seed%uint64(len(nameStyles))]}
	w, do := c.start(t)
	rv := 8000
	write := func(verb string, i int) {
		rv++
		do(fmt.Sprintf("%s %s@%d node-%c", verb, c.name(i), rv, 'a'+dice.IntN(1+c.objects/5)))
	}
	for i := range c.objects {
		write("create", i)
	}
	do("start")
	do("run until idle")
	if stored := len(simtest.Fold(w).Store.Items); stored != c.objects {
		t.Fatalf("the store has %d of %d objects", stored, c.objects)
	}
	for i := range min(c.workers, c.objects*2/3) {
		do(fmt.Sprintf("W%d Get", i+1))
		if dice.IntN(3) == 0 {
			do(fmt.Sprintf("W%d fail", i+1))
		}
	}
	do("hold controller0")
	for range dice.IntN(7) {
		write("update", dice.IntN(c.objects))
		do("run until idle")
		do(fmt.Sprintf("AddAfter %s %ds", c.name(dice.IntN(c.objects)), 1+dice.IntN(90)))
		if c.queue != "" {
			do(fmt.Sprintf("Add %s prio=%d", c.name(dice.IntN(c.objects)), dice.IntN(6)))
		}
	}
	do("hold controller")
	for range dice.IntN(7) {
		write("update", dice.IntN(c.objects))
		do("reflector read")
	}
	before := w.Recorder().Len()
	key := c.name(dice.IntN(c.objects))
	do("Add " + key)
	var file strings.Builder // only a trace can have any text as a key
	if err := w.Recorder().WriteJSON(&file); err != nil {
		t.Fatal(err)
	}
	translate := strings.NewReplacer("chinese-ns", "生产", "chinese-name", "订单服务副本").Replace
	rec, err := trace.ReadJSON(strings.NewReader(translate(file.String())))
	if err != nil {
		t.Fatal(err)
	}
	step := Step{State: state.New(rec)}
	for _, name := range w.Config().Workers {
		step.State.AddWorker(name)
	}
	for _, e := range rec.Since(1) {
		step.State.Apply(e)
		if e.Seq == before {
			step.Prev = step.State.Clone()
		}
	}
	step.Subject = []string{"store ", "key "}[dice.IntN(2)] + translate(key)
	return step
}

func label(s draw.Shape) (text string) {
	for _, r := range s.Runs {
		text += r.Text
	}
	return text
}

func boundsOf(s draw.Shape) layout.Rect {
	x0, y0, x1, y1 := s.Bounds()
	return layout.Rect{X: x0, Y: y0, W: x1 - x0, H: y1 - y0}
}

func contains(outer, inner layout.Rect) bool {
	both := outer.Union(inner)
	return both.W < outer.W+1 && both.H < outer.H+1
}

func overlaps(a, b layout.Rect) bool {
	both := a.Union(b)
	return both.W < a.W+b.W-1 && both.H < a.H+b.H-1
}

// labelFaults lists the labels that overlap, cross the border of a box, or stand for two different names.
func labelFaults(d *Diagram) (faults []string) {
	bounds := make([]layout.Rect, len(d.Shapes))
	for i, s := range d.Shapes {
		bounds[i] = boundsOf(s)
	}
	owners := map[string]string{}
	for _, item := range d.Items {
		if owner := owners[item.Label]; item.Label != "" && owner != "" && owner != item.Key {
			faults = append(faults, item.Label+" stands for two keys")
		}
		owners[item.Label] = item.Key
		if !contains(d.Parts[item.Part], item.Rect) {
			faults = append(faults, item.ID+" leaves its part")
		}
	}
	for i, s := range d.Shapes {
		if s.Kind != draw.Words {
			continue
		}
		if !contains(layout.Rect{W: d.W, H: d.H}, bounds[i]) {
			faults = append(faults, label(s)+" leaves the diagram")
		}
		for j, other := range d.Shapes {
			collides := other.Kind == draw.Words && j > i || other.Kind == draw.Rect && !contains(bounds[j], bounds[i])
			if isOnToken := s.Key != ""; isOnToken && (other.Kind == draw.Rect || other.ID == s.ID) {
				continue // a badge stands on the edge of its token and of the lane
			}
			if collides && overlaps(bounds[i], bounds[j]) {
				faults = append(faults, fmt.Sprintf("%v overlaps %v", s, other))
			}
		}
	}
	return faults
}

var (
	countLabel = regexp.MustCompile(`^([\d,]+)( more)? (\w{3})`)
	scaleLabel = regexp.MustCompile(`1.dot.=.([\d,]+)`)
)

func number(digits string) int {
	n, _ := strconv.Atoi(strings.ReplaceAll(digits, ",", ""))
	return n
}

// tally returns how many items a reader finds in a part, and the counts of hidden rows by the start of their unit.
// If one dot stands for many, the stated total counts, and the dots have to agree with it.
func tally(d *Diagram, part string) (items int, rows map[string]int) {
	rows = map[string]int{}
	var tokens, dots, total int
	var words, counts []string
	for _, item := range d.Items {
		if item.Part == part && !item.Ghost && item.Place != fifoKeysPlace && item.Rect.H == d.token {
			tokens++
		}
	}
	for i, s := range d.Shapes {
		if !contains(d.Parts[part], boundsOf(s)) {
			continue
		}
		if diagram.IsBody(&s) && s.W < diagram.SmallToken {
			dots++
		}
		words = append(words, label(s))
		if strings.HasPrefix(s.ID, flow.MorePrefix) && i+1 < len(d.Shapes) && d.Shapes[i+1].ID == s.ID {
			counts = append(counts, label(s)+" "+label(d.Shapes[i+1]))
		} else if strings.HasPrefix(s.ID, flow.MorePrefix) {
			counts = append(counts, label(s))
		}
	}
	for _, count := range counts {
		switch match := countLabel.FindStringSubmatch(count); {
		case match == nil || match[3] == "dot":
		case strings.Contains("val ind han", match[3]):
			rows[match[3]] += number(match[1])
		case match[2] != "":
			tokens += number(match[1])
		default:
			total += number(match[1])
		}
	}
	scale := scaleLabel.FindStringSubmatch(strings.Join(words, " "))
	if scale == nil {
		return tokens + dots, rows
	}
	rows["per"] = number(scale[1])
	dotsFor := func(n int) int { return (n + rows["per"] - 1) / rows["per"] }
	if dots < dotsFor(total-tokens) || dots > dotsFor(total) { // the first items can have tokens instead
		return dots * rows["per"], rows
	}
	return total, rows
}

// countFaults compares what each open part of an English diagram draws or counts with the state.
func countFaults(d *Diagram, s *state.State) (faults []string) {
	expect := func(part string, got, want int) {
		if _, open := d.Parts[part]; open && got != want {
			faults = append(faults, fmt.Sprintf("%s draws or counts %d, want %d", part, got, want))
		}
	}
	labelled := func(part, pattern string) (matches [][]string) {
		wanted := regexp.MustCompile(pattern)
		for _, shape := range d.Shapes {
			if match := wanted.FindStringSubmatch(label(shape)); match != nil && contains(d.Parts[part], boundsOf(shape)) {
				matches = append(matches, match)
			}
		}
		return matches
	}
	want := map[string]int{ServerPart: len(s.Server.Objects.Items), StorePart: len(s.Store.Items), HeapPart: len(s.Heap),
		QueuePart: len(s.Queue), closedQueue: len(s.Queue), FIFOPart: len(s.FIFO.Tape) + len(s.FIFO.Out), ChannelPart: len(s.Channels.Sent)}
	for _, k := range s.Keys {
		if k.Bits&trace.Processing != 0 {
			want[ProcessingPart]++
		}
	}
	for _, tray := range s.FIFO.Trays {
		want[FIFOPart] += len(tray.Deltas)
	}
	for i, l := range s.Listeners[:min(len(s.Listeners), len(handlerParts))] {
		want[handlerParts[i]] = len(l.Pending)
		if l.Busy {
			want[handlerParts[i]]++
		}
		_, rows := tally(d, handlerParts[i])
		if isRingCounted := rows["per"] > 0 && labelled(handlerParts[i], "^pendingNot") != nil; isRingCounted {
			want[handlerParts[i]] = len(l.Ring())
		}
	}
	for part, n := range want {
		items, _ := tally(d, part)
		expect(part, items, n)
	}

	_, rows := tally(d, HandlersPart)
	expect(HandlersPart, rows["han"]+len(labelled(HandlersPart, `^Ha`)), len(s.Listeners))
	for _, part := range []string{WorkersPart, workerListPart} {
		workers := len(labelled(part, `^W\d+$`))
		for _, match := range labelled(part, `^(?:\+|.*busy: \d+ of )(\d+)`) {
			workers += number(match[1])
		}
		expect(part, workers, len(s.Workers))
	}

	indexed, entries := 0, 0
	for _, p := range s.Index {
		indexed += len(p.Keys)
	}
	for place := range d.stops {
		if strings.HasPrefix(place, IndexPart) {
			entries++
		}
	}
	items, rows := tally(d, IndexPart)
	expect(IndexPart, rows["ind"]+len(labelled(IndexPart, `^index`)), len(s.Indexers))
	if rows["ind"] == 0 {
		expect(IndexPart, rows["val"]+entries, len(s.Index))
	}
	if len(rows) == 0 {
		expect(IndexPart, items, indexed)
	}
	return faults
}

func viewAt(plan, lang string, width float64) View {
	v := View{Plan: plan, TextSize: 13, Text: text.For(lang).Text, Options: Options{W: width, H: 448, Links: true}}
	if width > 1000 {
		v.TextSize = 14
		v.H = 540
	}
	return v
}

func TestRandomStatesAreDrawnWhole(t *testing.T) {
	seeds := uint64(120)
	if testing.Short() {
		seeds = 30
	}
	drawn := map[string]int{}
	for seed := range seeds {
		step := randomStep(t, seed)
		kind, key, _ := strings.Cut(step.Subject, " ")
		subject := map[string]string{"store": "obj:store:", "key": "key:"}[kind] + key
		for _, plan := range map[string][]string{"store": {All, FIFO, Store}, "key": {All, Workqueue, Heap, Tree}}[kind] {
			for _, width := range []float64{360, 700, 1366} {
				v := viewAt(plan, "en", width)
				if hasTwoLines := width < 1000 && Draw(step, v).token == diagram.LargeToken; hasTwoLines { // the rows are higher, and the boxes stack
					v.H *= 1.5
				}
				d := Draw(step, v)
				faults := slices.Concat(labelFaults(d), countFaults(d, step.State), labelFaults(Draw(step, viewAt(plan, "zh", width))))
				hasWorkers := !closeup.Draws(plan, step.State) // which can hold the subject
				if hasWorkers && !slices.ContainsFunc(d.Items, func(item Item) bool { return item.ID == subject }) {
					faults = append(faults, subject+" is not drawn")
				}
				if d.W > v.W || d.H > v.H {
					faults = append(faults, fmt.Sprintf("it needs %v×%v", d.W, d.H))
				}
				if len(faults) > 0 {
					t.Errorf("seed %d, %s at %v px: %s", seed, plan, width, faults[0])
				}
				for _, item := range d.Items {
					drawn[item.Part]++
					if item.Place == BothPart {
						drawn[BothPart]++
					}
				}
			}
		}
	}
	for _, part := range []string{ServerPart, FIFOPart, StorePart, IndexPart, handlerParts[0], QueuePart, BothPart, ProcessingPart, HeapPart} {
		if drawn[part] < 20 {
			t.Errorf("the states put only %d items in %s", drawn[part], part)
		}
	}
}
