package handout

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/ondemand"
	"github.com/informerscope/informerscope/scenarios"
)

// This file decides which headings and captions can stand above the answers.

// addSpoilers notes the texts that give a question's answer away: its right option, and the title and the subtitle of a
// built-in lesson. The plan can be in another language than the sheet.
func (s *sheet) addSpoilers(q plan.Question) {
	for _, lang := range scenarios.Languages {
		texts := []string{q.Lesson.Options(lang, q.Gate.ID)[0]}
		if builtIn := scenarios.Find(q.Lesson.ID); builtIn != nil { // the teacher's scenario can be a copy of it
			texts = append(texts, builtIn.Text(lang, "title"), builtIn.Text(lang, "question"))
		}
		for _, spoiler := range texts {
			if spoiler = words(text.Plain(spoiler)); strings.TrimSpace(spoiler) != "" {
				s.spoilers = append(s.spoilers, spoiler)
			}
		}
	}
}

// words returns a text in lower case and without punctuation. Each word and each Han character stands between spaces,
// so that a search finds only whole words.
func words(s string) string {
	var b strings.Builder
	previous := ' '
	for _, r := range strings.ToLower(s) {
		if isUnit := unicode.IsDigit(previous) && unicode.IsLetter(r); isUnit { // 40ms is 40 ms
			b.WriteByte(' ')
		}
		previous = r
		switch {
		case isHan(r):
			b.WriteString(" " + string(r) + " ")
		case unicode.IsLetter(r) || unicode.IsDigit(r):
			b.WriteRune(r)
		default:
			b.WriteByte(' ')
		}
	}
	return " " + strings.Join(strings.Fields(b.String()), " ") + " "
}

func isHan(r rune) bool { return unicode.Is(unicode.Han, r) }

// longAnswer is the number of words from which a text is a spoiler in the heading of any stop. Shorter answers, such as
// "one" or "web", occur in headings by chance.
const longAnswer = 3

// isPrintable reports whether a heading gives no answer of the sheet away.
func (s *sheet) isPrintable(heading string) bool {
	isEmpty := strings.TrimSpace(words(heading)) == ""
	return !isEmpty && !slices.Contains(s.spoilers, words(heading)) && !s.hasLongSpoiler(heading)
}

// hasLongSpoiler reports whether a text contains a spoiler that is too long to be there by chance.
func (s *sheet) hasLongSpoiler(said string) bool {
	said = words(said)
	return slices.ContainsFunc(s.spoilers, func(spoiler string) bool {
		return strings.Contains(said, spoiler) && len(strings.Fields(spoiler)) >= longAnswer
	})
}

// nameParts gives each part its heading. Several lessons can have one topic, so a repeated topic gets a number.
func (s *sheet) nameParts() {
	total, seen := map[string]int{}, map[string]int{}
	for _, pt := range s.parts {
		pt.heading = s.headingOf(pt)
		total[pt.heading]++
	}
	for _, pt := range s.parts {
		topic := pt.heading
		isReplaced := topic != "" && topic != pt.Name
		if isReplaced && total[topic] > 1 {
			seen[topic]++
			pt.heading = s.say("handout.topic", "topic", topic, "n", strconv.Itoa(seen[topic]), "of", strconv.Itoa(total[topic]))
		}
	}
}

// headingOf returns the stop's name. If that could give an answer away, it returns the lesson's topic, or "".
func (s *sheet) headingOf(pt *part) string {
	if s.isPrintable(pt.Name) && !answersOwnQuestion(pt) {
		return pt.Name
	}
	if l := pt.Lesson(); l != nil && l.Ours() {
		if _, topic := scenarios.PartOf(l); topic != nil {
			return s.say("course." + topic.ID)
		}
	}
	return ""
}

// answersOwnQuestion is the stricter check for the questions directly below a heading. It also finds short spoilers.
func answersOwnQuestion(pt *part) bool {
	var own sheet
	for _, q := range pt.Questions() {
		// Until the translations arrive, a Chinese heading cannot be compared with the lesson's Chinese title.
		if q.Lesson.Ours() && !ondemand.Translations.Available() && strings.ContainsFunc(pt.Name, isHan) {
			return true
		}
		own.addSpoilers(q)
	}
	return slices.ContainsFunc(own.spoilers, func(spoiler string) bool { return strings.Contains(words(pt.Name), spoiler) })
}

// captionOf returns the caption of the step before a question. Once a scenario has answered a question of the sheet,
// any caption can restate that answer in other words, so only those of neededCaptions remain.
func (s *sheet) captionOf(q plan.Question, runs []run) string {
	engine := "" // a caption for all sides of a comparison
	l := q.Lesson
	if len(runs) == 1 {
		l, engine = runs[0].Lesson, runs[0].Engine
	}
	caption := l.Said(s.lang, l.Items[q.Step-1].Beat, engine)
	if s.firstAnswer(q.Lesson, q.Step-1) == 0 {
		if s.hasLongSpoiler(text.Plain(caption)) { // such as the answer of another stop
			return ""
		}
		return caption
	}
	lead, rest, hasLead := strings.Cut(strings.TrimPrefix(caption, "**"), "**")
	switch needed := neededCaptions[q.ID()]; {
	case needed == whole:
		return caption
	case needed == onlyLead && hasLead:
		return "**" + lead + "**"
	case needed == afterLead && hasLead:
		return strings.TrimSpace(rest)
	}
	return ""
}

// firstAnswer returns the first of a lesson's steps up to last that answers a question of the sheet, or 0.
func (s *sheet) firstAnswer(l *scenarios.Lesson, last int) int {
	for step, item := range l.Items[:last+1] {
		if item.Gate != nil && s.asked[plan.Question{Lesson: l, Step: step, Gate: item.Gate}.ID()] {
			return step
		}
	}
	return 0
}

// breakPages starts a new page at each question whose own words contain the answer to an earlier one on its page.
// Those words cannot be left out.
func (s *sheet) breakPages() {
	var onPage []*question
	for _, pt := range s.parts {
		for _, q := range pt.questions {
			asked := words(text.Plain(q.Lesson.Text(s.lang, q.Gate.ID)))
			q.startsPage = slices.ContainsFunc(onPage, func(earlier *question) bool {
				right := words(text.Plain(earlier.Lesson.Options(s.lang, earlier.Gate.ID)[0]))
				isRelated := earlier.Lesson == q.Lesson || len(strings.Fields(right)) >= longAnswer
				return isRelated && strings.Contains(asked, right)
			})
			if q.startsPage {
				onPage = nil
			}
			onPage = append(onPage, q)
		}
	}
}

// excerpt is a part of a caption. A caption's lead is its bold first sentence.
type excerpt int

const (
	whole excerpt = iota + 1
	onlyLead
	afterLead
)

// neededCaptions lists the later questions of built-in lessons that rely on their caption, with the part of it that
// restates no answer. The list is model-labelled. testdata/captions.golden has the texts, so that a change is noticed.
var neededCaptions = map[string]excerpt{
	"bookmark/ends":               whole,
	"conflict/version":            afterLead,
	"control-loop/third":          whole,
	"controller-fight/winner":     onlyLead,
	"delete-never-seen/order":     whole,
	"duplicate-children/wakes":    onlyLead,
	"finalizers/event":            whole,
	"forbidden/lister":            whole,
	"get-hangs/expires":           afterLead,
	"informer-order/needed":       whole,
	"nobody-saw/hears":            whole,
	"own-write/lookup":            whole,
	"owns/count":                  whole,
	"pipeline-under-load/lister":  whole,
	"requeue-after/survives":      whole,
	"resync-is-not-relist/repair": whole,
	"retry-keeps-priority/again":  whole,
	"status-loop/more":            whole,
	"the-bypass/next":             onlyLead,
	"transform-drops/tomb":        whole,
	"transform-fails/gone":        whole,
	"update-patch-apply/omit":     onlyLead,
}
