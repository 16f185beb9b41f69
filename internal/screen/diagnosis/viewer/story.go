package viewer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/story"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// told is the selection in the Story tab.
type told struct {
	object story.Object // its First is nil if none is selected
	test   string       // the name of the test at whose end the story stops, or ""

	reconcile, compared story.Reconcile // the zero values let the story choose
	function            int             // one of the path's functions, from 1, shown whole; 0 shows the marked ones
	allLines, allEvents bool
	allMessage          bool
	field               string // whose statements are shown in place of the marked lines, or ""

	timeline analysis.ReconcileID // what the other tabs had selected when the story was chosen
}

// stories has the results that take a pass over the recording, for one language.
type stories struct {
	*story.Teller
	lang       string
	unfinished []*story.Story

	testName string
	test     story.Test
	touched  []*story.Story
	failure  *story.Failure // nil unless the test failed, or called only helpers

	current *story.Story
	linesOf [2]story.Reconcile
	lines   *story.Lines
}

// teller returns the stories of the loaded processes, and of the selected test.
func (m *Model) teller() *stories {
	s := &m.stories
	if lang := cmp.Or(m.lang, "en"); s.Teller == nil || s.lang != lang {
		*s = stories{Teller: story.New(m.analyses(), lang), lang: lang}
		s.unfinished = s.Unfinished()
	}
	if s.testName != m.told.test {
		s.testName, s.test, s.touched, s.failure, s.current = m.told.test, story.Test{}, nil, nil, nil
		if test, err := s.FindFailure(s.testName); err == nil && s.testName != "" {
			s.test, s.touched = test, s.Touched(test)
			if f := s.Failure(test); test.Bad() || !f.HasReconciles {
				s.failure, s.touched = f, f.Stories
			}
		}
	}
	return s
}

// story returns the story of the selected object, or nil.
func (m *Model) story() *story.Story {
	s, o := m.teller(), m.told.object
	switch {
	case o.First == nil:
		return nil
	case s.current != nil && s.current.Object == o:
	case s.test.Process != nil:
		s.current = s.Tell(s.BriefIn(s.test, o))
	default:
		s.current = s.Tell(s.Brief(o, story.End))
	}
	return s.current
}

// showsFailure reports whether the lines are those that explain a test's failure, because the user chose no others.
func (m *Model) showsFailure() bool {
	f, chosen := m.teller().failure, m.told.reconcile
	isFirst := f != nil && (len(f.Stories) == 0 || f.Stories[0].Object == m.told.object)
	return isFirst && (chosen.Process == nil || chosen == f.Reconcile)
}

// toldReconcile returns the reconcile whose lines are shown.
func (m *Model) toldReconcile() story.Reconcile {
	if m.showsFailure() {
		return m.teller().failure.Reconcile
	}
	if s := m.story(); s != nil && m.told.reconcile.Process == nil {
		return s.Last
	}
	return m.told.reconcile
}

func (m *Model) toldLines() *story.Lines {
	if m.showsFailure() && m.told.compared.Process == nil {
		return m.teller().failure.Lines
	}
	s, of := m.teller(), [2]story.Reconcile{m.toldReconcile(), m.told.compared}
	if s.lines == nil || s.linesOf != of {
		s.linesOf, s.lines = of, s.Lines(of[0], of[1])
	}
	return s.lines
}

// listed returns the objects of the selected test, or else those that are not finished.
func (m *Model) listed() []*story.Story {
	if s := m.teller(); s.test.Process != nil {
		return s.touched
	}
	return m.teller().unfinished
}

// selectTest opens the story of a test's first object. Without a name, it opens the first unfinished object.
func (m *Model) selectTest(name string) {
	m.told, m.tab = told{test: name, timeline: m.reconcile}, storyTab
	m.selectListed(0)
}

func (m *Model) selectListed(i int) {
	if list := m.listed(); i >= 0 && i < len(list) {
		m.told, m.tab = told{object: list[i].Object, test: m.told.test, timeline: m.reconcile}, storyTab
	}
}

// selectDefaultStory starts from a failed test, or from an unfinished object if there is no warning.
func (m *Model) selectDefaultStory() {
	switch failures := m.teller().Failures(); {
	case m.asking():
	case len(failures) > 0:
		m.selectTest(failures[0].Name)
	case len(m.listed()) > 0 && (len(m.findings) == 0 || m.findings[0].Severity != analysis.Warning):
		m.selectTest("")
	}
}

// enterStory takes over the key and the reconcile that the other tabs have selected since.
func (m *Model) enterStory() {
	if m.key == 0 || m.told.object.First != nil && m.told.timeline == m.reconcile {
		return
	}
	m.told = told{object: m.teller().ObjectOfKey(m.a, m.key), timeline: m.reconcile}
	if m.reconcile != 0 {
		m.told.reconcile = story.Reconcile{Process: m.a, ID: m.reconcile}
	}
}

// followStory selects the story's reconcile, and its process, for the other tabs too.
func (m *Model) followStory() {
	if m.tab != storyTab {
		return
	}
	r := m.toldReconcile()
	if r.Process != nil && r.Process != m.a {
		kept := selection{applied: true, automatic: m.automatic, missing: m.missing, tab: storyTab, told: m.told}
		m.process, m.selection = m.peers[slices.Index(m.analyses(), r.Process)], kept
		m.examine()
	}
	// An embed has no Story tab, so the default story leaves the default finding selected.
	if r.ID != m.reconcile && (!m.automatic || m.finding.Kind == "") {
		m.selectReconcile(r.ID)
	}
	m.told.timeline = m.reconcile
}

// toldEvents returns the places in the history of the events that are reconciles.
func (m *Model) toldEvents() (places []int) {
	if s := m.story(); s != nil {
		for i, e := range s.History {
			if e.Kind == "reconcile" {
				places = append(places, i)
			}
		}
	}
	return places
}

// toldEvent returns the place in the history of the event that includes the shown reconcile, or -1.
func (m *Model) toldEvent() int {
	r := m.toldReconcile()
	for _, i := range m.toldEvents() {
		// An event names the last of the reconciles that it folds.
		if its := m.story().History[i].Reconcile; its.Process == r.Process && its.ID >= r.ID {
			return i
		}
	}
	return -1
}

// reconcileOf returns the reconcile of an event in the history, or the zero Reconcile.
func (m *Model) reconcileOf(event int) story.Reconcile {
	if s := m.story(); s != nil && event >= 0 && event < len(s.History) {
		return s.History[event].Reconcile
	}
	return story.Reconcile{}
}

// canDraw reports whether the control loop diagram can show a moment of a story.
func (p *process) canDraw(at story.Moment) bool {
	return at.Process == p.a && at.ID != 0 && !p.a.IsDirect(at.ID)
}

// actOnStory handles the controls of the Story tab. It returns 0 for other messages.
func (m *Model) actOnStory(msg Msg, n int) Effect {
	t := &m.told
	switch msg.Action {
	case "test":
		m.selectTest(msg.Value)
		return PushLink
	case "object":
		m.selectListed(n)
		return PushLink
	case "failure-moment":
		if f := m.teller().failure; f != nil && m.canDraw(f.Moment) {
			m.selectOccurrenceNear(m.a.At(f.Moment.Seq))
			m.selectReconcile(f.Moment.ID)
			m.zoomTo(f.Moment.ID)
			m.showMoment(f.Moment.Seq)
			t.timeline = m.reconcile // the Story tab stays at the failure
		}
		return PushLink
	case "next-object":
		m.selectListed(n + slices.IndexFunc(m.listed(), func(s *story.Story) bool { return s.Object == t.object }))
	case "next-told":
		places := m.toldEvents()
		i := slices.Index(places, m.toldEvent()) + n
		if i < 0 || i >= len(places) {
			return 0
		}
		n = places[i]
		fallthrough
	case "told":
		t.reconcile, t.compared, t.function, t.field = m.reconcileOf(n), story.Reconcile{}, 0, ""
	case "compare":
		t.compared = m.reconcileOf(n)
	case "function":
		t.function = n
	case "field":
		t.field = msg.Value
	case "all-lines":
		t.allLines = true
	case "all-message":
		t.allMessage = true
	case "all-events":
		t.allEvents = true
	default:
		return 0
	}
	return SaveLink
}

// objectName is how a link names an object: "RESOURCE/KEY".
func objectName(o story.Object) string { return o.Resource + "/" + o.Key }

// addStory adds the test and the object to a link.
func (s *selection) addStory(l *link.Link) {
	l.Tab, l.Test = storyTab, s.told.test
	if o := s.told.object; o.First != nil && len(o.Key) <= maxLinkedKey {
		l.Object = objectName(o)
	}
}

// joinedLink returns a link to the story in all processes. It opens at the last reconcile.
func (m *Model) joinedLink() link.Link {
	l := link.Link{Source: m.source, Process: link.AllProcesses}
	m.addStory(&l)
	return l
}

// applyStory selects the test and the object that a link names, or else the story of the selected key.
func (m *Model) applyStory(l link.Link) {
	if m.tab = storyTab; l.Test == "" && l.Object == "" {
		m.enterStory()
		return
	}
	m.selectTest(l.Test)
	s := m.teller()
	if m.told.test = s.test.Name; l.Test != "" && s.test.Process == nil {
		m.missing = true
	}
	if l.Object == "" {
		return
	}
	named := s.Objects(func(o story.Object) bool {
		return objectName(o) == l.Object || o.Key == l.Object || strings.HasSuffix(o.Key, "/"+l.Object)
	})
	if len(named) == 0 {
		m.missing = true
		return
	}
	if i := slices.IndexFunc(s.touched, func(its *story.Story) bool { return slices.Contains(named, its.Object) }); i >= 0 {
		named = []story.Object{s.touched[i].Object} // other tests' fakes have the name too
	} else if i := slices.IndexFunc(named, func(o story.Object) bool { return o.Fake != "" && slices.Contains(s.Keys(o, m.a), m.key) }); i >= 0 {
		named = named[i : i+1]
	}
	// Test binaries with an API server each can have objects with the same name.
	near := cmp.Or(s.test.Process, m.a).FirstPeer
	m.told.object = named[max(0, slices.IndexFunc(named, func(o story.Object) bool {
		return o.First == near && (len(s.Keys(o, m.a)) > 0 || objectName(o) == l.Object)
	}))]
	if l.Reconcile != "" && m.reconcile != 0 && slices.Contains(s.Keys(m.told.object, m.a), m.key) {
		m.told.reconcile = story.Reconcile{Process: m.a, ID: m.reconcile}
	}
}
