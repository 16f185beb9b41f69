package live

import (
	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/screen/live/liveindex"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// sampleWhat identifies the request for an object that can correct an index's path.
const sampleWhat = "index-sample"

// SetIndexes sets the user's indexes, as in "byImage=.spec.containers[*].image,byApp=.metadata.labels.app".
// The informer starts again, because its objects have only the fields that the old indexes read.
type SetIndexes struct{ Indexes string }

func (m SetIndexes) apply(l *Live) {
	l.say(nil, false)
	l.setIndexes(m.Indexes)
	if l.Ready {
		l.begin()
	}
}

func (l *Live) setIndexes(link string) {
	list, problem := liveindex.Parse(link)
	if problem != nil {
		l.say(problem, true)
	}
	l.indexes, l.Link.Index = liveindex.Tracker{List: list}, list.String()
}

// indexOwners adds the default index by owner before the informer gets the first object that has one.
func (l *Live) indexOwners(a feed.Answer) {
	objects := a.List
	if a.Obj != nil {
		objects = []*cluster.Object{a.Obj}
	}
	if spec := l.indexes.OwnerIndex(objects...); spec != "" {
		l.do(sim.Command{Verb: "add-index", Text: spec})
	}
}

// dropIndex starts again without the newest index, because the indexes have too many entries.
func (l *Live) dropIndex() {
	name := l.indexes.List[len(l.indexes.List)-1].Name
	SetIndexes{l.indexes.Without(name).String()}.apply(l)
	l.say(tell.Message("live.index.tooLarge", "name", name, "max", draw.Number(liveindex.MaxEntries)), true)
	l.quiet = false
}

// ring returns the recorder's capacity for a number of objects. A relist can remove and add every index entry.
func (l *Live) ring(objects int) int {
	if len(l.indexes.List) > 0 && eventsPerObject*objects+2*liveindex.MaxEntries+maxUnapplied > liveRing {
		return 2 * liveRing
	}
	return liveRing
}
