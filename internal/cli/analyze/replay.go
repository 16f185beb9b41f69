package analyze

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/text"
)

// Replay is a controller that is ready to play.
type Replay struct {
	*replay.Player
	From, To    time.Duration // the stretch of the finding, if one was selected
	Flags       string        // that select its controller without the finding; each follows a space
	IsSimulated bool          // the workers are not those of a real program
	IsImported  bool          // from kubectl output or a watch, whose changes play one second apart
}

// choice is a controller of one process.
type choice struct {
	process        *report.Process
	replay.Example // without a finding, it has only the controller
}

// Replay reads the input, and returns the player of the finding's controller, or else of the named one. The names are
// the real ones, also with q.Anonymise, and can be empty.
func (q Selector) Replay(cmd *cobra.Command, name, controller, informer string) (*Replay, error) {
	if err := checkFinding(cmd, q.Number); err != nil {
		return nil, err
	}
	in := source{process: q.Process, stuckAfter: time.Duration(analysis.DefaultStuckAfter)}
	in.Lang = q.Lang
	if q.Number > 0 {
		in.simulate = input.SimulateNone
	}
	files, err := in.read(cmd, name)
	if err != nil {
		return nil, err
	}
	if in.watch != nil {
		return nil, cli.Usagef("a finding of a watch has no workqueue to play: use -o with a .svg, .png or .html file, or use --clip without --finding")
	}
	r, err := in.analyze(cmd, name, files)
	if err != nil {
		return nil, err
	}
	chosen, err := q.choose(cmd, r, controller)
	if err != nil {
		return nil, cli.Usagef("%v", err)
	}
	// A notice does not say which process has lost its end, so it counts only if no process ends inside a line.
	isCutOff := chosen.process.Truncated
	if isCutOff {
		note(cmd, text.In(q.Lang, "viewer.truncated"))
	} else if !slices.ContainsFunc(r.Processes, func(p *report.Process) bool { return p.Truncated }) {
		isCutOff = in.hasNotice("input.truncated", "input.cut", "files.cut")
	}
	a := chosen.process.Analysis
	player := replay.New(replay.Source{Analysis: a, System: state.NewSystem(a.Rec), IsCutOff: isCutOff, Findings: replay.Telling(chosen.process.Found)}, chosen.Controller)
	if saved, err := replay.Saved(a.Rec); err != nil {
		note(cmd, text.In(q.Lang, "history.damaged", "why", text.Visible(err.Error())))
	} else if saved != nil && q.Number == 0 { // a finding refers to the trace's own events
		player = replay.New(*saved, replay.Opening(saved.Analysis, nil))
	}
	opened, err := informerNamed(player, informer)
	if err != nil {
		return nil, err
	}
	player.Open(opened)
	player.Focus(chosen.Example)
	if q.Anonymise {
		names := anonymise.New()
		player = player.Renamed(names.Copy(&trace.File{Recorder: player.Source().Analysis.Rec}).Recorder, names.Text)
	}
	return &Replay{
		Player: player, From: chosen.From, To: chosen.To, Flags: chosen.flags(r),
		IsSimulated: a.Rec.HasPart("world"), IsImported: in.hasNotice("input.imported"),
	}, nil
}

// flags returns the flags that select the controller, if the recording has others.
func (c choice) flags(r *report.Report) (flags string) {
	if len(r.Processes) > 1 {
		flags += " --process " + evidence.Quote(c.process.Name)
	}
	if len(r.ControllerNames()) > 1 && c.Controller != 0 {
		flags += " --controller " + evidence.Quote(c.process.Controllers[c.Controller].Name)
	}
	return flags
}

// choose returns the controller to play. It says which one that is, if the user could mean another.
func (q Selector) choose(cmd *cobra.Command, r *report.Report, name string) (choice, error) {
	if q.Number > 0 {
		section, index, err := r.Document().Locate(q.Number)
		if err != nil {
			return choice{}, err
		}
		p := r.Processes[section]
		return choice{p, replay.ExampleOf(p.Analysis, p.Found[index])}, nil
	}
	if err := r.CheckController(name); err != nil {
		return choice{}, err
	}
	var candidates []choice
	for _, p := range r.Processes {
		if name == "" {
			candidates = append(candidates, choice{p, replay.Example{Controller: replay.Opening(p.Analysis, p.Found)}})
			continue
		}
		for _, c := range p.ControllersNamed(name) {
			candidates = append(candidates, choice{p, replay.Example{Controller: c}})
		}
	}
	best := slices.MaxFunc(candidates, func(a, b choice) int { return cmp.Compare(a.reconciles(), b.reconciles()) })
	if i := slices.IndexFunc(candidates, choice.hasWarning); i >= 0 {
		best = candidates[i]
	}
	if len(r.Processes) > 1 {
		note(cmd, fmt.Sprintf("the clip shows the process %s, one of %d; choose another with --process", best.process.Name, len(r.Processes)))
	}
	if n := len(r.ControllerNames()); n > 1 && name == "" {
		note(cmd, fmt.Sprintf("the clip shows the controller %s, one of %d; choose another with --controller", best.process.Controllers[best.Controller].Name, n))
	}
	return best, nil
}

func (c choice) reconciles() int { return len(c.process.Controllers[c.Controller].Reconciles) }

func (c choice) hasWarning() bool {
	return slices.ContainsFunc(c.process.Found, func(f analysis.Finding) bool {
		return f.Severity == analysis.Warning && f.Controller == c.Controller
	})
}

// informerNamed returns the player's busiest informer for a kind, or 0 if the kind is "".
func informerNamed(p *replay.Player, kind string) (trace.ComponentID, error) {
	if kind == "" {
		return 0, nil
	}
	var kinds []string
	for _, informer := range p.Informers() {
		own := p.Source().Analysis.ObjectKind(informer)
		if strings.EqualFold(own, kind) {
			return informer, nil
		}
		kinds = append(kinds, own)
	}
	return 0, cli.Usagef("--informer %q: expected %s", kind, cmp.Or(listNames(kinds), "none"))
}

func (s *source) hasNotice(keys ...string) bool {
	return slices.ContainsFunc(s.notices, func(m *input.Message) bool { return slices.Contains(keys, m.Key) })
}

// Progress shows slow work in the same way as the reading of a recording.
func Progress(w io.Writer, label string) (update func(done, total int64), finish func()) {
	p := newProgress(w, label)
	return p.update, p.finish
}
