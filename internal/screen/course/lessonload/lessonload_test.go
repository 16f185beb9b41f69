package lessonload

import (
	"testing"

	"github.com/informerscope/informerscope/core/load"
	"github.com/informerscope/informerscope/scenarios"
)

func TestEachLoadShowsTheFixOfItsLesson(t *testing.T) {
	fixes := map[string]string{
		"one-hot-key":          load.MoreWorkers,
		"requeue-after":        load.RarerPolls,
		"resync-is-not-relist": load.NoResync,
		"resync-periods":       load.NoResync,
		"client-throttle":      load.HigherQPS,
		"list-waits-its-turn":  load.UsePriority,
		"retry-keeps-priority": load.LowPolls,
		"starved":              load.LowPolls,
		"backoff-ladder":       load.ShorterBackoff,
		"everyone-waits":       load.LargerBucket,
	}
	for id, fix := range fixes {
		study := load.NewStudy(Of(scenarios.Find(id)).Settings)
		for !study.IsDone() {
			study.Advance(load.MaxSteps)
		}
		if trial := study.Trial(fix); trial == nil || trial.Effect != load.Helps {
			t.Errorf("%s: the fix %s does not help: %+v", id, fix, trial)
		}
	}
}

func TestEveryLoadIsValidAndTranslated(t *testing.T) {
	for _, lesson := range scenarios.List() {
		l := Of(lesson)
		if l == nil {
			continue
		}
		if problem := l.Settings.Check(); problem != nil {
			t.Errorf("%s: %s is invalid", lesson.ID, problem.Field)
		}
		if l.Label("en") == "" || l.Label("zh") == "" || scenarios.ChineseFaults(l.Label("zh")) != nil {
			t.Errorf("%s has the labels %q and %q", lesson.ID, l.Label("en"), l.Label("zh"))
		}
	}
}

func TestTheEntryOfAUsersFileIsIgnored(t *testing.T) {
	l, err := scenarios.Parse(scenarios.Find("starved").File, "id: starved\n\nAdd a\n==== course\nload: nonsense\n")
	if err != nil || Of(l) != nil {
		t.Errorf("the file has a load, or the error %v", err)
	}
}
