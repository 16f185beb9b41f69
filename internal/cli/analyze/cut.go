package analyze

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/cut"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
	"github.com/informerscope/informerscope/internal/text/quantity"
)

// cutFlags holds the flags of export that select a part of a recording.
type cutFlags struct {
	finding                             int
	since, until, controller, key, test string
}

func (c *cutFlags) register(cmd *cobra.Command) {
	cmd.Flags().IntVar(&c.finding, "finding", 0, "keep only what shows the finding with this `number` in analyze")
	cmd.Flags().StringVar(&c.since, "since", "", "start at this `time`: 30s after the start, -5m before the end, or RFC 3339")
	cmd.Flags().StringVar(&c.until, "until", "", "end at this `time`")
	cmd.Flags().StringVar(&c.controller, "controller", "", "keep only the controller with this `name`; in a watch, the objects that this writer changed")
	cmd.Flags().StringVar(&c.key, "key", "", "keep only this `key`, and the objects that it uses or owns")
	cmd.Flags().StringVar(&c.test, "test", "", "keep only the test with this `name`, and the objects that it touched")
}

func (c *cutFlags) cuts() bool { return *c != cutFlags{} }

func (c *cutFlags) checkCut(cmd *cobra.Command) error {
	if err := checkFinding(cmd, c.finding); err != nil {
		return err
	}
	if err := checkTest(cmd, c.test, false, "finding", "since", "until", "controller", "key"); err != nil {
		return err
	}
	for _, name := range []string{"since", "until", "controller", "key"} {
		switch flag := cmd.Flags().Lookup(name); {
		case flag.Changed && flag.Value.String() == "":
			return cli.Usagef("--%s is empty", name)
		case flag.Changed && c.finding != 0:
			return cli.Usagef("--finding chooses its own part of the recording: remove --%s", name)
		}
	}
	_, _, err := c.period(time.Unix(1, 0), 0)
	return err
}

func checkFinding(cmd *cobra.Command, number int) error {
	if number < 1 && cmd.Flags().Changed("finding") {
		return cli.Usagef("--finding %d: findings are numbered from 1", number)
	}
	return nil
}

var errTestInWatch = cli.Usagef("--test applies only to a recording of a controller, not to a watch")

// checkTest checks --test, which leaves no room for a key or for some other flags.
func checkTest(cmd *cobra.Command, name string, hasKey bool, others ...string) error {
	switch {
	case !cmd.Flags().Changed("test"):
		return nil
	case name == "":
		return cli.Usagef("--test is empty")
	case hasKey:
		return cli.Usagef("--test chooses the objects: remove the key, and quote a name that has spaces")
	}
	return rejectFlags(cmd, "cannot be used with --test", others...)
}

// period returns --since and --until in ns after start, for a recording of the given length.
func (c *cutFlags) period(start time.Time, length int64) (since, until int64, err error) {
	parse := func(flag, value string, otherwise int64) int64 {
		offset, notOffset := quantity.Duration(value)
		clock, notClock := time.Parse(time.RFC3339, value)
		switch {
		case value == "":
			return otherwise
		case notOffset == nil && offset < 0:
			return length + int64(offset)
		case notOffset == nil:
			return int64(offset)
		case notClock != nil:
			err = cli.Usagef("--%s %q: expected a time after the start such as 30s, before the end such as -5m, or such as 2026-01-02T15:04:05Z", flag, value)
		case start.IsZero():
			err = cli.Usagef("--%s %q: the input has no wall-clock times; use a time after the start, such as 30s", flag, value)
		}
		return int64(clock.Sub(start))
	}
	return parse("since", c.since, 0), parse("until", c.until, math.MaxInt64), err
}

// cutRecording returns the selected part of each process that has one.
func (c *cutFlags) cutRecording(cmd *cobra.Command, r *report.Report, files []*trace.File) (parts []*trace.File, err error) {
	part := func(process int, rec *trace.Recorder) *trace.File {
		f := &trace.File{Recorder: rec, Source: files[process].Source, Name: files[process].Name}
		f.SetExcerpts(files[process].Excerpts())
		return f
	}
	if c.finding > 0 {
		process, index, err := r.Document().Locate(c.finding)
		if err != nil {
			return nil, err
		}
		p := r.Processes[process]
		rec, err := cut.Finding(cmd.Context(), p.Analysis, p.Found[index])
		parts = []*trace.File{part(process, rec)}
		for i, peer := range r.Processes {
			if other := p.Found[index].Peer; other.Process == peer.Analysis {
				parts = append(parts, part(i, cut.Peer(other)))
			}
		}
		return parts, err
	}
	if c.test != "" {
		test, err := r.Teller().FindTest(c.test)
		if err != nil {
			return nil, err
		}
		touched := r.Teller().Touched(test)
		for i, p := range r.Processes {
			if p.FirstPeer == test.Process.FirstPeer {
				parts = append(parts, part(i, cut.Apply(p.Analysis, testFilter(r.Teller(), test, touched, p.Analysis), p.Found)))
			}
		}
		return parts, nil
	}
	q, candidates := report.Question{Key: c.key, Controller: c.controller}, r.Processes
	if err = r.CheckController(c.controller); err == nil && c.key != "" {
		candidates, err = r.Resolve(&q)
	}
	if err != nil {
		return nil, err
	}
	var periods []string
	for i, p := range r.Processes {
		start, _ := time.Parse(time.RFC3339, p.Rec.Process.Start) // a simulation has no start
		var f cut.Filter
		if f.Since, f.Until, err = c.period(start, p.End()); err != nil {
			return nil, err
		}
		if c.controller != "" {
			f.Controllers = p.ControllersNamed(c.controller)
		}
		if !slices.Contains(candidates, p) || c.controller != "" && len(f.Controllers) == 0 {
			continue
		}
		if c.key != "" {
			object, _ := p.Rec.Lookup(q.Key)
			f.Keys, f.Objects = append([]analysis.KeyID{0}, p.KeysOf(q)...), []trace.ID{object}
		}
		if rec := cut.Apply(p.Analysis, f, p.Found); hasActivity(rec, f) {
			parts = append(parts, part(i, rec))
		}
		periods = append(periods, describePeriod(p.Name, start, p.End()))
	}
	if len(parts) == 0 {
		return nil, fmt.Errorf("nothing that you selected happened in that time. The recording has: %s", listNames(periods))
	}
	return parts, nil
}

// testFilter selects the objects of a test in one process, up to the test's end. For each of them, it adds the
// key of the reconcile that why compares its last one with.
func testFilter(t *story.Teller, test story.Test, touched []*story.Story, a *analysis.Analysis) cut.Filter {
	f := cut.Filter{Until: test.Process.Offset + test.Process.Until(analysis.Seq(test.End)) - a.Offset, Keys: []analysis.KeyID{0}}
	if a == test.Process {
		f.Test = test.ID
	}
	for _, s := range touched {
		f.Fakes = append(f.Fakes, s.Fake)
		object, _ := a.Rec.Lookup(s.Key)
		f.Keys, f.Objects = append(f.Keys, t.Keys(s.Object, a)...), append(f.Objects, object)
		if s.Last.Process == nil {
			continue
		}
		if other := t.Lines(s.Last, story.Reconcile{}).Compared; other.Process == a {
			f.Keys = append(f.Keys, a.Reconciles[other.ID].Key)
		}
	}
	return f
}

// hasActivity reports whether a cut has more than the state of the caches and their watches.
func hasActivity(rec *trace.Recorder, f cut.Filter) bool {
	for e := range rec.Range(1, rec.Len()) {
		isWork := e.Op == trace.QueueGet || e.Op == trace.QueueDone || e.Op == trace.DirectBegin || e.Op == trace.StorePut || e.Op == trace.StoreDel || e.Op == trace.WriteSend
		isAnything := f.Keys == nil && f.Controllers == nil && e.Op != trace.Heartbeat && e.Op != trace.HandlerAdd && e.Op != trace.WriteManager
		if (isWork || isAnything) && e.Flag&trace.Restated == 0 && e.At >= f.Since {
			return true
		}
	}
	return false
}

func describePeriod(name string, start time.Time, length int64) string {
	period := strings.TrimSpace(name + " 0s to " + strings.ReplaceAll(explain.Duration(length), " ", ""))
	if start.IsZero() {
		return period
	}
	return period + " (from " + start.Format(time.RFC3339) + ")"
}
