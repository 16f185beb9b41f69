package synthetic

import (
	"bufio"
	"fmt"
	"io"
	"math/rand/v2"
	"strconv"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

const (
	queues       = 30
	keysPerQueue = 70
	// HotKey is the key of the controller "widget" that loops on status.lastSync in Workload.
	HotKey = "shop/checkout-frontend"
)

// Workload returns a deterministic recording of at least that many events from 30 queues and up to about
// 2,000 keys. One controller has a hot loop. The others are healthy: they update a status, replace a Pod,
// retry or requeue.
func Workload(events int) *trace.Recorder {
	p, random := New(), rand.New(rand.NewPCG(1, 2))
	widgets, pods, hot := p.Informer("Widget", ""), p.Informer("Pod", ""), p.Controller("widget")
	hot.Watch("For", widgets)
	var informers []*Informer
	var controllers []*Controller
	for i := 1; i < queues; i++ {
		inf, c := p.Informer(fmt.Sprintf("Kind%02d", i), ""), p.Controller(fmt.Sprintf("kind%02d", i))
		c.Watch("For", inf)
		informers, controllers = append(informers, inf), append(controllers, c)
	}
	controllers[0].Watch("Owns", pods)
	change := func(path, manager string) trace.Change {
		c := Field(path)
		c.Manager, c.OldHash, c.NewHash = manager, strconv.FormatInt(p.rv+1<<31, 36), strconv.FormatInt(p.rv+1<<30, 36)
		return c
	}
	widgets.Deliver(widgets.Put(HotKey))
	for round := 0; p.Rec.Len() < uint64(events); round++ {
		r := hot.Start(HotKey)
		widgets.Deliver(r.Update(widgets, HotKey, change("status.lastSync", "manager")))
		r.Succeed()

		i := round % len(controllers)
		inf, c, key := informers[i], controllers[i], fmt.Sprintf("team-%d/app-%d", i, random.IntN(keysPerQueue))
		inf.Deliver(inf.Put(key, change("spec.replicas", "kubectl")))
		switch random.IntN(20) {
		case 0:
			c.Start(key).Fail("connection refused")
			c.Fire(key)
		case 1:
			c.Start(key).RequeueAfter(20 * time.Millisecond)
			c.Fire(key)
		}
		if r = c.Start(key); i == 0 {
			r.List(pods)
			pod := r.Create(pods, key+"-")
			pods.Deliver(pod)
			pods.Deliver(pods.Remove(pod.Key))
		}
		v := r.Update(inf, key, change("status.observedGeneration", "manager"))
		r.Succeed()
		inf.Deliver(v)
		r = c.Start(key)
		r.Get(inf, key)
		r.Succeed()
	}
	return p.Rec
}

// Write writes Workload as a trace file.
func Write(w io.Writer, events int) error {
	b := bufio.NewWriterSize(w, 1<<16)
	if err := trace.NewWriter(b, Workload(events), trace.Source{}).Flush(); err != nil {
		return err
	}
	return b.Flush()
}
