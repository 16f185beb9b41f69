package history

import "github.com/informerscope/informerscope/internal/diagram/running"

// View is the part of a chain that the headline and the list of changes are about. The zero value is every row,
// without the objects of other kinds of workloads, such as a StatefulSet's Pods among Deployments.
type View struct {
	Row         string // the key of the selected workload, running.Unowned, or ""
	WithForeign bool   // without a Row, it also has the objects of other kinds of workloads
}

// has reports whether the view has an object. top is the key of its top owner, or "".
func (v View) has(top string, isForeign bool) bool {
	switch v.Row {
	case "":
		return v.WithForeign || !isForeign
	case running.Unowned:
		return top == ""
	}
	return top == v.Row
}

func (v View) hasChange(c *Change) bool {
	if c.Informer.Index == 0 {
		return v.has(c.Key, false)
	}
	isPlaced := v.Row == "" || c.Handled != 0 // only the handler finds the row
	return isPlaced && v.has(c.Top, c.isForeign)
}

// isForeign reports whether the owners of an object lead to a kind that the chain does not have, or to a workload
// that has no row, such as a Job without a CronJob.
func (n *Informer) isForeign(f *running.Facts) bool {
	if n.Index == 0 {
		return false
	}
	if f = n.log.highestOwned(f); f == nil || f.Parent != "" {
		return false
	}
	return f.Group != "" || f.Counts != ""
}
