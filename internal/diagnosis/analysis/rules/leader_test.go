package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

const lock = "shop/lock"

// leaseRequests returns a function that records a Get or an Update of a Lease.
func leaseRequests(o *operator, resource string) func(op trace.Op, name string, code int64, message string) (sent uint64) {
	leases := o.Rec.AddPartTo(o.Rec.AddComponent(trace.Component{Kind: trace.ResourceComponent, Resource: resource}), "leases", "server").Part()
	return func(op trace.Op, name string, code int64, message string) uint64 {
		sent, err := o.Emit(trace.Event{Op: op, Part: leases, Key: o.Rec.Intern(name), Before: trace.VerbUpdate}, 0, 0), o.Rec.Intern(message)
		o.Emit(choose(op == trace.ReadSend, trace.Event{Op: trace.ReadDone, Part: leases, A: code, Val: err}, trace.Event{Op: trace.WriteDone, Part: leases, A: code, B: int64(err)}), sent, 0)
		return sent
	}
}

func TestWritesAfterTheLeaseIsLost(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		if is("the controller needs no Lease") {
			o.Start(web).Succeed()
			o.edit()
		}
		o.state(trace.LeaderState, trace.StateStarted, lock, "")
		o.state(trace.LeaderState, trace.StateReady, lock, "")
		for _, state := range choose(is("it holds another Lease"), []uint8{trace.StateStarted, trace.StateReady}, nil) {
			o.Emit(trace.Event{Op: trace.LeaderState, After: state, A: 2, Key: o.Rec.Intern("shop/shard-2")}, 0, 0)
		}
		write(o.Controller, o.objects, web, lastSync)
		o.state(trace.LeaderState, trace.StateFailed, lock, "")
		o.Sleep(choose(is("while it stops"), time.Millisecond, 2*time.Second))
		if is("it regains the Lease") {
			o.state(trace.LeaderState, trace.StateReady, lock, "")
		}
		if is("and loses it again") {
			o.state(trace.LeaderState, trace.StateFailed, lock, "")
			o.Sleep(2 * time.Second)
		}
		switch r := o.Start(web); {
		case is("outside a reconcile"):
			o.objects.Write(trace.VerbUpdate, 1, o.objects.Put(web))
		case is("they change nothing"):
			r.Update(o.objects, web)
		default:
			r.Update(o.objects, web, lastSync)
		}
		if is("it regains the Lease afterwards") {
			o.state(trace.LeaderState, trace.StateReady, lock, "")
		}
	}, map[string]string{
		"":                                "warning manager-failure/deposed; warning manager-failure/lease ~ Update Widget shop/web status ~ ^ The write without the Lease",
		"it regains the Lease afterwards": "warning manager-failure/deposed; warning manager-failure/lease",
		"it regains the Lease + and loses it again": "warning manager-failure/lease; warning manager-failure/deposed ~ It wrote Widget",
		"it regains the Lease":                      "warning manager-failure/lease",
		"it holds another Lease":                    "warning manager-failure/lease",
		"the controller needs no Lease":             "warning manager-failure/lease",
		"while it stops":                            "warning manager-failure/lease",
		"outside a reconcile":                       "warning manager-failure/lease",
		"they change nothing":                       "warning manager-failure/lease",
	})
}

func TestWhyALeaseWasLost(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		send := leaseRequests(o, "leases.coordination.k8s.io")
		o.state(trace.LeaderState, trace.StateStarted, lock, "")
		send(trace.ReadSend, lock, 500, "an old error")
		send(trace.WriteSend, lock, 200, "")
		o.state(trace.LeaderState, trace.StateReady, lock, "")
		send(trace.WriteSend, "shop/other", 500, "another Lease")
		send(trace.ReadSend, "shop/other", 500, "another Lease")
		leaseRequests(o, "configmaps")(trace.WriteSend, lock, 500, "another resource")
		send(trace.ReadSend, lock, 200, "")
		send(trace.ReadSend, lock, 404, "not found")
		switch {
		case is("a write"):
			sent := send(trace.WriteSend, lock, 500, "the first error")
			if is("after the limiter") {
				o.Emit(trace.Event{Op: trace.RequestWait, A: 1}, sent, 0)
			}
			send(trace.WriteSend, lock, 0, "a timeout")
		case is("a read"):
			send(trace.ReadSend, lock, 0, "the first error: client rate limiter")
		}
		if !is("no error") {
			send(trace.ReadSend, lock, 0, "a timeout")
		}
		o.state(trace.LeaderState, trace.StateFailed, lock, "")
		send(trace.WriteSend, lock, 200, "") // it releases the Lease
	}, map[string]string{
		"no error":                    "warning manager-failure/lease ~ !Error",
		"a write":                     "warning manager-failure/lease ~ Error: 500 · the first error ~ !own client",
		"a write + after the limiter": "warning manager-failure/lease ~ own client",
		"a read":                      "warning manager-failure/lease ~ Error: the first error ~ own client",
	})
}

func TestWaitingForALease(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		send := leaseRequests(o, "leases.coordination.k8s.io")
		o.state(trace.LeaderState, trace.StateStarted, lock, "")
		for range choose(is("two seconds"), 1, choose(is("ten seconds"), 5, 20)) {
			send(trace.ReadSend, lock, choose[int64](is("forbidden"), 403, 200), choose(is("forbidden"), "forbidden", ""))
			o.Sleep(2 * time.Second)
		}
		if is("then leads") {
			o.state(trace.LeaderState, trace.StateReady, lock, "")
		}
	}, map[string]string{
		"": "note manager-failure/standby", "then leads": "", "ten seconds": "",
		"forbidden + ten seconds": "warning manager-failure/standby ~ Grant get, create", "forbidden + two seconds": "",
	})
}
