package pipeline

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/ui/flow"
	"github.com/informerscope/informerscope/internal/ui/layout"
	"github.com/informerscope/informerscope/wasm/draw"
)

// maxValues is how many values of one index are described.
const maxValues = 12

// index is an index with its first values in alphabetical order, and the values of the subject.
type index struct {
	name   string
	total  int
	first  []state.Posting
	pinned []state.Posting
}

// indexes describes every index with its values and their keys.
func (d *description) indexes() {
	p := d.part(IndexPart)
	all := d.collectIndexes()
	if len(all) == 0 {
		d.unused[IndexPart] = true
		p.Add(d.title(IndexPart, "zone.index.none"))
		return
	}
	var blocks []flow.Block
	for _, in := range all {
		title := d.title(IndexPart, "diagram.index", "name", d.brief(in.name))
		blocks = append(blocks, flow.Func(separate), title, d.indexValues(in))
	}
	whole := flow.Named("", blocks[1:]...)
	count := &flow.Text{Runs: rich(d.style.Count("diagram.indexes", len(all))), ID: flow.MorePrefix + IndexPart}
	found := d.lookup()
	p.Add(flow.Func(func(f *flow.Flow) {
		if f.Level == layout.Count && len(all) > 2 && found.Name == "" {
			count.Set(f)
			f.Hidden += 2 * len(all)
			return
		}
		if f.Level < layout.Compact && len(all) > 2 { // the lowest level is taken, so each of the others shows less
			f.Level = max(layout.Count, f.Level-1)
		}
		f.Ask(90, 130, 0) // a value beside its count
		whole.Set(f)
	}))
	if name, value, ok := strings.Cut(found.Name, "="); ok {
		call := "`ByIndex(\"" + d.brief(name) + "\", \"" + d.brief(value) + "\")`"
		result := &flow.Text{Runs: rich(call + d.say("stage.index.find", "n", draw.Number(len(found.Keys))))}
		p.Add(flow.From(layout.OneLine, flow.Named("", flow.Func(separate), result)))
	}
}

// separate starts a new line, after some space if the part has room.
func separate(f *flow.Flow) {
	if f.Level >= layout.Names {
		f.Space(8)
	}
	f.Break()
}

// lookup returns the index value that the step is about, or the zero value.
func (d *description) lookup() state.Posting {
	if !strings.Contains(d.Subject, "index ") {
		return state.Posting{}
	}
	for _, p := range d.s.Index {
		if _, value, _ := strings.Cut(p.Name, "="); d.names("index " + value) {
			return p
		}
	}
	return state.Posting{}
}

func (d *description) collectIndexes() (all []*index) {
	byName := func(a, b state.Posting) int { return strings.Compare(a.Name, b.Name) }
	named := func(name string) *index {
		for _, in := range all {
			if in.name == name {
				return in
			}
		}
		all = append(all, &index{name: name})
		return all[len(all)-1]
	}
	for _, name := range d.v.Sizer.Indexes {
		name, _, _ = strings.Cut(name, "=")
		named(name)
	}
	declared := len(all)
	found := d.lookup()
	for _, p := range d.s.Index {
		name, _, _ := strings.Cut(p.Name, "=")
		in := named(name)
		in.total++
		hasSubject := slices.ContainsFunc(d.pinned, func(key trace.ID) bool { return slices.Contains(p.Keys, key) })
		if p.Name == found.Name || hasSubject && len(in.pinned) < len(d.pinned) {
			in.pinned = append(in.pinned, p)
		} else if len(in.first) < maxValues || p.Name < in.first[maxValues-1].Name {
			at, _ := slices.BinarySearchFunc(in.first, p, byName)
			in.first = slices.Insert(in.first, at, p)
			in.first = in.first[:min(len(in.first), maxValues)]
		}
	}
	for _, in := range all {
		in.first = append(in.first, in.pinned...)
		slices.SortFunc(in.first, byName)
	}
	slices.SortFunc(all[declared:], func(a, b *index) int { return strings.Compare(a.name, b.name) })
	return all
}

func (d *description) indexValues(in *index) flow.Block {
	deleted, lastKey := d.deletedValue(in.name)
	if in.total == 0 && deleted == "" {
		return d.text("stage.index.empty")
	}
	group := &flow.Group{Total: in.total, Unit: "diagram.values", OneOfMany: true}
	perValue := MaxNamed
	if len(d.s.Store.Items) > MaxNamed {
		perValue = 0 // a count says more than two of many names
	}
	found := d.lookup()
	isAboutOneObject := d.subjects[StorePart] && !d.names(StorePart)
	var labels []*flow.Text
	for _, p := range in.first {
		_, value, _ := strings.Cut(p.Name, "=")
		label := &flow.Text{Runs: []draw.Run{draw.Bold(cmp.Or(draw.Plain(value), `""`))}}
		keys := &flow.List{Total: len(p.Keys), Unit: "diagram.keys", Beside: true, Squares: draw.Soft}
		for _, i := range d.firstAndPinned(perValue, len(p.Keys), func(key trace.ID) int { return slices.Index(p.Keys, key) }) {
			c := d.card("tag:"+p.Name+":"+d.s.Text(p.Keys[i]), p.Keys[i])
			if p.Name == found.Name || c.Pinned && isAboutOneObject {
				c.Fill = draw.Lit
			}
			keys.Cards = append(keys.Cards, c)
		}
		labels = append(labels, label)
		pinned := slices.ContainsFunc(in.pinned, func(other state.Posting) bool { return other.Name == p.Name })
		group.Rows = append(group.Rows, flow.Row{Block: flow.Named("index "+value, label, keys), Pinned: pinned})
	}
	if _, value, ok := strings.Cut(deleted, "="); ok { // it keeps its row, so that its key is seen to leave
		label := &flow.Text{Runs: []draw.Run{draw.Inked(cmp.Or(draw.Plain(value), `""`), draw.Text3)}}
		ghost := flow.Card{Name: d.fullName(lastKey), Status: d.say("diagram.index.deleted"), Ghost: true, Pinned: d.isPinned(lastKey)}
		row := flow.Named("index "+value, label, &flow.List{Cards: []flow.Card{ghost}, Beside: true})
		at := sort.Search(len(in.first), func(i int) bool { return in.first[i].Name > deleted })
		group.Rows = slices.Insert(group.Rows, at, flow.Row{Block: row, Ghost: true, Pinned: ghost.Pinned})
		labels = append(labels, label)
	}
	d.align(labels)
	return group
}

// deletedValue returns the first entry of an index that lost its last key in this step, with that key.
func (d *description) deletedValue(index string) (posting string, key trace.ID) {
	const searched = 64 // events
	for _, e := range d.events[:min(len(d.events), searched)] {
		if e.Op != trace.IndexDel {
			continue
		}
		posting = d.s.Text(e.Val)
		exists := slices.ContainsFunc(d.s.Index, func(p state.Posting) bool { return p.Name == posting })
		if strings.HasPrefix(posting, index+"=") && !exists {
			return posting, e.Key
		}
	}
	return "", 0
}
