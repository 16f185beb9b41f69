package trial

import (
	"cmp"
	"fmt"
	"path"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/go-logr/logr"
)

// observer follows reconciles through controller-runtime's log, so that the controller needs no wrapper.
type observer struct {
	*process
	key string // empty outside a reconcile
}

func (observer) Init(logr.RuntimeInfo)          {}
func (observer) Enabled(int) bool               { return true }
func (o observer) WithName(string) logr.LogSink { return o }

func (o observer) WithValues(pairs ...any) logr.LogSink {
	o.key = cmp.Or(o.key, path.Join(valueOf(pairs, "namespace"), valueOf(pairs, "name")))
	return o
}

func valueOf(pairs []any, key any) string {
	if i := slices.Index(pairs, key); i >= 0 && i+1 < len(pairs) {
		return fmt.Sprint(pairs[i+1])
	}
	return ""
}

func (o observer) Info(level int, message string, pairs ...any) {
	const controllerRuntimeLevel = 5
	starts := level == controllerRuntimeLevel && message == "Reconciling"
	if starts {
		o.countActivity()
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	switch {
	case starts:
		o.reconciles++
		o.cleanedUp = false
		o.podChanged.Store(false)
		o.activityAtStart = o.activity
		o.started[o.key] = time.Now()
	case level == controllerRuntimeLevel && strings.HasPrefix(message, "Reconcile "):
		delete(o.started, o.key)
		delete(o.errs, o.key)
	case level == 0 && o.key != "" && len(o.history) < maxHistory:
		for i := 0; i+1 < len(pairs); i += 2 {
			message += fmt.Sprintf(" %v=%q", pairs[i], fmt.Sprint(pairs[i+1]))
		}
		o.history = append(o.history, "  log: "+message)
	}
}

func (o observer) Error(err error, message string, pairs ...any) {
	if message != "Reconciler error" {
		o.Info(0, message, append(pairs, "error", err)...)
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	delete(o.started, o.key)
	o.errs[o.key] = err
}

// countActivity counts a reconcile or a request, and fails the trial if there are too many.
func (w *world) countActivity() {
	w.stalledTicks.Store(0)
	w.mu.Lock()
	w.activity++
	if w.activity == maxActivity/2 {
		w.lastLine = "" // an earlier write is not part of the loop
	}
	tooMany, line := w.activity == maxActivity, w.lastLine
	if tooMany && w.activity-w.activityAtStart > maxActivity/2 {
		line = w.line(debug.Stack()) // the loop is inside one reconcile
	}
	w.mu.Unlock()
	if tooMany {
		hint := "hot-loop"
		if w.name == "neighbours" || w.name == "scale-down" { // the earlier trials settled without these
			hint = w.name
		}
		w.fail(hint, cmp.Or(line, w.line(nil)), Text("too-active", maxActivity))
	}
}

// source is the position of the controller's Reconcile method.
type source struct {
	file string
	line int
}

func sourceOf(c Controller) *source {
	method, _ := reflect.TypeOf(c).MethodByName("Reconcile")
	pc := method.Func.Pointer()
	file, line := runtime.FuncForPC(pc).FileLine(pc)
	return &source{file, line}
}

// line returns the innermost line of the controller's file in a stack dump, or else that of Reconcile.
func (w *world) line(stacks []byte) string {
	s := w.source.Load()
	if s == nil {
		return ""
	}
	if _, rest, found := strings.Cut(string(stacks), "\t"+s.file+":"); found {
		return s.file + ":" + rest[:strings.IndexAny(rest+"\n", " \n")]
	}
	return fmt.Sprintf("%s:%d", s.file, s.line)
}

// blockedLine returns the line at which the controller is stuck. The compiler attributes the jump of an
// empty loop to line 1, so in that case the loop's line is looked up by its address.
func (w *world) blockedLine() string {
	line := w.line(allStacks())
	file, isAtJump := strings.CutSuffix(line, ":1")
	if !isAtJump {
		return line
	}
	const newGoroutines = 100 // room for those that start meanwhile
	stacks := make([]runtime.StackRecord, runtime.NumGoroutine()+newGoroutines)
	runtime.GoroutineProfile(stacks) // an unused record has no frames
	for _, stack := range stacks {
		frames := runtime.CallersFrames(stack.Stack())
		for frame, more := frames.Next(); more; frame, more = frames.Next() {
			if frame.File == file {
				return fmt.Sprintf("%s:%d", file, lineAtOrBefore(frame.PC, frame.Entry))
			}
		}
	}
	return w.line(nil)
}

// lineAtOrBefore returns the line of the instruction at pc. If that is line 1, it returns the line of the
// nearest earlier instruction of the function that starts at entry.
func lineAtOrBefore(pc, entry uintptr) int {
	for ; ; pc-- {
		if _, line := runtime.FuncForPC(pc).FileLine(pc); line != 1 || pc <= entry {
			return line
		}
	}
}

func allStacks() []byte {
	buffer := make([]byte, 4<<20)
	return buffer[:runtime.Stack(buffer, true)]
}
