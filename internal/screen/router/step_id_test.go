package router_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/hostpage"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/scenarios"
)

const lessonWithIDs = "id: mine\n\nAdd a\n@first One.\n\nAdd b\n@second Two.\n\nAdd c\n@1 Three.\n\nAdd d\n"

// openWithFile opens a link and answers its request for a scenario file.
func openWithFile(t *testing.T, p *router.Router, link, source string) *router.Router {
	t.Helper()
	f, err := files.ReadFile("mine.iq", source, nil)
	if err != nil {
		t.Fatal(err)
	}
	p.Update(noon, screen.Opened{Hash: link})
	p.Update(noon, files.FileRead{N: reading(p), Name: f.Name, File: f})
	return p
}

func SharedLink(p *router.Router) string {
	_, hash, _ := strings.Cut(p.Share.Excerpt().Link, "#")
	return "#" + hash
}

func TestStepIDsOfEveryLessonResolve(t *testing.T) {
	for _, l := range scenarios.List() {
		for n := range l.Items {
			if id := route.StepID(l, n); id != "" {
				got, problems := route.Parse(fmt.Sprintf("#s=%s&from=%s&to=%[2]s", l.ID, id))
				if want, _ := route.Parse(fmt.Sprintf("#s=%s&from=%d&to=%[2]d", l.ID, n)); got != want || problems != nil {
					t.Errorf("%s @%s: got %s, %v; want %s", l.ID, id, got, problems, want)
				}
			}
		}
	}
}

func TestShareWritesStepIDs(t *testing.T) {
	for link, want := range map[string]string{
		"":                               "",
		"&step=2&from=1&to=3":            "&step=left&from=taken&to=owed",
		"&step=0&from=1":                 "&step=0&from=taken",
		"&if=1:Add+b":                    "&if=taken%3AAdd+b",
		"&step=1&if=2:Add+b":             "&step=taken&if=left%3AAdd+b",
		"&step=2&if=1:Add+b;Add+c":       "&step=2&if=taken%3AAdd+b%3B+Add+c",
		"&if=*1:Add+b;Add+c%0A1.2:Add+d": "&if=%2Ataken%3AAdd+b%3B+Add+c%0A1.2%3AAdd+d",
	} {
		p := opened("#s=forgotten-done" + link)
		got := SharedLink(p)
		if !strings.HasSuffix(got, "s=forgotten-done"+want) {
			t.Errorf("%s is shared as %s, want %s", link, got, want)
		}
		if again := opened(got); again.Share.Address(false) != p.Share.Address(false) || again.Notice() != "" {
			t.Errorf("%s opens %s (%s), want %s", got, again.Share.Address(false), again.Notice(), p.Share.Address(false))
		}
	}
}

func TestStepIDsSurviveAnInsertedStep(t *testing.T) {
	link := SharedLink(openWithFile(t, newPlayer(), "#src=mine.iq&step=2&from=1&to=2", lessonWithIDs))
	p := openWithFile(t, newPlayer(), link, strings.Replace(lessonWithIDs, "Add a", "Add x\n\nAdd a", 1))
	if f := p.Hash.Frame; p.Head().Step != 3 || f.From != 2 || f.To != 3 {
		t.Errorf("%s opens step %d, from %d to %d; want 3, from 2 to 3", link, p.Head().Step, f.From, f.To)
	}
	if p.Update(noon, screen.Opened{Hash: "#s=mine&src=mine.iq&step=first"}); p.Head().Step != 2 {
		t.Errorf("with the file loaded, step=first opens step %d, want 2", p.Head().Step)
	}
	for _, n := range []int{4, 5} { // a numeric id, and no id
		if p.Update(noon, stage.Seek{N: n}); !strings.Contains(SharedLink(p), fmt.Sprintf("step=%d&", n)) {
			t.Errorf("step %d is shared as %s", n, SharedLink(p))
		}
	}
}

func TestUnknownStepIDsListTheKnownOnes(t *testing.T) {
	for _, param := range []string{"step=nope", "from=nope", "to=nope", "if=nope:Add+b"} {
		if got := opened("#s=forgotten-done&" + param).Notice(); strings.Count(got, "nope") != 1 || !strings.Contains(got, "taken, left") {
			t.Errorf("%s: notice %q", param, got)
		}
	}
	if got := openWithFile(t, newPlayer(), "#src=mine.iq&step=nope", lessonWithIDs).Notice(); !strings.Contains(got, "first, second") {
		t.Errorf("scenario file: notice %q", got)
	}
}

func TestHostPageUsesStepIDs(t *testing.T) {
	for _, c := range []struct {
		call, reply string
		step        int
	}{
		{`"seek","step":"owed"`, "done", 3},
		{`"seek","step":"3"`, "done", 3},
		{`"set","set":{"step":"left"}`, "done", 2},
		{`"load","scenario":"dirty-and-processing","step":"done"`, "done", 6},
		{`"seek","step":"nope"`, "error", 1},
		{`"seek","step":[]`, "error", 1},
	} {
		p := opened("#embed&s=forgotten-done&step=taken")
		replies := strings.Join(posts(p, hostpage.HostSays{Text: `{"protocol":"informerscope/1","id":1,"type":` + c.call + "}"}), "\n")
		if p.Head().Step != c.step || !strings.Contains(replies, `"type":"`+c.reply+`","id":1`) {
			t.Errorf("%s: step %d, want %d and %s; replies:\n%s", c.call, p.Head().Step, c.step, c.reply, replies)
		}
	}
}
