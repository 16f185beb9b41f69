//go:build browser && bench

package browser

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
	"github.com/coder/websocket"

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

var sharedFile = regexp.MustCompile(`files=([0-9a-f]{32})`)

// connect joins a class, and calls got with each view.
func connect(t *testing.T, origin, first string, got func(room.View)) {
	conn, _, err := websocket.Dial(t.Context(), origin+"/informerscope/v1/class", &websocket.DialOptions{
		HTTPHeader: http.Header{"Origin": {origin}},
	})
	if err != nil || conn.Write(t.Context(), websocket.MessageText, []byte(first)) != nil {
		t.Fatalf("join: %v", err)
	}
	conn.SetReadLimit(room.MaxUpload)
	go func() {
		for {
			var v room.View
			_, frame, err := conn.Read(t.Context())
			if err != nil || json.Unmarshal(frame, &v) != nil {
				return
			}
			got(v)
		}
	}()
}

func newTimedClass(t *testing.T, presenterLink string) *timedClass {
	c := &timedClass{presenter: Open(t, presenterLink, Options{Width: 1366, Height: 768, ReducedMotion: true}), arrived: make(chan time.Time, 4*benchAttendees)}
	origin, _, _ := strings.Cut(presenterLink, "/#")
	c.presenter.Wait(`location.hash.includes('p=lesson')`)
	c.presenter.Key("p")
	for range benchAttendees {
		var link, file string
		client := &http.Client{Transport: &http.Transport{}}
		connect(t, origin, `{"v":1,"type":"join","code":"ABC234","seat":""}`, func(v room.View) {
			// A step has arrived only when its scenario has too.
			if m := sharedFile.FindStringSubmatch(v.Link); m != nil && m[1] != file {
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

// A step of a plan with 40 stops reaches 200 attendees within 1.2 times the time of release 2f4f3834, which plays the
// same lessons from a built-in plan. INFORMERSCOPE_BASELINE names a binary in a built checkout of that release.
func TestAStepOfAPlanArrivesAsSoonAsInTheBaseline(t *testing.T) {
	earlier := baseline.Require(t)
	stop := func(n int, block string) string {
		return fmt.Sprintf("## Stop %d\n\n```informerscope\n%s\n```\n\n%s\n\n", n, block, strings.Repeat("A note. ", 100))
	}
	var lessons, own strings.Builder
	for n := range 40 {
		lessons.WriteString(stop(n, "lesson: "+[]string{"first-light", "gone-relist", "resync-is-not-relist", "pipeline-under-load"}[n%4]))
		own.WriteString(stop(n, fmt.Sprintf("Add key-%d\nW1 Get\nW1 Done", n)))
	}
	withPlan := func(source string) *timedClass {
		file := filepath.Join(t.TempDir(), "plan.md")
		if err := os.WriteFile(file, []byte(source), 0o644); err != nil {
			t.Fatal(err)
		}
		links, _ := teachPlan(t, binary(t), file, "127.0.0.1:0")
		origin, fragment, _ := strings.Cut(links["present"], "/#")
		_, secret, _ := strings.Cut(fragment, "lead=")
		connect(t, origin, `{"v":1,"type":"speak","code":"ABC234","lead":"`+secret+`"}`, func(room.View) {})
		return newTimedClass(t, links["present"])
	}
	cmd := exec.Command(earlier, "serve", "--demo", "--class", "--class-code", "ABC234", "--listen", "127.0.0.1:0")
	cmd.Dir = filepath.Dir(earlier)
	before := newTimedClass(t, strings.Fields(startCommand(t, cmd))[1]+"&p=lesson&s=first-light&of=informer")
	now, withOwn := withPlan(lessons.String()), withPlan(own.String())
	// The baseline's plan has an exercise after its third lesson.
	for Eval[bool](before.presenter, `!location.hash.includes('resync') || !location.hash.includes('step=5')`) {
		for _, c := range []*timedClass{before, now, withOwn} {
			c.step(t)
		}
	}
	for _, p := range []int{50, 90} {
		was := before.percentile(p)
		t.Logf("percentile %d of %d steps: %v in the baseline, ratio %.2f with the same lessons, and %.2f with a new own scenario every four steps",
			p, len(now.took), was, now.percentile(p).Seconds()/was.Seconds(), withOwn.percentile(p).Seconds()/was.Seconds())
	}
	if 10*now.percentile(50) > 12*before.percentile(50) {
		t.Error("want a median of at most 1.2 times the baseline's")
	}
}
