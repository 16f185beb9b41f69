package router_test

import (
	"testing"

	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
)

const ownExercise = "id: poke\ntitle: Poke\ngoal: Make a dirty.\nafter: S01\nworkers: W1\nallow: Add Get\n\nAdd a\n----\nd={a}  p={a:W1}\n\nhint: Get.\nsolution:\nW1 Get\nAdd a\n"

// withLinkedFile opens a link that brings a text.
func withLinkedFile(link, text string) *router.Router {
	p := opened(link)
	f, err := files.ReadFile("link.iq", text, nil)
	p.Update(noon, files.FileRead{N: reading(p), Name: "link.iq", File: f, Err: err})
	return p
}

func TestEveryFigureHasALink(t *testing.T) {
	for _, f := range catalog.All {
		for _, page := range []string{"lesson", "play", "edit"} {
			p := opened("#s=" + f.ID + "&p=" + page)
			if script, err := p.Share.Script(); p.Notice() != "" || script == "" || p.Hash.Lesson != f.ID {
				t.Errorf("%s as %s: %q, %v", f.ID, page, p.Notice(), err)
			}
		}
	}
	p := opened("#s=by-index")
	if start := opened("#s=by-index", stage.Back{}).CurrentLink(); p.Head().Step != catalog.FirstStep || opened(start).Head().Step != 0 {
		t.Errorf("a figure opens at step %d, and step 0 has the link %s", p.Head().Step, start)
	}
}

func TestAnAuthorsExerciseRuns(t *testing.T) {
	p := opened("#")
	if read(t, p, "poke.iq", ownExercise); p.Head() == nil || p.Head().Exercise == nil {
		t.Errorf("as a file: %q", p.Notice())
	}
	for _, link := range []string{"#iq=x", "#embed&iq=x", "#p=play&iq=x", "#src=poke.iq"} {
		p := withLinkedFile(link, ownExercise)
		p.Update(noon, playground.Solve{})
		p.Update(noon, stage.End{Last: true})
		again := withLinkedFile(p.CurrentLink(), ownExercise)
		if !again.Playground.Practice.Reached || again.Course.Progress().Any() {
			t.Errorf("%s: reached %t, %q", p.CurrentLink(), again.Playground.Practice.Reached, again.Notice())
		}
	}
	if p := withLinkedFile("#p=edit&iq=x", ownExercise); p.Head() == nil {
		t.Error("the editor does not run it")
	}
}

func TestALinkedScenarioTakesCommands(t *testing.T) {
	for link, want := range map[string]string{
		"#p=play&iq=x&step=1":            "play [own]",
		"#iq=x&if=1:Add+b":               "play [own b]",
		"#s=mine&src=mine.iq&if=1:Add+b": "play [own b]",
		"#iq=x&turn=1:Add+b%0AAdd+c":     "lesson [own b c]",
	} {
		p := withLinkedFile(link, "id: mine\n\nAdd own\n")
		if got := p.Hash.Page + " " + p.Shown().View("q", 0, 0); got != want || p.Notice() != "" {
			t.Errorf("%s shows %s, want %s: %s", link, got, want, p.Notice())
		}
	}
}
