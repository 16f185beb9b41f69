package live

import (
	"fmt"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/ui/effect"
)

// BenchmarkFrameOfKinds measures a frame of 5,000 Pods with its events, without the browser's painting.
// The target for "three" is 1.5 times "one".
func BenchmarkFrameOfKinds(b *testing.B) {
	const frame, framesPerTick = 20 * time.Millisecond, 8
	for _, c := range [][2]string{{"one", "pods"}, {"three", deploymentChain}} {
		b.Run(c[0], func(b *testing.B) {
			s := largeShop(b, c[1])
			s.items = nil // the scripted server must not search them for each event
			for i := 0; b.Loop(); i++ {
				s.at = s.at.Add(frame)
				for j := 2 * i; j < 2*i+2; j++ { // 100 Pods a second
					name, have, state := fmt.Sprint("service-", j/10*7919%250), 20, ready
					if j%10 == 0 {
						have, state = 19, pending
					}
					s.tell("MODIFIED", pod(name+"-66d47686b4-b0007", state))
					if j%5 == 0 {
						s.tell("MODIFIED", replicaSet(name+"-66d47686b4", replicated(have, 20, "1")))
						s.tell("MODIFIED", deployment(name, replicated(have, 20, "1")))
					}
					s.items = nil
				}
				if i%framesPerTick == 0 {
					s.send(effect.Rang{Name: TickTimer})
				}
				s.send(Animate{})
				s.Frame(usualW, usualH)
			}
		})
	}
}
