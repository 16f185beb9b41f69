package page

import (
	"os"
	"os/exec"
	"runtime"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/scenarios"
)

// parsedLessons returns the ids of the lessons that Find returns without the allocations of parsing. It parses the others.
func parsedLessons() (ids []string) {
	const leastToParse = 50
	var before, after runtime.MemStats
	for _, s := range scenarios.Index().ByNumber {
		runtime.ReadMemStats(&before)
		scenarios.Find(s.ID)
		runtime.ReadMemStats(&after)
		if after.Mallocs-before.Mallocs < leastToParse {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// withProgress is the storage of a user who has completed every lesson and two quizzes.
func withProgress(name string) (stored string) {
	if name != "informerscope.done" {
		return ""
	}
	for _, s := range scenarios.Index().ByNumber {
		stored += s.ID + ":1/1 q." + s.ID + ":+first "
	}
	return stored + "t.queue:1/2/1 t.class-loop:1/2/1"
}

// A page parses its own lesson, and those whose titles or steps it shows. The limits include
// dirty-and-processing, which a variable of another test parses.
func TestAPageParsesOnlyTheLessonsThatItNeeds(t *testing.T) {
	const inChild = "INFORMERSCOPE_TEST_CHILD"
	for _, c := range []struct {
		name, link string
		most       int
	}{
		{"workqueue", "#s=dirty-and-processing", 2},
		{"loop", "#s=control-loop", 3},
		{"branch", "#s=gone-relist&step=3&lang=zh", 2},
		{"embed", "#embed&s=dirty-and-processing", 2},
		{"playground", "#p=play", 1},
		{"home", "#", 25},
	} {
		t.Run(c.name, func(t *testing.T) {
			if os.Getenv(inChild) == "" { // a lesson stays parsed, so each case needs a new process
				child := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
				child.Env = append(os.Environ(), inChild+"=1")
				if out, err := child.CombinedOutput(); err != nil {
					t.Errorf("%v\n%s", err, out)
				}
				return
			}
			p := newPage(Host{}, router.New(screen.Env{Text: words, Kept: withProgress}))
			for _, m := range []screen.Msg{router.Resized{W: 1280, H: 800, BoxW: 900, BoxH: 500}, screen.Opened{Hash: c.link}, router.Started{}} {
				p.Update(time.Time{}, m)
			}
			htmlOf(p.view())
			if parsed := parsedLessons(); len(parsed) > c.most {
				t.Errorf("%s parses %d lessons, want at most %d: %v", c.link, len(parsed), c.most, parsed)
			}
		})
	}
}
