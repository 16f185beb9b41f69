package changes

import (
	"cmp"
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/link"
)

// present returns the finding about a problem.
func (t *Tracker) present(p *link.Problem) Finding {
	f := t.findingOf(p, p.Lead)
	var records []*history.Record
	for _, s := range p.Chain {
		l := linkOf(p, s)
		l.Recent = p.Chain[0].KnownSince().After(f.First) && !p.Chain[0].Is(KindRollout)
		f.Cascade = append(f.Cascade, l)
		records = append(records, s.Records...)
	}
	if isShared(p) {
		records = append(records, p.Sharers...)
	}
	t.addCause(&f, p)
	for _, n := range p.Symptoms {
		switch shown := isShown(&f, p, n); {
		case shown && n.Seen.Level == detect.Warning && n.Object != p.Lead.Object:
			f.implied = append(f.implied, t.symptomOf(p, n))
		case !shown && len(f.Symptoms) < maxListed:
			f.Symptoms = append(f.Symptoms, t.symptomOf(p, n))
		}
	}
	for _, o := range records {
		f.involved = append(f.involved, o.Ref)
	}
	f.Reasons = t.reasonsOf(p, slices.Concat(p.Lead.Records, records))
	if f.Variant == detect.VariantDeleting && len(f.Cascade) > 0 {
		f.Before = nil
		f.NamedBy = nil
		f.Cascade = slices.Insert(f.Cascade[p.LeadAt:], 0, Link{Object: f.Object, Change: detect.VariantDeleting, Path: f.path()})
		f.Cascade[1].Relation = link.Owned
		f.Cascade[1].Via = f.Object.Name
	}
	if len(f.Cascade) == 1 {
		f.Cascade = nil
	}
	if t.wasOnlySymptom(&f) {
		f.Severity = evidence.Note
	}
	return f
}

// findingOf returns a finding about one observation of a problem, without its links.
func (t *Tracker) findingOf(p *link.Problem, n *link.Node) Finding {
	o := n.Seen
	f := Finding{
		Kind: o.Kind, Variant: o.Variant, Severity: evidence.Note, Exemption: o.Exemption,
		Object: o.Subject, ObjectCount: 1, Paths: o.Paths, Writers: o.Writers, Unwatched: o.Unwatched,
		Count: o.Count, Restarts: o.Restarts, Rate: o.Rate, First: o.First, Last: o.Last, Ended: o.Ended, Example: o.Example,
		Finished: o.Cause == detect.CauseFinished, Unexpired: o.Cause == detect.CauseUnexpired,
	}
	if o.Level == detect.Warning {
		f.Severity = evidence.Warning
	}
	switch {
	case o.Kind == KindRollout:
		f.Harmed = o.Subject
		f.PodsStay = !t.replacesReadyPod(p, o.Subject)
		f.startAtInput(p, n)
	case o.Variant == detect.VariantEvicted:
		f.Harmed = o.Subject
		f.Object = t.TopOwner(o.Object)
		f.Reason = o.Cause
	case o.Kind == KindPile, o.Variant == detect.VariantReplaced, o.Variant == detect.VariantDeleting:
		f.Harmed = o.Subject
		f.Object = cmp.Or(o.Owner, o.Subject)
		t.correctOwner(&f, t.Find(o.Object))
	}
	if record := t.Find(f.Object); record != nil {
		f.Object = record.Ref
		f.ObjectID = record.ID
	} else if member := t.Find(o.Object); member != nil && f.Harmed.Kind == "" {
		f.ObjectID = member.ID
	}
	f.Objects = []Ref{f.Object}
	if slices.Contains(f.Writers, controllerManager) {
		f.Controller = cmp.Or(evictingControllers[f.Reason], controllerOf(o.Object, t.ownerOf(o.Object), f.path()))
	}
	t.addSuspects(&f, o)
	t.addMethods(&f)
	t.findRivals(&f)
	return f
}

// correctOwner makes a finding about an owner name the object that a member's invalid reference means. The member
// can be nil.
func (t *Tracker) correctOwner(f *Finding, member *history.Record) {
	if member == nil || member.Owner != f.Object {
		return
	}
	if owner, doubt := t.CheckOwner(member); doubt != "" && doubt != history.OwnerUnseen {
		f.Object = owner
		f.Owner = owner
		f.OwnerDoubt = doubt
	}
}

func (t *Tracker) ownerOf(object Ref) Ref {
	if o := t.Find(object); o != nil {
		return o.Owner
	}
	return Ref{}
}

// startAtInput makes a finding about rollouts start at the first object that the workload depends on in the chain.
func (f *Finding) startAtInput(p *link.Problem, n *link.Node) {
	at := slices.IndexFunc(p.Chain, func(s link.Step) bool { return s.Is(KindRollout) && slices.Contains(s.Records, firstOf(n.Records)) })
	first := at
	for first > 0 && slices.Contains([]string{link.Uses, link.Owned}, p.Chain[first].Relation) {
		first--
	}
	if first == at {
		return
	}
	input := p.Chain[first]
	path, pattern := input.Writes.Lead()
	f.Object = input.Object
	f.Variant = pattern.String()
	f.Paths = []string{path}
	f.Writers = input.Writers
	f.Example = input.Writes.Example(path)
	f.Unwatched = nil
}

func firstOf(records []*history.Record) *history.Record {
	if len(records) == 0 {
		return nil
	}
	return records[0]
}

// replacesReadyPod reports whether a problem deleted a Pod of a workload that can have been serving.
func (t *Tracker) replacesReadyPod(p *link.Problem, workload Ref) bool {
	replaced := func(c *Change) bool { return c.Op == history.Deleted && !c.Life.NeverReady }
	for _, s := range p.Chain {
		for _, o := range s.Records {
			if o.Ref.IsPod() && slices.Contains(t.Owners(o.Ref), workload) && slices.ContainsFunc(o.Changes.Between(p.Period()), replaced) {
				return true
			}
		}
	}
	return false
}

// addCause adds what comes before a finding's object, and the other objects that can ask for its changes.
func (t *Tracker) addCause(f *Finding, p *link.Problem) {
	startsElsewhere := p.LeadAt > 0 && f.Cascade[0].Object != f.Object
	if startsElsewhere {
		first := p.Chain[0]
		first.Timing = p.Chain[1].Timing
		f.Before = mention(p, &first)
	} else {
		f.Before = mention(p, p.Earlier)
	}
	f.Driver = mention(p, p.Driver)
	f.Deleter = p.Deleter
	if isShared(p) {
		f.NamedIn = p.SharedIn
		for _, o := range p.Sharers {
			f.NamedBy = append(f.NamedBy, o.Ref.String())
		}
	}
	namesOwner := f.Harmed.Kind != "" && f.Kind != KindRollout
	if o := t.ByID(f.ObjectID); o != nil && !namesOwner && !history.IsStatus(f.path()) {
		canBeProgram := f.Kind == KindRecreate && slices.Equal(f.Writers, []string{""})
		if canBeProgram || slices.ContainsFunc(f.Writers, history.IsProgram) {
			f.Owner, f.OwnerDoubt = t.CheckOwner(o)
		}
	}
}

// isShared reports whether the objects that share the first cause take part in a problem.
func isShared(p *link.Problem) bool {
	if len(p.Chain) < 2 { // the finding has no cascade
		return false
	}
	inChain := p.Chain[1].Relation == link.Names
	return inChain || slices.ContainsFunc(p.Symptoms, func(n *link.Node) bool {
		return n.Seen.Level == detect.Warning && slices.Contains(p.Sharers, firstOf(n.Records))
	})
}

// mention returns a step, which can be nil, as a link that is not drawn.
func mention(p *link.Problem, s *link.Step) *Link {
	if s == nil {
		return nil
	}
	l := linkOf(p, *s)
	l.Times = nil
	return &l
}

func (t *Tracker) symptomOf(p *link.Problem, n *link.Node) Finding {
	s := t.findingOf(p, n)
	s.Demoted = s.Severity == evidence.Warning
	s.Severity = evidence.Note
	return s
}

// isShown reports whether a symptom says nothing beyond the finding: it is a loop in the finding's own field, or a
// steady series in its chain.
func isShown(f *Finding, p *link.Problem, n *link.Node) bool {
	if n.Is(KindLoop) && n.Object == f.Object && slices.Contains(f.Paths, n.Path) {
		return true
	}
	inChain := slices.ContainsFunc(p.Chain, func(s link.Step) bool { return slices.Contains(s.Records, firstOf(n.Records)) })
	return inChain && n.Seen.IsSteady() && !n.Is(KindPile)
}

// addSuspects notes that a client without a name takes part in a finding, and which programs it can be.
func (t *Tracker) addSuspects(f *Finding, seen *detect.Observation) {
	// To replace an object with its desired state removes the fields of others, and renews no entry of managedFields.
	if o := t.Find(f.Object); o != nil && o.IsRemovedByUnknown(f.path()) {
		if f.Kind == KindLoop && f.Writers[0] == "" { // a loop of removals also has someone who sets the field
			f.Writers = o.Changes.Of(f.path()).Writers()
		}
		f.Removed = true
		f.Suspects = o.State.Managers(f.Writers...)
	}
	if o := t.Find(f.Object); o != nil && f.Variant == detect.VariantReverted && f.Writers[1] == "" {
		f.Suspects = o.State.Managers()
	}
	// Kubernetes only replaces what someone else deletes, often the operator of the workload.
	if f.Kind != KindRecreate || f.Variant == detect.VariantEvicted || !f.isByKubernetes() {
		return
	}
	for _, ref := range t.Owners(seen.Object) {
		if o := t.Find(ref); o != nil && o.Deleted > 1 { // the garbage collector deletes its dependents
			f.Suspects = nil
			return
		} else if o != nil {
			f.Suspects = o.State.Managers("helm") // like kubectl, it only installs a manifest
		}
	}
}
