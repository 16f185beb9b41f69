package analyze

import (
	"errors"
	"fmt"

	"github.com/informerscope/informerscope/internal/cli/clusterreader"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/server/gate"
)

var namespaces = gate.Resource{Version: "v1", Resource: "namespaces", Kind: "Namespace"}

// askNamespace returns the overview of a namespace, or else the story of its deletion. Many users may read the
// objects in a Namespace, but not the Namespace itself.
func askNamespace(reader *clusterreader.Reader, name string, all bool) (a liveAnswer, err error) {
	object, err := reader.Named(namespaces, "", name)
	if err != nil && !errors.Is(err, clusterreader.ErrForbidden) {
		return a, err
	}
	if err == nil {
		a = answerOf(blocking.Follow(reader, object, all))
	}
	if a.Stage == blocking.Deleting {
		return a, nil
	}
	a.Overview = reader.Overview(name)
	if a.Overview.Total() == 0 && err != nil {
		return a, fmt.Errorf("you can read no object in namespace %s, and %w", name, err)
	}
	a.Verdict, a.Stage = a.Overview.Verdict(), a.Overview.Stage()
	if a.State != nil {
		a.State.Include(a.Overview)
	}
	return a, nil
}

// printOverview writes an overview, and the command for its first object. Input is what that command must repeat.
func (s *source) printOverview(page *report.Page, v *blocking.Overview, input ...string) {
	blocking.Print(page, v.Lines(s.Lang, s.All))
	if v.HasLead() {
		args := append(append([]string{"why"}, input...), blocking.Qualified(v.First))
		page.Heading(text.In(s.Lang, "state.overview.next", "command", report.Command(args...)))
	}
}
