package analysis

import (
	"math"
	"sort"
)

// Delay divides the time from a key being ready to the end of its reconcile. Its parts are in ns.
type Delay struct {
	Queue   int64 // waiting for a worker while all were busy
	Limiter int64 // waiting for the client's rate limiter
	Work    int64 // the rest of the reconcile; see WorkTime
}

// Delays divides the time of each reconcile.
type Delays struct {
	Waits      []LimiterWait // recorded, or else inferred
	Confidence Confidence    // of Waits

	a       *Analysis
	limiter map[ReconcileID]int64
}

// Delays returns the delays of the reconciles read so far.
func (a *Analysis) Delays() *Delays {
	d := &Delays{Waits: a.LimiterWaits, Confidence: Exact, a: a, limiter: map[ReconcileID]int64{}}
	if a.Recorded() && !a.HasSupplement() {
		d.Waits, d.Confidence = a.inferWaits(), Probable
	}
	for _, wait := range d.Waits {
		d.limiter[wait.Reconcile] += wait.Duration
	}
	return d
}

// Of returns the delay of one reconcile.
func (d *Delays) Of(id ReconcileID) Delay {
	running := d.a.WorkTime(id)
	limiter := min(d.limiter[id], running) // parallel requests wait at the same time
	return Delay{Queue: d.a.Reconciles[id].Blocked, Limiter: limiter, Work: running - limiter}
}

const (
	minRegularWrites  = 20
	maxTokensPerWrite = 8 // with the uncached reads that an older recording lacks
)

// commonQPS are the defaults of client-go, controller-runtime and the Kubernetes components, lowest first.
var commonQPS = [...]float64{5, 10, 20, 30, 50}

// inferWaits finds the limiter in a recording that lacks its waits. A drained token bucket releases
// requests at exact multiples of its period, which a slow server does not.
func (a *Analysis) inferWaits() (waits []LimiterWait) {
	byResource := make([][]WriteID, len(a.Rec.Components()))
	for id := range a.Writes {
		if w := &a.Writes[id]; w.Reconcile != 0 && w.Answered != 0 && a.At(w.Answered)-a.At(w.Sent) > second/100 {
			byResource[w.Resource] = append(byResource[w.Resource], WriteID(id))
		}
	}
	for _, writes := range byResource {
		sort.Slice(writes, func(i, j int) bool { return a.Writes[writes[i]].Answered < a.Writes[writes[j]].Answered })
		for _, qps := range commonQPS {
			if found := a.waitsAt(writes, qps); found != nil {
				waits = append(waits, found...)
				break
			}
		}
	}
	return waits
}

// waitsAt returns the slow writes as waits if their responses keep the beat of a limiter, and otherwise nil.
func (a *Analysis) waitsAt(writes []WriteID, qps float64) (waits []LimiterWait) {
	period := float64(second) / qps
	var gaps, regular, drift float64 // drift is in periods
	var previous Seq
	for _, id := range writes {
		w := &a.Writes[id]
		duration := a.At(w.Answered) - a.At(w.Sent)
		if float64(duration) < period/2 {
			continue
		}
		periods := float64(a.At(w.Answered)-a.At(previous)) / period
		offset := periods - math.Round(periods)
		if previous != 0 && periods < maxTokensPerWrite {
			gaps++
			drift += offset
			if periods > 0.5 && math.Abs(offset) < 0.1 {
				regular++
				// The reads since the previous write waited too.
				duration = max(duration, a.At(w.Answered)-a.At(max(previous, a.Reconciles[w.Reconcile].Start)))
			}
		}
		previous = w.Answered
		waits = append(waits, LimiterWait{Seq: w.Answered, Reconcile: w.Reconcile, Write: id, Duration: duration, QPS: qps})
	}
	if regular < minRegularWrites || regular < 0.8*gaps || math.Abs(drift) > 0.005*gaps {
		return nil
	}
	return waits
}
