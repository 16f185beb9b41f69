package changes

import "github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"

// maxReported limits the reported problems that are shown without Words.All.
const maxReported = 5

// Reported lists the problems in the latest status of the objects that changed, as far as no finding quotes them. A
// Pod that cannot pull its image is in no loop, but a report must not pass over it.
type Reported struct {
	Count    int      `json:"count"`    // an owner's objects with one reason count once
	Examples []Reason `json:"examples"` // those of the busiest objects
}

// reportedBy returns what some objects, of which the busiest come first, report beyond the findings.
func (t *Tracker) reportedBy(objects []*history.Record, findings []Finding) (all Reported) {
	type problem struct {
		owner Ref
		gist  string
	}
	problemOf := func(r Reason) problem { return problem{t.TopOwner(r.Object), gist(r)} }
	known := map[problem]bool{}
	for i := range findings {
		for _, r := range findings[i].Reasons {
			known[problemOf(r)] = true
		}
	}
	for _, o := range objects {
		isOpen := o.Reports && !o.IsDeleted() && !t.isSettled(o)
		if !isOpen || known[problemOf(o.Reason)] {
			continue
		}
		known[problemOf(o.Reason)] = true
		all.Count++
		if len(all.Examples) < maxFindings {
			all.Examples = append(all.Examples, o.Reason)
		}
	}
	return all
}

// Reported returns one line for each of the first problems.
func (w Words) Reported(r Reported) (lines []string) {
	examples := r.Examples
	if !w.All {
		examples = examples[:min(len(examples), maxReported)]
	}
	for _, reason := range examples {
		lines = append(lines, w.reason(reason))
	}
	if more := r.Count - len(examples); more > 0 {
		lines = append(lines, w.Count("aside.more", more))
	}
	return lines
}
