//go:build browser

package browser

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// guidePlan returns the example of the teaching guide.
func guidePlan(t *testing.T) string {
	guide, err := os.ReadFile(filepath.Join(Root(t), "docs/guides/teaching.md"))
	example := regexp.MustCompile("(?s)````markdown\n(.*?)````").FindSubmatch(guide)
	if err != nil || example == nil {
		t.Fatalf("the guide has no plan: %v", err)
	}
	return string(example[1])
}

// teachPlan runs serve with a plan, and returns its links by their names.
func teachPlan(t *testing.T, command, file, listen string) (links map[string]string, stop func()) {
	cmd := exec.Command(command, "serve", "--demo", "--class", "--class-code", "ABC234", "--plan", file, "--listen", listen)
	cmd.Dir, cmd.Stderr = Root(t), t.Output()
	endWithTests(cmd)
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	stop = func() {
		_ = cmd.Process.Signal(os.Interrupt)
		_ = cmd.Wait()
	}
	t.Cleanup(stop)
	links = map[string]string{}
	for lines := bufio.NewScanner(stdout); len(links) < 3 && lines.Scan(); {
		name, link, _ := strings.Cut(lines.Text(), " ")
		links[name] = strings.TrimSpace(link)
	}
	if links["speaker"] == "" {
		t.Fatalf("serve printed %v", links)
	}
	return links, stop
}

func TestTheGuidesPlanRunsFromAPhoneThroughAReloadAndARestart(t *testing.T) {
	t.Parallel()
	file, source := filepath.Join(t.TempDir(), "week3.md"), guidePlan(t)
	save := func(text string) {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	save(source)
	links, stop := teachPlan(t, binary(t), file, "127.0.0.1:0")
	quiet := []string{"WebSocket connection", "ERR_CONNECTION_REFUSED"}
	onPhone := Options{Width: 390, Height: 844, ReducedMotion: true, Allow: quiet}
	projector := Open(t, links["present"], Options{Width: 1366, Height: 768, ReducedMotion: true, Allow: quiet})
	attendee := Open(t, links["follow"]+"&lang=zh", onPhone)
	onPhone.Before = axeSource(t)
	speaker := Open(t, links["speaker"], onPhone)
	has(speaker, ".speaker-status", "attendees following: 1")
	projector.Key("p")

	// Each press waits for the step that it leads to.
	advanceTo := func(next string) {
		t.Helper()
		const shown = `document.querySelector('.speaker-contents').innerText`
		for !strings.Contains(Eval[string](speaker, `document.querySelector('.speaker-next').innerText`), next) {
			before := strconv.Quote(Eval[string](speaker, shown))
			if strings.Contains(before, "Close the vote") {
				time.Sleep(time.Second) // a press soon after a question has opened, also by a reload, is a double tap
			}
			speaker.Click("speaker-next")
			speaker.Wait(shown + ` !== ` + before)
		}
	}
	vote := func(answer string) {
		t.Helper()
		option := `[...document.querySelectorAll('.votes-here [data-answer]')].find(b => b.innerText.includes(` + strconv.Quote(answer) + `))`
		attendee.Wait(option)
		Eval[bool](attendee, `(`+option+`.click(), true)`)
		has(speaker, ".speaker-tally", "1 of 1")
		time.Sleep(afterDoubleTap)
	}
	advanceTo("Close the vote")
	has(speaker, ".speaker-notes", "billed twice")
	vote("Yes")
	speaker.Shot("speaker-view")
	if found := speaker.violations(); len(found) > 0 {
		t.Errorf("axe finds %q", found)
	}
	if Eval[bool](speaker, `document.documentElement.scrollWidth > innerWidth || document.querySelector('.speaker-buttons').getBoundingClientRect().bottom > innerHeight`) {
		t.Error("the speaker view does not fit the phone")
	}

	save(strings.Replace(source, "W2 Get", "W2 Gte", 1))
	has(speaker, ".plan-problem", "week3.md:22: unknown verb")
	if Eval[bool](projector, `document.body.innerText.includes('week3.md')`) {
		t.Error("the projector shows the plan's mistake")
	}
	save(source)
	projector.Reload()
	has(projector, ".ask .hint", "1 of 1")
	has(speaker, ".speaker-status", "attendees following: 1")
	advanceTo("Next stop: Backoff")

	stop()
	host := strings.Split(links["follow"], "/")[2]
	links, _ = teachPlan(t, binary(t), file, host)
	for page, link := range map[*Page]string{projector: links["present"], speaker: links["speaker"]} {
		Eval[bool](page, `(window.isOld = true, location.href = `+strconv.Quote(link)+`, true)`)
		page.Wait(`!window.isOld`)
	}
	has(speaker, ".speaker-status", "attendees following: 1")
	has(speaker, ".speaker-results", "0 of 1 right")
	advanceTo("Close the vote")
	vote("40 ms")
	projector.Key(kb.PageDown)
	has(speaker, ".speaker-next", "Answer: 40 ms")
	advanceTo("Next stop: Quiz")
	advanceTo("Close the vote")
	vote("")
	advanceTo("The end of the plan")
	has(projector, ".quiz .tallies", "of 1 right")
	if first := Eval[string](speaker, `document.querySelector('.speaker-results li').innerText`); !strings.Contains(first, "Our billing bug") {
		t.Errorf("the hardest question is %q", first)
	}
}

func TestADroppedPlanAnswersASecondWindowOnAStaticSite(t *testing.T) {
	t.Parallel()
	p := Open(t, Serve(t).URL+"/#p=teach&lang=en", Options{ReducedMotion: true})
	p.Wait(`document.querySelector('[data-act=download-plan]')`)
	Eval[bool](p, `(dataTransfer => (dataTransfer.items.add(new File([`+strconv.Quote(guidePlan(t))+`], 'week3.md')),
		dispatchEvent(new DragEvent('drop', {dataTransfer, cancelable: true})), true))(new DataTransfer())`)
	has(p, ".teach h1", "Week 3")
	p.Wait(`document.querySelectorAll('.stop .still svg').length === 2`)

	// A channel hears every other one of its origin, so this one stands for the window.
	Eval[bool](p, `(window.other = new BroadcastChannel('informerscope'), other.onmessage = e => window.letter = JSON.parse(e.data), other.postMessage('{"Hello":true}'), true)`)
	p.Wait(`window.letter?.Cue?.Stops.length === 4`)
	Eval[bool](p, `(other.postMessage(JSON.stringify({Tab: letter.Tab, Press: {Button: 'stop', Stop: 2}})), true)`)
	p.Wait(`letter.Cue.Notes.includes('billed twice') && location.hash.includes('stop=2')`)
	p.Reload()
	has(p, ".where", "2 of 4")
}
