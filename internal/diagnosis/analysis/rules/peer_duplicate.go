package rules

import (
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// variantPeer is the variant of StaleRead in which the cache lacks the child that another process created.
const variantPeer = "peer"

// creation is what two creates have in common if one duplicates the other.
type creation struct{ key, resource, prefix, line string }

// randomCreation describes a write by a reconcile that created an object with a random name.
func randomCreation(a *analysis.Analysis, id analysis.WriteID) (c creation, ok bool) {
	w := &a.Writes[id]
	if c.prefix = randomPrefix(a, w); c.prefix == "" || w.Reconcile == 0 {
		return c, false
	}
	c.key, _ = a.KeyObject(a.KeyOfWrite(id))
	c.resource, c.line = a.Rec.Components()[w.Resource].Resource, a.Site(w.Site)
	return c, true
}

func findPeerDuplicates(p *Pass) {
	type peerWrite struct {
		analysis.PeerWrite
		rv int64
	}
	created := map[creation][]peerWrite{}
	for _, peer := range p.Peers {
		for id := range analysis.WriteID(len(peer.Writes)) {
			if c, ok := randomCreation(peer, id); ok {
				created[c] = append(created[c], peerWrite{analysis.PeerWrite{Process: peer, Write: id}, peer.Writes[id].RV})
			}
		}
	}
	if len(created) == 0 {
		return
	}
	for _, writes := range created {
		slices.SortFunc(writes, func(a, b peerWrite) int { return int(a.rv - b.rv) })
	}
	for id := range analysis.WriteID(len(p.Writes)) {
		c, _ := randomCreation(p.Analysis, id)
		w, theirs := &p.Writes[id], created[c]
		earlier := sort.Search(len(theirs), func(i int) bool { return theirs[i].rv >= w.RV }) - 1
		if earlier < 0 {
			continue
		}
		if list := listBefore(p, w); list != 0 && p.Reads[list].RV < theirs[earlier].rv {
			n := analysis.Finding{Variant: variantPeer, Severity: analysis.Warning, Count: 1, Reconcile: w.Reconcile, Read: list, Write: id, Peer: theirs[earlier].PeerWrite}
			if !w.GeneratesName() {
				n.Confidence = analysis.Probable
			}
			p.Report(n)
		}
	}
}

// listBefore returns the last cached List before a create that would hold the new object, or 0.
func listBefore(p *Pass, w *analysis.Write) analysis.ReadID {
	for id := range p.LatestReads(w.Reconcile) {
		read := &p.Reads[id]
		namespace := p.Rec.Components()[read.Informer].Namespace
		covers := p.ResourceOf(read.Informer) == w.Resource && (namespace == "" || strings.HasPrefix(p.Rec.Text(w.Object), namespace+"/"))
		if read.List && !read.Live && read.Seq < w.Sent && covers {
			return id
		}
	}
	return 0
}

func peerDuplicateEvidence(n *analysis.Finding, o analysis.Occurrence) []analysis.Step {
	steps := []analysis.Step{{Read: o.Read, Fault: "stale-read"}, {Write: o.Write, Fault: variantDuplicate}}
	if o.Write == n.Write { // only the example keeps the other process's write
		steps = slices.Insert(steps, 0, analysis.Step{Peer: n.Peer})
	}
	return steps
}
