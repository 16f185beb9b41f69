package graphtab

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagram/replay"
)

// HasQueue reports whether a controller has a workqueue to play.
func HasQueue(a *analysis.Analysis, id analysis.ControllerID) bool {
	if id <= 0 || int(id) >= len(a.Controllers) {
		return false
	}
	return !a.Controllers[id].Hidden && !a.Controllers[id].Direct
}

// IsOnlyDirect reports whether a process has reconciles, and tests called all of them without a queue.
func IsOnlyDirect(a *analysis.Analysis) bool {
	usesQueue := func(c analysis.Controller) bool { return !c.Direct && len(c.Reconciles) > 0 }
	return len(a.Reconciles) > 1 && !slices.ContainsFunc(a.Controllers, usesQueue)
}

// controllers returns those with a queue. Their order must not change under an open menu, so it ignores their activity.
func (m *Model) controllers() (list []analysis.ControllerID) {
	for i := range m.rec.Analysis.Controllers {
		if id := analysis.ControllerID(i); HasQueue(m.rec.Analysis, id) {
			list = append(list, id)
		}
	}
	return list
}

// Choose shows a controller, if it has a queue.
func (m *Model) Choose(id analysis.ControllerID) {
	if HasQueue(m.rec.Analysis, id) {
		m.chosen = m.rec.Analysis.Controllers[id].Name
		m.switchTo(id)
	}
}

// ChooseNamed shows a controller, and reports whether it exists. Otherwise the tab shows it as soon as it starts.
func (m *Model) ChooseNamed(name string) bool {
	m.chosen = name
	id := m.named(name)
	m.Choose(id)
	return id != 0
}

// Chosen returns the name of the controller that the user or a link chose, or "".
func (m *Model) Chosen() string { return m.chosen }

func (m *Model) named(name string) analysis.ControllerID {
	for _, id := range m.controllers() {
		if m.rec.Analysis.Controllers[id].Name == name {
			return id
		}
	}
	return 0
}

// switchTo shows another controller at the same speed, and at the same time if it ran then.
func (m *Model) switchTo(id analysis.ControllerID) {
	old := m.player
	if id == old.Controller() {
		return
	}
	m.setPlayer(id)
	m.player.SetSpeed(old.Speed())
	start := m.player.Seq()
	if old.IsFollowing() {
		m.player.Follow()
	} else {
		m.player.Seek(old.Now())
	}
	isOtherInstance := m.player.Controller() != id
	if isOtherInstance && m.chosen == m.rec.Analysis.Controllers[id].Name {
		m.player.SeekEvent(start)
	}
	if old.IsPlaying() {
		m.player.Play()
	}
}

// reconsiderController corrects a choice that was made before the program's controllers had started.
func (m *Model) reconsiderController() {
	all, shown := m.rec.Analysis.Controllers, m.player.Controller()
	if id := m.named(m.chosen); id != 0 {
		if all[id].First != all[shown].First { // the player itself follows a controller's instances
			m.switchTo(id)
		}
		return
	}
	best := replay.Opening(m.rec.Analysis, m.rec.Findings.All)
	// The margin grows as the user watches a controller work, so that a similar one does not replace it.
	seen := len(all[shown].Reconciles)
	margin := max(2, min(seen, 10))
	isFarBusier := len(all[best].Reconciles) > margin*seen
	isBetter := isFarBusier && all[best].First != all[shown].First
	if !HasQueue(m.rec.Analysis, shown) || isBetter && !m.isTouched {
		m.switchTo(best)
	}
}
