package replay

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
)

// Renamed returns a paused player like p for a copy of its recording that has the same events and other names. rename
// returns the copy's text for an original; see trace.Recorder.Rewrite. The copy has no findings, because their texts
// hold the original names.
func (p *Player) Renamed(copied *trace.Recorder, rename func(role, text string) string) *Player {
	src := Source{Analysis: analysis.Of(copied), System: state.NewSystem(copied), IsCutOff: p.src.IsCutOff, Label: p.src.Label}
	if p.src.Owner != nil {
		src.Owner = renamedOwners(p.src, rename)
	}
	if p.src.IsFromLive() {
		addRenamedLive(&src, p.src, rename)
	}
	queue := p.src.Analysis.Controllers[p.Controller()].Component
	id := 0
	if p.Controller() != 0 {
		id = 1 + slices.IndexFunc(src.Analysis.Controllers[1:], func(c analysis.Controller) bool { return c.Component == queue })
	}
	other := New(src, analysis.ControllerID(id))
	other.SetSpeed(p.speed)
	other.Open(p.opened)
	other.Focus(p.focus)
	return other
}

// renamedOwners takes the owners from the original. An older trace has them only in texts that the copy lacks.
func renamedOwners(src Source, rename func(role, text string) string) func(key string) string {
	rec, owners := src.Analysis.Rec, map[string]string{}
	for e := range rec.Range(1, rec.Len()) {
		if e.Op != trace.StorePut {
			continue
		}
		key := rec.Text(e.Key)
		if prefix, isGuess := strings.CutSuffix(src.Owner(key), "*"); isGuess {
			owners[rename("key", key)] = rename("owner", prefix) + "*"
		} else if prefix != "" {
			owners[rename("key", key)] = rename("owner", prefix)
		}
	}
	return func(key string) string { return owners[key] }
}
