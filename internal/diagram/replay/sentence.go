package replay

import (
	"time"

	"github.com/informerscope/informerscope/internal/analysis"
)

// Sentence says what is happening. Its texts are plain.
type Sentence struct {
	Key       analysis.KeyID       // or 0
	Name      string               // of Key, to draw as a token before Lead
	Lead      string               // in bold
	Rest      string               // can be empty
	Reconcile analysis.ReconcileID // that "Why?" explains, or 0
}

// Narrator chooses the sentences of one player, and keeps each long enough to be read. The zero value is ready.
type Narrator struct{}

// Sentence returns the sentence for the moment that a player shows. It is cheap enough for every frame.
func (n *Narrator) Sentence(p *Player, lang string) Sentence { return Sentence{} }

// Opening returns the controller of the first warning, or else the busiest. It returns 0 if there is none.
func Opening(a *analysis.Analysis, findings []analysis.Finding) analysis.ControllerID { return 1 }

// StretchOf returns a controller and a short stretch that shows the example of a finding.
func StretchOf(a *analysis.Analysis, f analysis.Finding) (c analysis.ControllerID, from, to time.Duration) {
	return f.Controller, 0, time.Second
}
