package changes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
)

// startsOf returns when each round of a finding starts. The round of a replacement starts with the request to delete.
func (g *graph) startsOf(f *Finding) []time.Time {
	var writes run
	members, creations := []*object{cmp.Or(g.objects[f.Object], &object{})}, f.Kind == KindRecreate || f.Kind == KindPile
	if o := g.objects[f.at()]; o != nil && strings.HasSuffix(cmp.Or(f.Harmed, f.Object).Name, "*") {
		members = g.kin[o.kin()]
	}
	for _, o := range members {
		writes = append(writes, o.writesOf(cmp.Or(f.path(), "metadata.deletionTimestamp"), time.Time{}, f.Last)...)
		writes = append(writes, o.between(time.Time{}, f.Last, func(c *Change) bool { return creations && (c.Op == Created || c.Op == Deleted) })...)
	}
	return rounds(writes.times())
}

// What a finding does in a round, in the order in which it probably causes the rest.
const (
	roleActs    = iota
	roleKeeps   // a pile can be the history of other work
	roleReports // a status or a timestamp, unless it is a loop that triggers itself
)

func (f *Finding) role() int {
	note, alternates := f.Severity == evidence.Note, f.Variant == variantFlap || f.Variant == patternNames[cycle] || f.Kind == KindFight
	switch {
	case f.Kind == KindPile:
		return roleKeeps
	case isStatus(f.path()) && (note || alternates), f.Kind == KindLoop && f.Variant == patternNames[timestamp] && note:
		return roleReports
	}
	return roleActs
}

// isStatusDuring reports whether a finding is a status that changes during another one, at a similar pace. A status
// can change several times in a round.
func (f *Finding) isStatusDuring(work *Finding) bool {
	status := f.Kind == KindLoop && isStatus(f.path()) && f.role() == roleReports && work.role() != roleReports
	return status && overlap(work, f) && f.Rate <= 2*maxAmplification*work.Rate
}

// reportsOn reports whether a finding is a status of the owner or the Driver of another one.
func (f *Finding) reportsOn(work *Finding) bool {
	ofOwner := f.Object == work.Owner && slices.Equal(f.Writers, work.Writers) || f.Object == work.Object && work.Harmed.Kind != "" && work.Kind != KindRollout
	drives := work.Driver != nil && f.Object == work.Driver.Object && slices.Contains(f.Writers, work.Driver.Writer)
	return (ofOwner || drives) && f.isStatusDuring(work)
}

// mayReportOn also accepts an owner's status from another writer, because one program can use two manager names.
func (f *Finding) mayReportOn(work *Finding) bool {
	return f.reportsOn(work) || f.Object == work.Owner && f.isStatusDuring(work)
}

// inRounds returns a link with counts if two findings have one period, and three in four rounds of the second start
// in the half period after a round of the first. The other half is the quiet part of the cycle.
func inRounds(first, second *Finding) (l Link) {
	if len(first.starts) < minRepeats || len(second.starts) < minRepeats || first.Ended != second.Ended {
		return l
	}
	period := pace(first.starts)
	n, _ := follow(second.starts, first.starts, period/2, maxSkew)
	if period >= 2*minLag && (period-pace(second.starts)).Abs() <= period/5 && n >= minRepeats && 4*n >= 3*len(second.starts) {
		followed, within := follow(first.starts, second.starts, maxSkew, period/2)
		l = Link{Followed: followed, Of: len(first.starts), Within: within.Seconds()}
	}
	return l
}

// joinRounds orders the findings that repeat in the same rounds. The one that starts a round leads. A later one is its
// symptom if their objects are related, and otherwise says what it comes after.
func (t *Tracker) joinRounds(all []Finding) []Finding {
	sought := all[:min(len(all), maxSought)]
	for i := range sought {
		for j := i + 1; j < len(sought); j++ {
			a, b := &sought[i], &sought[j]
			after, before := inRounds(a, b).Of > 0, inRounds(b, a).Of > 0
			starts := b.role() < a.role() && (after || before || a.mayReportOn(b)) || b.role() == a.role() && before && !after
			// A fight has its own cause, and so has a finding that leads with one.
			if starts && a.Severity == b.Severity && (a.Kind != KindFight || a.role() == roleReports) && !a.isCaused() && !b.isCaused() && a.NamedBy == nil {
				copy(sought[i:], append([]Finding{*b}, sought[i:j]...))
			}
		}
	}
	for j := range sought {
		for i := range sought {
			t.joinRound(&sought[i], &sought[j], i < j)
		}
	}
	return slices.DeleteFunc(all, func(f Finding) bool { return f.Kind == "" })
}

// joinRound links a finding to its lead, which can be a note that is listed after the warning about a status.
func (t *Tracker) joinRound(lead, f *Finding, listedFirst bool) {
	l, cause, effect := inRounds(lead, f), t.objects[lead.at()], t.objects[f.at()]
	ownWork := f.role() > lead.role() && (slices.Equal(f.Writers, lead.Writers) || !slices.ContainsFunc(f.Writers, isProgram))
	switch {
	case cause == nil || effect == nil || f.isCaused() || f.role() < lead.role() || !listedFirst && f.role() == lead.role():
	case listedFirst && (l.Of > 0 && ownWork && t.relate(effect, cause).Relation != "" || f.reportsOn(lead)) && (f.Severity == evidence.Note || lead.Severity == evidence.Warning):
		if lead.Before != nil && !lead.isCaused() && lead.Before.Object.kind() == effect.ref.kind() {
			lead.Before = nil
		}
		lead.adopt(f)
	case l.Of > 0 && f.Before == nil && effect.ref.Namespace == cause.ref.Namespace:
		l.Object, l.Writer, l.Controller, l.Path, l.Change = lead.Object, lead.Writers[0], lead.Controller, lead.path(), patternNames[progress]
		if l.Path == "" || lead.Variant == variantDeleting {
			l.Object, l.Path, l.Change = cmp.Or(lead.Harmed, lead.Object), "", "added"
		}
		f.Before = &l
	}
}

// addDriver finds a custom resource that a finding's writer updates in the same rounds, and whose name the object
// shares or holds. A program reports its work in the object that asks for it.
func (g *graph) addDriver(f *Finding) {
	o := g.objects[f.at()]
	if o == nil || len(f.starts) < minRepeats || f.role() == roleReports || f.NamedBy != nil {
		return
	}
	for _, s := range g.series {
		custom := s.path != "" && strings.Contains(s.ref.Group, ".") && !strings.HasSuffix(s.ref.Group, ".k8s.io") && s.ref.Kind != o.ref.Kind
		known := s.ref == f.Object || s.owner == o.ref || s.ref == o.owner && isStatus(s.path) || f.isCaused() && s.ref == f.Before.Object
		if !custom || known || !slices.Contains(f.Writers, s.writes.writers()[0]) || s.ref.Key() != o.ref.Key() && (s.ref.Name == o.ref.Name || mention(o.state.meta, s.ref.Name, "", 0) == "") {
			continue
		}
		own := s.between(time.Time{}, g.clock.now, func(c *Change) bool { return isProgram(c.Writer) && slices.Contains(f.Writers, c.Writer) })
		if n, _ := follow(f.starts, own.times(), minLag, minLag); 4*n >= 3*len(f.starts) && len(rounds(own.times())) <= 2*len(f.starts)+1 && f.Driver == nil {
			f.Driver = &Link{Object: s.ref, ObjectID: s.id, Writer: own.writers()[0], Path: s.path, Change: patternNames[progress], Count: len(own)}
		}
	}
}
