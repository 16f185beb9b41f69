package running

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// server is the API server and the watch, as drawn.
type server struct {
	objects set // only a simulated server has any
	version int
	changes int

	owners, replicas int // see ownerCounts
	countedAt        int // the version of those

	isClosed   bool
	awaitsList bool          // the last request was for a streaming list
	cutAt      time.Duration // when a closed watch counts as cut
}

// reopenTime is how long a watch that ended without an error can take to reopen. Every watch ends after some minutes.
const reopenTime = 500 * time.Millisecond

func (s *server) isCut(now time.Duration) bool { return s.isClosed && now >= s.cutAt }

func (g *Graph) applyToServer(b *beat) {
	s := &g.server
	switch b.Op {
	case trace.ServerPut, trace.ServerDel:
		before := len(s.objects.sorted())
		s.objects.put(b.object, b.Op == trace.ServerPut)
		if len(s.objects.sorted()) != before {
			s.version++
		}
	case trace.FIFOPush:
		s.changes++
		g.tell(Changed, b, 0, 0)
	case trace.FIFOReplace:
		s.isClosed = false
	case trace.ReflWatch:
		s.awaitsList = b.Initial()
	case trace.ReflWatchUp, trace.ReflListed, trace.ReflClosed:
		hasFailed := b.Code() != 0
		if hasFailed {
			s.cutAt = b.at
		} else if !s.isClosed {
			s.cutAt = b.at + reopenTime
		}
		staysStale := s.isClosed && s.awaitsList
		s.isClosed = hasFailed || staysStale || b.Op == trace.ReflClosed
	}
}

// ownerCounts returns how many owners the objects have, and the most objects that one owner has.
func (s *server) ownerCounts() (owners, replicas int) {
	if s.owners == 0 || s.countedAt != s.version {
		rows, longest := byOwner(s.objects.sorted())
		s.owners, s.replicas, s.countedAt = len(rows), longest, s.version
	}
	return s.owners, s.replicas
}
