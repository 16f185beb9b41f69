//go:build browser && bench

package browser

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/informerscope/informerscope/internal/testing/baseline"
	"github.com/informerscope/informerscope/server/room"
)

const benchAttendees = 200

// timedClass is a presenter's browser with attendees that are bare connections.
type timedClass struct {
	presenter *Page
	arrived   chan time.Time
	took      []time.Duration
}

func newTimedClass(t *testing.T, presenterLink string) *timedClass {
	c := &timedClass{presenter: Open(t, presenterLink, Options{Width: 1366, Height: 768, ReducedMotion: true}), arrived: make(chan time.Time, 4*benchAttendees)}
	origin, _, _ := strings.Cut(presenterLink, "/#")
	c.presenter.Wait(`location.hash.includes('p=lesson')`)
	c.presenter.Key("p")
	for range benchAttendees {
		var link, file string
		client := &http.Client{Transport: &http.Transport{}}
		connect(t, origin, `{"v":1,"type":"join","code":"ABC234","seat":""}`, func(v room.View, frame string) {
			// A step has arrived only when its scenario has too.
			m := sharedFile.FindStringSubmatch(v.Link)
			if m != nil && strings.Contains(frame, `"files":[`) {
				file = m[1]
			}
			if m != nil && m[1] != file {
				file = m[1]
				if resp, err := client.Get(origin + "/informerscope/v1/class/files/" + file); err == nil {
					_, _ = io.Copy(io.Discard, resp.Body)
					_ = resp.Body.Close()
				}
			}
			if now := fmt.Sprint(v.Link, v.Question, v.Revealed); now != link {
				link = now
				c.arrived <- time.Now()
			}
		})
	}
	has(c.presenter, ".classbar .line", fmt.Sprint(benchAttendees))
	return c
}

// step measures the time from PageDown until the last attendee has the step.
func (c *timedClass) step(t *testing.T) {
	time.Sleep(400 * time.Millisecond) // longer than every rest of the server and the presenter
	if Eval[bool](c.presenter, `document.querySelector('.ask.voting') !== null`) {
		time.Sleep(time.Second) // nobody votes, so a sooner press is a double tap
	}
	for len(c.arrived) > 0 {
		<-c.arrived
	}
	pressed := time.Now()
	c.presenter.Key(kb.PageDown)
	var last time.Time
	for range benchAttendees {
		select {
		case last = <-c.arrived:
		case <-time.After(10 * time.Second):
			t.Fatal("a step did not reach every attendee")
		}
	}
	c.took = append(c.took, last.Sub(pressed))
}

func (c *timedClass) percentile(p int) time.Duration {
	return slices.Sorted(slices.Values(c.took))[len(c.took)*p/100]
}

// A step of a plan with 40 stops reaches 200 attendees as soon as in the baseline. INFORMERSCOPE_BASELINE names a binary
// of release 08dd1d12 or later.
func TestAStepOfAPlanArrivesAsSoonAsInTheBaseline(t *testing.T) {
	const steps, noise = 40, 1.2
	earlier := baseline.Require(t)
	for name, block := range map[string]func(n int) string{
		"built-in lessons": func(n int) string {
			return "lesson: " + []string{"first-light", "gone-relist", "resync-is-not-relist", "pipeline-under-load"}[n%4]
		},
		"own questions": func(n int) string {
			return fmt.Sprintf("Add key-%d\n? who Who gets it? => W1 | W2\nW1 Get\nW1 Done", n)
		},
	} {
		t.Run(name, func(t *testing.T) {
			var source strings.Builder
			for n := range 40 {
				fmt.Fprintf(&source, "## Stop %d\n\n```informerscope\n%s\n```\n\n%s\n\n", n, block(n), strings.Repeat("A note. ", 100))
			}
			file := filepath.Join(t.TempDir(), "plan.md")
			if err := os.WriteFile(file, []byte(source.String()), 0o644); err != nil {
				t.Fatal(err)
			}
			teach := func(command string) *timedClass {
				links, _ := teachPlan(t, command, file, "127.0.0.1:0")
				origin, fragment, _ := strings.Cut(links["present"], "/#")
				_, secret, _ := strings.Cut(fragment, "lead=")
				connect(t, origin, `{"v":1,"type":"speak","code":"ABC234","lead":"`+secret+`"}`, func(room.View, string) {})
				return newTimedClass(t, links["present"])
			}
			before, now := teach(earlier), teach(binary(t))
			for range steps {
				before.step(t)
				now.step(t)
			}
			for _, p := range []int{50, 90} {
				t.Logf("percentile %d of %d steps: %v in the baseline, %v now", p, steps, before.percentile(p), now.percentile(p))
			}
			if now.percentile(50).Seconds() > noise*before.percentile(50).Seconds() {
				t.Errorf("want a median of at most %v times the baseline's", noise)
			}
		})
	}
}
