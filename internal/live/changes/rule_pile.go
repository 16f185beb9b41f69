package changes

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// pileRule finds objects with generated names that one writer keeps creating, and that nobody removes.
//
// A change of the owner's spec explains the objects so far, unless their creator makes it. A number in the spec
// explains that many (wanted). A history is bounded once deletions keep up. Objects that can be separate pieces
// of work are a note (isWork).
var pileRule = Rule{Kind: KindPile, Lesson: "duplicate-children@5", ofTracker: findPiles}

// KindPile is the kind of a finding about objects that pile up.
const KindPile = "pile-up"

const (
	variantOwned     = "owned"
	variantOwnerless = "ownerless"
	variantCollision = "collision"
	variantRewritten = "rewritten" // their creator also changes the owner's spec
)

const (
	minPile     = 8 // more creations than deletions
	minGrowths  = 5 // seconds in which the pile reached a new peak; a scale-up can arrive before its cause
	minPileSpan = 30 * time.Second
	maxPileGap  = 5 * time.Minute
	maxLevel    = 3 // creations without a new peak that show a bounded history
	maxPiles    = 5000

	maxOwnerlessPace = 15 * time.Second
)

// kin identifies the objects with one kind, owner and generated name. The name of ref is their prefix.
type kin struct{ ref, owner Ref }

func (o *object) kin() kin {
	key := kin{o.ref, o.owner}
	key.ref.Name = o.prefix
	return key
}

// generated matches the end of a name if it is made of counters, hashes or Kubernetes' random characters.
var generated = regexp.MustCompile(`(-([a-z]*\d[a-z0-9]*|[b-df-hj-np-tv-xz]{5}))+$`)

// prefixOf returns the part of a name that is not generated, or "" if the name is fixed.
func prefixOf(state Object) string {
	if prefix := name(state.meta, "generateName"); prefix != "" {
		return prefix
	}
	if strings.HasPrefix(state.Ref.Name, "sh.helm.release.") { // one for each revision
		return strings.TrimRight(state.Ref.Name, "0123456789")
	}
	end := generated.FindString(state.Ref.Name)
	// Without an owner, a counter is how people and pipelines name different things.
	if end == "" || state.owner().Name == "" && len(end) < len("-12345") {
		return ""
	}
	prefix, owner := strings.TrimSuffix(state.Ref.Name, end)+"-", state.owner().Name+"-"
	if len(owner) > len(prefix) && strings.HasPrefix(state.Ref.Name, owner) {
		return owner
	}
	return prefix
}

// pile is the current series of creations of one kin.
type pile struct {
	created, size, peak int
	level               int // creations since the peak
	growths             int
	grown               time.Time // the latest growth
	first               time.Time
	last                Change
	steps               []Sample
	found               *Finding
}

// isBatch reports whether Kubernetes creates an object for a Job, a schedule, a Node or a Service.
func isBatch(o *object) bool {
	return slices.Contains([]string{"Job", "CronJob", "DaemonSet", "Node"}, o.owner.Kind) || o.ref.Kind == "EndpointSlice" || o.ref.Kind == "Node"
}

func (t *Tracker) growPile(o *object, created Object, c Change) {
	if o.prefix == "" || isBatch(o) {
		return
	}
	p, owner := t.piles[o.kin()], t.find(o.owner)
	if p == nil && len(t.piles) >= maxPiles {
		t.dropSmallPiles()
	}
	if p == nil {
		p = &pile{first: c.At, last: c}
		t.piles[o.kin()] = p
	}
	newSpec := owner != nil && owner.lastSpec > p.last.number && !owner.isRewrittenBy(c.Writer)
	if newSpec || c.Writer != p.last.Writer || c.At.Sub(p.last.At) > maxPileGap {
		*p = pile{first: c.At, found: p.found}
	}
	c.number = t.changes
	p.created, p.size, p.level, p.last = p.created+1, p.size+1, p.level+1, c
	p.steps = lastSamples(append(p.steps, c.sample(o.ref.Name)))
	if p.size > p.peak {
		p.peak, p.level = p.size, 0
		if c.At.Sub(p.grown) >= time.Second {
			p.growths, p.grown = p.growths+1, c.At
		}
	}
	switch {
	case p.level >= maxLevel:
		p.found = nil
	case p.size >= minPile && p.growths >= minGrowths && c.At.Sub(p.first) >= minPileSpan && p.size > wanted(owner):
		p.found = t.describePile(p, o, created)
	}
}

// dropSmallPiles forgets at least half of the piles, those without a finding and with the fewest objects first.
func (t *Tracker) dropSmallPiles() {
	rank := func(key kin) int {
		if p := t.piles[key]; p.found == nil {
			return min(p.size, minPile)
		}
		return minPile + 1
	}
	keys := slices.Collect(maps.Keys(t.piles))
	slices.SortFunc(keys, func(a, b kin) int { return cmp.Or(rank(a)-rank(b), t.piles[a].last.number-t.piles[b].last.number) })
	for _, key := range keys[:len(keys)/2] {
		delete(t.piles, key)
	}
}

func (t *Tracker) shrinkPile(o *object) {
	if p := t.piles[o.kin()]; p != nil {
		p.size = max(p.size-1, 0)
	}
}

var amounts = regexp.MustCompile(`(?i)(?:replicas|size|count|instances|parallelism|completions|shards|workers|history|historyLimit|keep\w*|retain\w*)":(\d{1,6})\b`)

// wanted returns the sum of the numbers in an owner's spec that can say how many objects it needs or keeps.
func wanted(owner *object) (n int) {
	if owner == nil {
		return 0
	}
	for _, match := range amounts.FindAllSubmatch(rawjson.Lookup(owner.state.json, "spec"), -1) {
		amount, _ := strconv.Atoi(string(match[1])) // it is a short number
		n += amount
	}
	return n
}

// isWork reports whether each object of a pile can be a task of its own: a step of a workflow, a run that
// someone submits, or the result of a schedule.
func isWork(o, owner *object, created Object) bool {
	if isScheduled(owner) {
		return true
	}
	if o.owner.Name == "" {
		return containsAny(o.ref.Kind, "Pod", "Job", "Run", "Workflow", "Namespace", "Volume", "SigningRequest")
	}
	return o.ref.Kind == "Pod" && rawjson.Text(created.json, "spec", "restartPolicy") == "Never" || strings.HasSuffix(o.ref.Kind, "Run")
}

func isScheduled(o *object) bool {
	return o != nil && rawjson.Lookup(o.state.json, "spec", "schedule") != nil
}

func (t *Tracker) describePile(p *pile, o *object, created Object) *Finding {
	members, owner := o.kin().ref, t.find(o.owner)
	members.Name += "*"
	f := &Finding{Kind: KindPile, Variant: variantOwned, Severity: evidence.Note, Object: o.owner, Harmed: members, anchor: o.ref, Writers: []string{p.last.Writer},
		Count: p.size, First: p.first, Last: p.last.At, Rate: rate(p.created, p.first, p.last.At), Example: p.steps}
	limit := maxRepeatPace
	switch {
	case o.owner.Name == "":
		f.Variant, f.Object, limit = variantOwnerless, members, maxOwnerlessPace
	case !t.watched[o.owner.kind()]:
		f.Unwatched = []Ref{o.owner}
	case owner != nil:
		f.Object = owner.ref
		if len(owner.samplesOf(collisionPath)) > 1 {
			f.Variant = variantCollision
		} else if owner.specChangedSince(p.first) && owner.isRewrittenBy(p.last.Writer) {
			f.Variant = variantRewritten
		}
	}
	if f.Rate*limit.Seconds() >= 1 && f.Unwatched == nil && !isKubectl(p.last.Writer) && !isWork(o, owner, created) {
		f.Severity = evidence.Warning
	}
	return f
}

// collisionPath counts how often a workload's controller found its latest revision changed by someone else.
const collisionPath = "status.collisionCount"

func findPiles(t *Tracker) (found []Finding) {
	for _, p := range t.piles {
		if p.found != nil {
			found = append(found, *p.found)
		}
	}
	return found
}
