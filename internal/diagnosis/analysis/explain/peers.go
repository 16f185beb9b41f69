package explain

import (
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
)

// peer names who made another process's write, with a message that has a form for a controller.
func (x *Explainer) peer(w analysis.PeerWrite, message string) string {
	there, k := Explainer{a: w.Process, catalog: x.catalog}, w.Process.KeyOfWrite(w.Write)
	if k != 0 {
		message += ".controller"
	}
	return x.say(message, "process", Safe(w.Process.Label()), "controller", there.controller(k))
}

// peerStep describes another process's write, at a time on this process's clock.
func (x stepWriter) peerStep(w analysis.PeerWrite) evidence.Step {
	there := stepWriter{&Explainer{a: w.Process, catalog: x.catalog}}
	s, shift := there.writeStep(w.Write), w.Process.Offset-x.a.Offset
	s.Actor = evidence.Actor{Role: evidence.Client, Name: x.peer(w, "who.peer")}
	s.At, s.Until = max(0, s.At+shift), max(0, s.Until+shift)
	return s
}
