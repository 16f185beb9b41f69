package analyze

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/watchreport"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/text"
)

// answerer answers the question of "why".
type answerer interface {
	Why(io.Writer, report.Question) error
	WhyJSON(io.Writer, report.Question) error
}

// answerer reads a recording, a watch, or a list or dump of objects.
func (s *source) answerer(cmd *cobra.Command, name string, q *report.Question) (answerer, error) {
	if s.anonymise {
		return s.anonymisedAnswerer(cmd, name, q)
	}
	s.wantsObjects = s.simulate == input.SimulateNone
	found, err := s.diagnose(cmd, name)
	if err != nil || s.objects == nil {
		return found, err
	}
	if watch, ok := found.(watchreport.Report); ok {
		watch.Objects = s.objects
		return watch, nil
	}
	return objectList{s, cmd.Context(), cmd.ErrOrStderr(), name}, nil
}

func (s *source) readObjects(cmd *cobra.Command, in *recordings.Input, p *progress) error {
	if s.anonymise {
		return errAnonymiseObjects
	}
	if s.process != "" {
		return errProcessInWatch
	}
	if _, isSaved := in.IsWatch(); !isSaved {
		defer collectOften()()
	}
	f, err := in.ReadObjects()
	p.finish()
	if err != nil {
		return printable(err)
	}
	s.objects, s.watch = f.Objects, f.Changes
	s.notify(cmd, slices.DeleteFunc(in.Notices, aboutSimulation))
	return nil
}

// collectOften keeps the heap close to its live size until restore is called. That is cheap, because compressed
// objects and their index hold no pointers.
func collectOften() (restore func()) {
	const percent = 35
	before := debug.SetGCPercent(percent)
	return func() { debug.SetGCPercent(before) }
}

var errProcessInWatch = cli.Usagef("--process applies only to a recording of a controller, not to a watch")

// objectList is a file, a folder or an archive with one version of each object.
type objectList struct {
	*source
	ctx    context.Context
	stderr io.Writer
	path   string
}

// listAnswer has the fields of the answer from a watch, so that a script can read either.
type listAnswer struct {
	Verdict conventions.Verdict `json:"verdict"`
	Stage   blocking.Stage      `json:"stage"`
	changes.History
	State    *blocking.Story    `json:"state"`
	Overview *blocking.Overview `json:"overview,omitempty"`
}

// isOverview is false for a question about one object, and for a file that has only one.
func (a listAnswer) isOverview(q report.Question) bool {
	return a.Overview != nil && (a.Overview.Total() != 1 || q.Key != "")
}

func (l objectList) name() string {
	if l.path == "-" {
		return "stdin"
	}
	return l.path
}

func (l objectList) answer(q report.Question) (a listAnswer, err error) {
	namespace := changes.Ref{Kind: "Namespace", Name: l.objects.ContentsNamed(q.Key)}
	switch {
	case q.Test != "":
		return a, errTestInWatch
	case q.Field != "":
		return a, errFieldInWatch
	case q.Key != "" && namespace.Name == "":
		a.Object, err = l.resolve(q)
	default:
		a.Overview, err = l.overview(cmp.Or(namespace.Name, q.Namespace))
		a.Object = a.Overview.First
		if _, isInFile := l.objects.Object(namespace); isInFile {
			a.Object = namespace
		}
	}
	if err != nil {
		return a, printable(err)
	}
	o, _ := l.objects.Object(a.Object)
	a.ID = l.objects.Position(a.Object)
	a.State = blocking.Follow(l.objects, o, l.All)
	if a.Object == namespace {
		a.State.Include(a.Overview)
	}
	a.Verdict, a.Stage = a.State.Verdict, a.State.Stage
	lacksOthers := a.Overview != nil && a.Overview.Verdict() != a.Verdict // the only object of a damaged file
	if a.isOverview(q) || lacksOthers {
		a.Verdict, a.Stage = a.Overview.Verdict(), a.Overview.Stage()
	}
	return a, nil
}

func (l objectList) overview(namespace string) (*blocking.Overview, error) {
	p := newProgress(l.stderr, "Analyzing")
	defer p.finish()
	defer collectOften()()
	v := l.objects.Overview(namespace, func(done, total int) bool {
		p.update(int64(done), int64(total))
		return l.ctx.Err() == nil
	})
	switch {
	case l.ctx.Err() != nil, v.Total() > 0:
		return v, l.ctx.Err()
	case namespace != "":
		return v, fmt.Errorf("%s has no objects in namespace %q", l.name(), namespace)
	}
	for event := range l.objects.All() { // the file has nothing else
		v.First = event.Ref
		break
	}
	return v, nil
}

const maxSimilar = 8

// qualified lists the names of some objects, with an API group only where two would be the same without it.
func qualified(refs []changes.Ref) string {
	count := map[string]int{}
	for _, ref := range refs {
		count[ref.String()]++
	}
	var names []string
	for _, ref := range refs {
		if count[ref.String()] == 1 {
			ref.Group = ""
		}
		names = append(names, blocking.Qualified(ref))
	}
	return listNames(names)
}

func (l objectList) resolve(q report.Question) (changes.Ref, error) {
	found := l.objects.Find(q.Key, q.Namespace)
	if len(found) == 1 {
		return found[0], nil
	}
	if len(found) > 1 {
		return changes.Ref{}, fmt.Errorf("several objects are named %q; specify one of: %s", q.Key, qualified(found))
	}
	problem := fmt.Sprintf("%s has no object %q", l.name(), q.Key)
	if q.Namespace != "" {
		problem += " in namespace " + q.Namespace
	}
	if damaged := l.objects.DamagedFiles(); len(damaged) > 0 {
		problem += ", unless it is in a damaged part of " + listNames(damaged)
	}
	if similar := l.objects.Similar(q.Key, maxSimilar); len(similar) > 0 {
		problem += "; its objects include " + qualified(similar)
	}
	return changes.Ref{}, errors.New(problem)
}

// Why prints the story of an object. Without a key, it lists the blocked objects by root cause.
func (l objectList) Why(w io.Writer, q report.Question) error {
	a, err := l.answer(q)
	if err != nil {
		return err
	}
	page := report.NewPage(w, l.Lang, l.All)
	page.Header(explain.Join(l.name(), text.In(l.Lang, "state.objects", "n", explain.Count(l.objects.Len()))), nil)
	if !a.isOverview(q) {
		blocking.Print(page, a.State.Lines(l.Lang, time.Time{}, l.All))
		return page.Flush()
	}
	l.printOverview(page, a.Overview, l.path)
	return page.Flush()
}

// WhyJSON prints the answer as one JSON object.
func (l objectList) WhyJSON(w io.Writer, q report.Question) error {
	a, err := l.answer(q)
	if err != nil {
		return err
	}
	return report.WriteJSON(w, a)
}
