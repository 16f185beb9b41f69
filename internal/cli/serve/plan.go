package serve

import (
	"context"
	"log/slog"
	"strings"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/planfile"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/server/room"
)

// maxProblems limits the mistakes of a saved plan that the presenter is shown. The log has all.
const maxProblems = 5

// teach gives the class the plan of --plan, and each later version until ctx ends. It fails if the plan is broken.
func (f flags) teach(ctx context.Context, class *room.Class, log *slog.Logger) error {
	if f.plan == "" {
		return nil
	}
	file := &planfile.File{Name: f.plan}
	first, warnings, err := file.Read()
	if err != nil {
		return cli.Usagef("%v", err)
	}
	take := func(p *plan.Plan, warnings []string, err error) {
		for _, warning := range warnings {
			log.Warn(warning)
		}
		if err == nil {
			class.SetPlan([]byte(p.JSON()), "")
			log.Info("read the plan", "file", f.plan, "stops", len(p.Stops))
			return
		}
		problems := strings.Split(err.Error(), "\n")
		for _, problem := range problems {
			log.Error("the saved plan is broken, so the class keeps the previous one", "problem", problem)
		}
		class.SetPlan(nil, strings.Join(problems[:min(len(problems), maxProblems)], "\n"))
	}
	take(first, warnings, nil)
	go file.Watch(ctx, take)
	return nil
}
