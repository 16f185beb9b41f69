//go:build browser

package browser

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp/kb"

	starthere "github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/scenarios"
)

// openProjector opens the presenter's page of a class at 1920×1080.
func openProjector(t *testing.T) *Page {
	url, _ := classServer(t)
	p := Open(t, url+"/#class=ABC234&lead=the-secret-of-the-presenter", Options{Width: 1920, Height: 1080, ReducedMotion: true, Allow: []string{"WebSocket connection"}})
	p.Wait(`document.querySelector('.classbar [data-act=class-code]')`)
	return p
}

// project opens a link in presentation mode.
func (p *Page) project(link string) {
	p.T.Helper()
	Eval[bool](p, fmt.Sprintf(`(location.hash = '%s&present=1') !== ''`, link))
	p.Settle()
}

// codeFault returns what is wrong with the visible code pane, or "".
const codeFault = `actions.settle().then(() => {
	const leastRows = 8, rowPx = 20;
	const pane = [...document.querySelectorAll('.side :is(.lines, .source-lines)')].find(e => e.checkVisibility());
	if (!pane) return document.querySelector('.side .remark') ? '' : 'there is no code';
	const zoom = pane.currentCSSZoom, top = pane.getBoundingClientRect().top;
	const bottom = Math.min(...[pane, pane.closest('.side')].map(e => e.getBoundingClientRect().bottom));
	const inView = row => (r => r.top >= top - 2 && r.top + rowPx * zoom <= bottom + 2)(row.getBoundingClientRect());
	const rows = Math.floor((bottom - top) / zoom / rowPx), isWhole = pane.scrollHeight * zoom <= bottom - top + 2;
	const running = [...pane.querySelectorAll('.lit, .current')];
	if (parseFloat(getComputedStyle(pane.querySelector('code')).fontSize) * zoom < 24) return 'the code is smaller than 24 px';
	if (rows < leastRows && !isWhole) return 'the pane has ' + rows + ' rows';
	return running.length > 0 && !running.some(inView) ? 'the running line is out of view' : '';
})`

// Each question gets a wrong answer, because that has the longest explanation.
func TestAProjectedLessonShowsEnoughCode(t *testing.T) {
	t.Parallel()
	for _, tab := range []string{"own", "client-go"} {
		t.Run(tab, func(t *testing.T) {
			p := openProjector(t) // a page asks each question once
			seen := map[string]bool{}
			for _, plan := range scenarios.Paths() {
				for _, l := range plan.Lessons() {
					hasTab := tab == "own" || l.Program() == nil // a control loop opens its own code for either value
					if hasTab && !seen[l.ID] {
						seen[l.ID] = true
						p.walkWithCode(l, tab)
					}
				}
			}
		})
	}
}

// walkWithCode checks the code pane at each step and question of a lesson.
func (p *Page) walkWithCode(l *scenarios.Lesson, tab string) {
	check := func(step int, when string) {
		if fault := Eval[string](p, codeFault); fault != "" {
			p.T.Errorf("%s@%d%s, code=%s: %s", l.ID, step, when, tab, fault)
		}
	}
	p.project("s=" + l.ID + "&code=" + tab)
	check(0, "")
	for step := 1; step < len(l.Items); step++ {
		p.Key(kb.PageDown)
		if gate := l.Items[step].Gate; gate != nil {
			p.Wait(`document.querySelector('.ask [data-answer]')`)
			check(step-1, " with its question")
			const wrongOption = 1
			p.Key(strconv.Itoa(slices.Index(gate.Order(), wrongOption) + 1))
		}
		p.Wait(fmt.Sprintf(`new URLSearchParams(location.hash.slice(1)).get('step') === '%d'`, step))
		check(step, "")
	}
}

// illegible lists the visible texts inside a selector that are smaller than 24 px or outside the window.
const illegible = `(selector => actions.settle().then(() => {
	const faults = document.documentElement.scrollHeight > innerHeight ? ['the page scrolls'] : [];
	for (const part of selector.split(';')) {
		const hasText = e => e.checkVisibility() && !e.closest('.sr') && [...e.childNodes].some(n => n.nodeType === Node.TEXT_NODE && n.data.trim());
		const texts = [...document.querySelectorAll(part + ', ' + part + ' *')].filter(hasText);
		if (texts.length === 0) faults.push(part + ' has no text');
		for (const e of texts) {
			const px = parseFloat(getComputedStyle(e).fontSize) * (e instanceof SVGElement ? e.getScreenCTM().a : e.currentCSSZoom);
			const box = e.getBoundingClientRect();
			if (px < 23.95) faults.push(e.textContent + ': ' + px.toFixed(1) + ' px');
			if (box.bottom > innerHeight || box.right > innerWidth) faults.push(e.textContent + ': outside the window');
		}
	}
	return faults;
}))`

// wantLegible checks the class bar and the parts, which are selectors that are separated by semicolons.
func (p *Page) wantLegible(what, parts string) {
	p.T.Helper()
	if faults := Eval[[]string](p, fmt.Sprintf("%s(%q)", illegible, ".classbar;"+parts)); len(faults) > 0 {
		p.T.Errorf("%s: %q", what, faults)
	}
}

func TestAProjectedExerciseIsLegible(t *testing.T) {
	t.Parallel()
	p := openProjector(t)
	const parts = ".task;.head h1;#stage svg;.exercise"
	for _, plan := range scenarios.Paths() {
		for _, stop := range plan.Stops {
			if stop.Exercise == nil {
				continue
			}
			p.project("p=play&ex=" + stop.Exercise.ID + "&of=" + plan.ID)
			p.wantLegible(stop.Exercise.ID, parts)
			p.Click("solve")
			p.wantLegible(stop.Exercise.ID+", solved", parts)
		}
	}
}

func TestAProjectedStartIsLegible(t *testing.T) {
	t.Parallel()
	p := openProjector(t)
	for step := range len(starthere.IDs()) {
		p.project(fmt.Sprint("p=start&of=loop&step=", step))
		p.wantLegible(fmt.Sprint("step ", step), ".start-caption;.start-picture svg")
	}
}

func TestAProjectedQuizIsLegible(t *testing.T) {
	t.Parallel()
	p := openProjector(t)
	for _, plan := range scenarios.Paths() {
		p.project("p=quiz&of=class-" + plan.ID)
		p.Wait(`document.querySelector('#quiz-still svg')`)
		for press := 0; Eval[bool](p, `document.querySelector('section.quiz') !== null`); press++ {
			if press > 100 {
				t.Fatalf("the quiz of %s does not end", plan.ID)
			}
			p.wantLegible(fmt.Sprint(plan.ID, " after ", press, " presses"), "section.quiz")
			p.Key(kb.PageDown)
			p.Settle()
		}
		p.Wait(`document.querySelector('main.quiz details')`)
		Eval[bool](p, `[...document.querySelectorAll('main.quiz details')].every(e => e.open = true)`)
		p.wantLegible(plan.ID+", closing screen", "main.quiz")
	}
}
