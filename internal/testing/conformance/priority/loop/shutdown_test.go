package loop

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/core/controlloop/script"
)

// The lessons left-behind and shutdown say what a termination signal does to a running reconcile.
func TestShutdownCancelsReconcileAndWaitsForIt(t *testing.T) {
	p := must(script.Parse("controller pod {\nFor Pod\nReconcile {\nreturn\n}\n}\n"))
	synctest.Test(t, func(t *testing.T) {
		m := newManager(p, p.Variants[0], "priority", &server{}, nil)
		m.server.Create(&apiserver.Object{Kind: "Pod", Name: "a"})
		m.start(false)
		defer m.stop()
		f, c := m.informers["Pod"], m.controllers[0]
		f.receiveList()
		f.processUntil(f.HasSynced)
		time.Sleep(time.Second) // the source polls until the cache has synced
		synctest.Wait()
		c.watches[0].take("a").sendTo(c.watches[0].handler)
		time.Sleep(time.Second)
		c.queue.idle.pass <- struct{}{}
		synctest.Wait()
		running := c.started
		check(running.ctx.Err())

		m.terminate()
		time.Sleep(10 * time.Second)
		pod := newObject("Pod")
		pod.SetName("b")
		if err := m.GetClient().Create(running.ctx, pod); !errors.Is(err, context.Canceled) {
			t.Errorf("a write after the signal returns %v, want context.Canceled", err)
		}
		if len(m.exited) > 0 {
			t.Error("the manager has exited during a reconcile")
		}
		running.gate.pass <- struct{}{}
		synctest.Wait()
		if len(m.exited) == 0 {
			t.Error("the manager has not exited after the last reconcile")
		}
	})
}
