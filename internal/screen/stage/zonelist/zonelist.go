// Package zonelist lists all items of one zone of the pipeline diagram, a page at a time. The diagram only
// counts the items that it has no room for.
package zonelist

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/pipeline"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// PageSize is the number of rows in a page.
const PageSize = 100

// Row is one item. Its texts are whole.
type Row struct {
	Group string // the index value, handler or structure that holds it; "" if the zone has only one
	Name  string
	Note  string
}

// Page is a range of a zone's items.
type Page struct {
	Rows         []Row
	First, Total int // First counts from 0
}

// List returns the page that starts at the row first, or the last page if the zone has fewer rows.
func List(z Zone, first int) Page {
	s := z.State
	l := &lister{s: s, now: max(z.Now, s.At), say: z.Say, Page: Page{First: max(first, 0)}}
	switch z.Name {
	case pipeline.ServerPart:
		l.objects(&s.Server.Objects)
	case pipeline.ReflectorPart:
		l.objects(&s.Refl.Collected)
	case pipeline.StorePart:
		l.objects(&s.Store)
	case pipeline.FIFOPart:
		l.fifo()
	case pipeline.IndexPart:
		l.indexes(z.Index)
	case pipeline.HandlersPart:
		l.handlers()
	case pipeline.QueuePart:
		l.queue("")
	case "dirty":
		l.queue("queue")
		l.processing(trace.Dirty)
	case pipeline.ProcessingPart:
		l.processing(0)
		l.workers()
	case pipeline.HeapPart:
		l.heap()
	}
	if l.First >= l.Total && l.First > 0 {
		return List(z, (l.Total-1)/PageSize*PageSize)
	}
	return l.Page
}

type lister struct {
	Page
	s   *state.State
	now int64
	say func(key string, args ...string) string
}

// add counts n rows, and builds those that are on the page.
func (l *lister) add(n int, row func(i int) Row) {
	for i := max(0, l.First-l.Total); i < n && len(l.Rows) < PageSize; i++ {
		l.Rows = append(l.Rows, row(i))
	}
	l.Total += n
}

func (l *lister) name(key trace.ID) string { return pipeline.UniqueName(l.s, key) }

func (l *lister) objects(objects *state.Shelf) {
	l.add(len(objects.Items), func(i int) Row {
		item := objects.Items[i]
		object := l.s.Recorder().Object(item.Object)
		note := "@" + object.RV
		if object.RV == "" {
			note = "@" + draw.Int(item.RV)
		}
		if object.Node != "" {
			note += " nodeName: " + object.Node
		}
		return Row{Name: l.name(item.Key), Note: note}
	})
}

func (l *lister) fifo() {
	l.deltas(l.say("stage.fifo.out"), l.s.FIFO.Out)
	l.deltas("queue", l.s.FIFO.Tape)
	for _, key := range l.s.FIFO.Trays {
		l.deltas("queue", key.Deltas)
	}
}

func (l *lister) deltas(group string, deltas []state.Delta) {
	for _, delta := range deltas {
		kind := pipeline.DeltaName(delta)
		l.add(1, func(int) Row {
			if delta.Key == 0 {
				return Row{group, kind, "rv " + delta.RV}
			}
			return Row{group, l.name(delta.Key), kind + " @" + delta.RV}
		})
		l.add(len(delta.List), func(i int) Row {
			ref := delta.List[i]
			return Row{group, l.name(ref.Key), kind + " @" + l.s.Recorder().Object(ref.Object).RV}
		})
	}
}

func (l *lister) indexes(only string) {
	byName := func(a, b state.Posting) int { return strings.Compare(a.Name, b.Name) }
	values := slices.Clone(l.s.Index)
	listsort.Stable(values, byName)
	for _, value := range values {
		if only != "" && !strings.HasPrefix(value.Name, only+"=") {
			continue
		}
		l.add(len(value.Keys), func(i int) Row { return Row{Group: value.Name, Name: l.name(value.Keys[i])} })
	}
}

func (l *lister) handlers() {
	for _, listener := range l.s.Listeners {
		call := func(n state.Note, status string) Row {
			return Row{listener.Name, l.name(n.Key), pipeline.MethodName(n) + " @" + draw.Int(n.RV) + status}
		}
		if listener.Busy {
			l.add(1, func(int) Row { return call(listener.Hand, " "+l.say("stage.note.running")) })
		}
		l.add(len(listener.Pending), func(i int) Row { return call(listener.Pending[i], "") })
		if !listener.Gone && !listener.Busy && len(listener.Pending) == 0 {
			l.add(1, func(int) Row {
				return Row{Group: listener.Name, Note: l.say("stage.handler.short", "n", "0", "k", draw.Number(listener.Handled))}
			})
		}
	}
}

func (l *lister) queue(group string) {
	l.add(len(l.s.Queue), func(i int) Row {
		k, _ := l.s.Key(l.s.Queue[i])
		note := l.say("compare.queue.line", "n", draw.Number(i+1))
		if l.s.Priorities() {
			note += l.say("join.list") + l.say("compare.queue.priority.of", "n", draw.Int(k.Priority))
		}
		return Row{group, l.name(k.ID), note}
	})
}

// processing lists the keys in the processing set that also have some bits. If there are bits, it leaves
// out queued keys.
func (l *lister) processing(bits uint8) {
	for _, key := range l.s.Totals().Processing {
		k, _ := l.s.Key(key)
		isListed := bits != 0 && k.Bits&trace.Queued != 0
		if k.Bits&bits != bits || isListed {
			continue
		}
		l.add(1, func(int) Row {
			note := l.s.Recorder().ActorName(k.Actor)
			if k.Bits&trace.Dirty != 0 {
				note += " dirty"
			}
			return Row{"processing", l.name(key), note}
		})
	}
}

func (l *lister) workers() {
	l.add(len(l.s.Workers), func(i int) Row {
		w := l.s.Workers[i]
		row := Row{Group: "Reconcile", Name: w.Name}
		if w.Busy {
			row.Note = l.name(w.Key)
		}
		return row
	})
}

func (l *lister) heap() {
	waits := l.s.Sorted()
	l.add(len(waits), func(i int) Row {
		return Row{Name: l.name(waits[i].Key), Note: l.say("diagram.due", "t", draw.Due(max(0, waits[i].Due-l.now)))}
	})
}
