package replay

import (
	"cmp"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// Opening returns the controller of the first warning, or else the busiest. It returns 0 if there is none.
func Opening(a *analysis.Analysis, findings []analysis.Finding) analysis.ControllerID {
	for i := range findings {
		if c := controllerOfFinding(a, &findings[i]); c != 0 && findings[i].Severity == analysis.Warning {
			return c
		}
	}
	reconciles := make([]int, len(a.Controllers)) // of all instances
	for i := range a.Controllers {
		reconciles[a.Controllers[i].First] += len(a.Controllers[i].Reconciles)
	}
	busiest := 0
	for i := 1; i < len(a.Controllers); i++ {
		if !a.Controllers[i].Hidden && (busiest == 0 || reconciles[i] > reconciles[busiest]) {
			busiest = i
		}
	}
	return analysis.ControllerID(busiest)
}

// controllerOfFinding returns a finding's controller, or one that its handler or informer feeds, or 0.
func controllerOfFinding(a *analysis.Analysis, f *analysis.Finding) analysis.ControllerID {
	c := cmp.Or(f.Controller, a.Keys[f.Key].Controller, a.ControllerOfReconcile(f.Reconcile))
	if c == 0 {
		c = a.ControllerOf(cmp.Or(a.Edge(f.Listener, 0).To, a.EdgeFrom(a.Subject(*f), 0).To))
	}
	if a.Controllers[c].Hidden {
		return 0
	}
	return c
}
