package rules_test

import (
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
)

// state records a step of the manager, controller, source or elector with the id 1.
func (o *operator) state(op trace.Op, state uint8, name, err string) {
	o.Emit(trace.Event{Op: op, After: state, A: 1, B: choose[int64](op == trace.SourceState, 1, 0), Key: o.Rec.Intern(name), Val: o.Rec.Intern(err)}, 0, 0)
}

func (o *operator) startManager(watched string) {
	o.state(trace.ControllerState, trace.StateCreated, "gadget", "")
	o.state(trace.SourceState, trace.StateCreated, watched, "")
	o.state(trace.ManagerState, trace.StateStarted, "", "")
	o.state(trace.ControllerState, trace.StateStarted, "gadget", "")
}

func (o *operator) endStart(failed bool) {
	if failed {
		o.state(trace.ControllerState, trace.StateFailed, "gadget", "failed to wait for caches to sync")
		o.state(trace.ManagerState, trace.StateEnded, "", "failed to wait for caches to sync")
		return
	}
	o.state(trace.SourceState, trace.StateReady, "", "")
	o.state(trace.ControllerState, trace.StateReady, "gadget", "")
}

var _ = addCases([]findingCase{
	{"a CRD is missing, or installed late", "manager-failure/source 1 []", func(o *operator, bug bool) {
		o.startManager("Gadget")
		o.state(trace.SourceState, trace.StateFailed, "", `no matches for kind "Gadget"`)
		o.Sleep(11 * time.Second)
		o.endStart(bug)
	}},
	{"a list is forbidden, or slow", "manager-failure/sync 1 []", func(o *operator, bug bool) {
		o.startManager("Secret")
		o.objects = o.Informer("Secret", "")
		o.Sleep(11 * time.Second)
		o.list(choose[int64](bug, 403, 0))
		o.endStart(bug)
	}},
	{"a source of the user's fails", "manager-failure/controller 1 []", func(o *operator, bug bool) {
		o.startManager("Gadget")
		o.endStart(bug)
	}},
	{"a runnable fails, or the manager is stopped", "manager-failure/exit 1 []", func(o *operator, bug bool) {
		o.startManager("Widget")
		o.endStart(false)
		o.state(trace.ManagerState, trace.StateEnded, "", choose(bug, "address already in use", ""))
	}},
	{"renewals fail for good, or once", "manager-failure/lease 1 []", func(o *operator, bug bool) {
		leases := o.Rec.AddPartTo(o.Rec.AddComponent(trace.Component{Kind: trace.ResourceComponent, Resource: "leases.coordination.k8s.io"}), "leases", "server")
		o.state(trace.ManagerState, trace.StateStarted, "", "")
		o.state(trace.LeaderState, trace.StateStarted, lock, "")
		o.state(trace.LeaderState, trace.StateReady, lock, "")
		for _, fails := range []bool{false, true, bug} {
			sent := o.Emit(trace.Event{Op: trace.WriteSend, Part: leases.Part(), Key: o.Rec.Intern(lock), Before: trace.VerbUpdate}, 0, 0)
			o.Emit(trace.Event{Op: trace.WriteDone, Part: leases.Part(), A: choose[int64](fails, 500, 200), B: int64(o.Rec.Intern(choose(fails, "etcd timeout", "")))}, sent, 0)
		}
		if bug {
			o.state(trace.LeaderState, trace.StateFailed, lock, "")
			o.state(trace.ManagerState, trace.StateEnded, "", "leader election lost")
		}
	}},
})

var _ = addCases([]findingCase{
	{"a controller cannot be built, or is optional", "manager-failure/setup 1 []", func(o *operator, bug bool) {
		o.state(trace.ControllerState, trace.StateCreated, "gadget", "")
		o.state(trace.ControllerState, trace.StateFailed, "gadget", "no kind is registered for the type v1.Gadget")
		if !bug {
			o.state(trace.ManagerState, trace.StateStarted, "", "")
		}
	}},
	{"the Lease is forbidden, or another replica has it", "manager-failure/standby 1 []", func(o *operator, bug bool) {
		leases := o.Rec.AddPartTo(o.Rec.AddComponent(trace.Component{Kind: trace.ResourceComponent, Resource: "leases.coordination.k8s.io"}), "leases", "server")
		o.state(trace.LeaderState, trace.StateStarted, lock, "")
		for range 4 {
			sent := o.Emit(trace.Event{Op: trace.ReadSend, Part: leases.Part(), Key: o.Rec.Intern(lock)}, 0, 0)
			o.Emit(trace.Event{Op: trace.ReadDone, Part: leases.Part(), A: choose[int64](bug, 403, 200), Val: o.Rec.Intern(choose(bug, "forbidden", ""))}, sent, 0)
			o.Sleep(2 * time.Second)
		}
	}},
})

func TestSourcesThatAreSlowOrFail(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		o.state(trace.ControllerState, trace.StateCreated, "gadget", "")
		start := func(states ...uint8) {
			for _, state := range states {
				o.state(trace.ControllerState, state, "gadget", "")
			}
		}
		if is("added later") {
			start(trace.StateStarted, trace.StateReady)
		}
		o.state(trace.SourceState, trace.StateCreated, "Secret", "")
		if !is("the controller is not started") && !is("added later") {
			start(trace.StateStarted)
		}
		if is("the controller is ready without it") {
			start(trace.StateReady)
		}
		if is("fails") || is("no CRD") {
			o.state(trace.SourceState, trace.StateFailed, "", choose(is("no CRD"), `no matches for kind "Secret"`, "discovery failed"))
		}
		if is("its informer lists") || is("another informer lists") || is("its informer has synced") {
			inf := o.Informer(choose(is("another informer lists"), "Pod", "Secret"), "")
			o.Emit(trace.Event{Op: choose(is("its informer has synced"), trace.ReflListed, trace.ReflWatchUp), Part: inf.Reflector}, 0, 0)
		}
		o.Sleep(choose(is("for a minute"), time.Minute, time.Second))
	}, map[string]string{
		"fails":                "note manager-failure/source",
		"fails + for a minute": "warning manager-failure/source",
		"no CRD":               "warning manager-failure/source ~ Install the CRD",
		"no CRD + added later": "note manager-failure/late",
		"no CRD + the controller is ready without it": "warning manager-failure/source",
		"no CRD + the controller is not started":      "",
		"its informer lists":                          "",
		"its informer lists + for a minute":           "warning manager-failure/sync ~ !Grant",
		"another informer lists + for a minute":       "",
		"its informer has synced + for a minute":      "",
	})
}

func TestManagersThatExit(t *testing.T) {
	vary(t, func(o *operator, is func(string) bool) {
		setUp := func() {
			o.Emit(trace.Event{Op: trace.ControllerState, After: trace.StateFailed, A: 2, Key: o.Rec.Intern("extra"), Val: o.Rec.Intern("no scheme")}, 0, 0)
		}
		if is("a controller failed before") {
			setUp()
		}
		if is("an earlier manager failed") {
			o.state(trace.ManagerState, trace.StateStarted, "", "")
			o.state(trace.ManagerState, trace.StateEnded, "", "no certificate")
		}
		if is("a source without a controller") {
			o.Emit(trace.Event{Op: trace.SourceState, After: trace.StateCreated, A: 9}, 0, 0)
		}
		o.state(trace.ManagerState, trace.StateStarted, "", "")
		if is("a controller fails meanwhile") {
			setUp()
		}
		o.state(trace.ManagerState, trace.StateEnded, "", choose(is("cancelled"), "context canceled", choose(is("cleanly"), "", "address already in use")))
		if is("a controller fails afterwards") {
			setUp()
		}
	}, map[string]string{
		"cancelled":                                  "",
		"a controller failed before":                 "warning manager-failure/exit; note manager-failure/setup ~ !does not start\n    manager: The manager exits",
		"an earlier manager failed":                  "warning manager-failure/exit; warning manager-failure/exit",
		"cleanly + a source without a controller":    "",
		"cleanly + a controller fails meanwhile":     "warning manager-failure/setup ~ !The manager exits",
		"a controller fails meanwhile":               "warning manager-failure/setup ~ The manager exits",
		"a controller fails meanwhile + test binary": "warning manager-failure/exit; note manager-failure/setup",
		"a controller fails afterwards":              "warning manager-failure/setup; warning manager-failure/exit ~ !does not start\n    manager: The manager exits",
	})
}
