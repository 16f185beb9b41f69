//go:build recorder && unix

package runcmd

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/figure/programfigure"
	"github.com/informerscope/informerscope/internal/testing/figuretext"
)

// pausedFigure runs a program, and checks what holds for every step of a queue that can pause. The pictures are
// those of the saved run.
func (p project) pausedFigure(args ...string) ([]figuretext.Step, *programfigure.Figure) {
	p.Helper()
	p.must(os.RemoveAll(filepath.Join(p.dir, "rec")))
	stdout := p.do(figureArgs(append([]string{"go", "run"}, args...)...)...)
	figuretext.CheckResults(p, p.figure(), stdout)
	recording, err := program.Read(filepath.Join(p.dir, "rec"))
	p.must(err)
	recorded, err := programfigure.New(recording)
	p.must(err)
	saved, err := recorded.Saved()
	p.must(err)
	recording, err = program.Parse("figure.json", saved)
	p.must(err)
	shown, err := programfigure.New(recording)
	p.must(err)
	steps, isPaused := figuretext.Steps(p.figure()), false
	for n, step := range steps {
		if method := step.Line[strings.LastIndexByte(step.Line, '.')+1:]; method == "Pause()" || method == "Resume()" {
			isPaused = method == "Pause()"
			if !strings.Contains(step.Into, strings.TrimSuffix(method, "()")) {
				p.Errorf("step %d does not lead into client-go: %+v", n, step)
			}
		}
		now := shown.Scene(n).Line.At(n)
		if now.Paused != isPaused {
			p.Errorf("step %d: paused is %t in the picture: %+v", n, now.Paused, step)
		}
		if len(now.Queue) > 0 && strings.Contains(step.Caption, "empty") {
			p.Errorf("step %d has %d queued keys: %+v", n, len(now.Queue), step)
		}
		if isPaused && strings.HasSuffix(step.Result, ": waits") && !strings.Contains(step.Caption, "because the queue is paused") {
			p.Errorf("step %d does not say why Get waits: %+v", n, step)
		}
	}
	return steps, shown
}

// checkCaptions checks that some captions contain the given texts, in order.
func (p project) checkCaptions(steps []figuretext.Step, want ...string) {
	p.Helper()
	for _, step := range steps {
		if len(want) > 0 && strings.Contains(step.Caption, want[0]) {
			want = want[1:]
		}
	}
	if len(want) > 0 {
		p.Errorf("%q is missing, or out of order, in %+v", want[0], steps)
	}
}

func TestFiguresOfAPausedQueue(t *testing.T) {
	p := listed(t).with("figures")
	p.do("go", "list", "-mod=mod", "-deps", "./figures/pause")
	steps, _ := p.pausedFigure("./figures/pause", "alone")
	p.checkCaptions(steps, "Resume has no effect", "Pause pauses the queue", "Pause has no effect", "although 2 keys are still queued",
		"keeps the 2 queued keys", "The queue stays shut down", "Pause pauses a queue that is shut down", "keeps the queued key", "shut down and empty")
	steps, _ = p.pausedFigure("./figures/pause", "crew")
	p.checkCaptions(steps, "W3 blocks in Get", "ends. The key goes to the back of the queue. The queue is paused", "waits in Get: W1, W2, W3",
		"The queue is paused, so Get does not return it", "ShutDownWithDrain waits for the keys that workers hold", "keeps the 3 queued keys")
}

func TestFigureOfAnInformerWithAPausedQueue(t *testing.T) {
	const cart = "shop/cart-7d9f8b6c54-x2kqp"
	p := listed(t).with("figures")
	p.do("go", "list", "-mod=mod", "-deps", "./figures/pausedinformer")
	steps, shown := p.pausedFigure("./figures/pausedinformer")
	p.checkCaptions(steps, "applies only the last change of "+cart, "Get can now return the 2 queued keys", "although 1 key is still queued")

	last := len(steps) - 1
	rec := shown.Scene(last).Run.Recorder
	versions := func(op trace.Op) (all []string) {
		for _, e := range events(rec, op) {
			if rec.Text(e.Key) == cart {
				all = append(all, fmt.Sprint(e.RV()))
			}
		}
		return all
	}
	p.compare("the cache's versions", versions(trace.StorePut), []string{"4"}, false)
	p.compare("the handler's versions", versions(trace.NotePush), []string{"2", "3", "4"}, false)
	if engine := shown.Scene(last).Line.At(last).Engine(); !engine.Repeats {
		t.Errorf("the figure has the engine of client-go %s", engine.ClientGo)
	}
	isHandlerCall := func(s figuretext.Step) bool { return strings.HasPrefix(s.Result, "OnUpdate(") && s.Into != "" }
	if !slices.ContainsFunc(steps, isHandlerCall) {
		t.Error("no call of the handler leads into client-go")
	}
}
