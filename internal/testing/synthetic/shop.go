package synthetic

import (
	"time"

	"github.com/informerscope/informerscope/core/trace"
	code "github.com/informerscope/informerscope/internal/diagnosis/input/source"
)

// WidgetSource is the file /src/widget_controller.go of a Shop.
const WidgetSource = `package main

func (r *Reconciler) Reconcile(name string) error {
	if r.registered[name] {
		return nil
	}
	if err := r.Update(name); err != nil {
		return nil
	}
	r.registered[name] = true
	return nil
}
`

// Shop is a process whose controller runs WidgetSource.
type Shop struct {
	*Process
	Widgets                   *Informer
	Widget                    *Controller
	Handler                   *Handler
	Early, Swallowing, Writes trace.ID // paths
}

func NewShop() *Shop {
	s := &Shop{Process: New()}
	s.Rec.Process.Hooks = 3
	s.Emit(trace.Event{Op: trace.LinesState}, 0, 0)
	s.Widgets, s.Widget = s.InformerLike(trace.Component{ObjectKind: "Widget", Resource: "widgets.example.com"}), s.Controller("widget")
	s.Handler = s.Widget.Watch("For", s.Widgets)
	s.Widget.WriteAt(7)
	function := s.Rec.AddSite(trace.Frame{Func: "(*Reconciler).Reconcile", File: "/src/widget_controller.go", Line: 3})
	block := func(kind trace.BlockKind, first, last, branch int) trace.Block {
		return trace.Block{Kind: kind, First: first, Last: last, Branch: branch}
	}
	s.Rec.SetCode(function, &trace.Code{Hash: code.Hash([]byte(WidgetSource)), End: 12, Blocks: []trace.Block{
		block(trace.BlockReconcile, 3, 4, 0), block(trace.BlockThen, 4, 4, 4), block(trace.BlockReturn, 5, 5, 0), block(trace.BlockAfter, 7, 7, 4),
		block(trace.BlockThen, 7, 7, 7), block(trace.BlockReturn, 8, 8, 0), block(trace.BlockAfter, 10, 10, 7), block(trace.BlockReturn, 11, 11, 0)}})
	path := func(blocks ...int32) trace.ID {
		site := s.Rec.AddSite()
		s.Rec.SetCode(site, &trace.Code{Ran: append([]int32{-int32(function)}, blocks...)})
		return site
	}
	s.Early, s.Swallowing, s.Writes = path(0, 1, 2), path(0, 3, 4, 5), path(0, 3, 6, 7)
	return s
}

// Edit changes an object as another client.
func (s *Shop) Edit(key string, change func(*Version)) Version {
	v := s.Widgets.Put(key, Field("spec.size"))
	change(&v)
	s.Widgets.Server[key] = v
	s.Widgets.Deliver(v)
	return v
}

func (s *Shop) Create(key string) { s.Edit(key, func(v *Version) { v.Generation = 1 }) }

func (s *Shop) ReturnEarly(key string, after time.Duration) {
	r := s.Widget.Start(key)
	r.Get(s.Widgets, key)
	r.Path = s.Early
	r.RequeueAfter(after)
}

// Update reconciles with a write, and again for the write's event.
func (s *Shop) Update(key string, field trace.Change, change func(*Version)) Version {
	r := s.Widget.Start(key)
	v := r.Update(s.Widgets, key, field)
	change(&v)
	s.Widgets.Server[key], r.Path = v, s.Writes
	r.Succeed()
	s.Widgets.Deliver(v)
	s.ReturnEarly(key, 0)
	return v
}

func (s *Shop) SetStatus(key, status string) {
	s.Update(key, Field("status.phase"), func(v *Version) { v.Status = status })
}

// ReuseName makes a Widget ready, and then another with its name that never is.
func (s *Shop) ReuseName() {
	s.Create("shop/web")
	s.SetStatus("shop/web", "1,Ready")
	s.Widgets.Deliver(s.Widgets.Remove("shop/web"))
	s.ReturnEarly("shop/web", 0)
	s.Create("shop/web")
	s.ReturnEarly("shop/web", 0)
	s.Sleep(10 * time.Second)
}

// Test records a test that writes an object, runs body, and cleans up after its result is known.
func (s *Shop) Test(id int64, name, key string, result uint8, body func()) {
	line := s.Rec.AddSite(trace.Frame{Func: "example.com/operator.Test", File: "/src/widget_test.go", Line: 75})
	s.Emit(trace.Event{Op: trace.TestBegin, A: id, Val: s.Rec.Intern(name)}, 0, 0)
	server := s.Widgets.Reflector - 1
	sent := s.Emit(trace.Event{Op: trace.WriteSend, Part: server, Key: s.Rec.Intern(key), Before: trace.VerbCreate, After: trace.WriteDryRun, B: id}, 0, line)
	s.Emit(trace.Event{Op: trace.WriteDone, Part: server, A: 201}, sent, 0)
	body()
	s.Sleep(time.Second)
	s.Widgets.Deliver(s.Widgets.Remove(key))
	s.ReturnEarly(key, 0)
	s.Emit(trace.Event{Op: trace.TestEnd, A: id, B: int64(time.Second), Val: s.Rec.Intern(name), After: result}, 0, line)
}

// PeerOf returns another process on the API server of s.
func PeerOf(s *Shop) *Shop {
	peer := NewShop()
	peer.Widgets.Server = s.Widgets.Server
	peer.Follow(s.Process)
	return peer
}
