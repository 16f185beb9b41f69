package site

import (
	"cmp"
	"fmt"
	"html/template"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/load/loadfile"
	"github.com/informerscope/informerscope/internal/figure/film"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/course/corepath"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/site/lessonfiles"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/scenarios/versions"
)

// lessonPage is what a lesson's page is made of.
type lessonPage struct {
	page
	Lesson   *scenarios.Lesson
	Question template.HTML
	Verified string // on which client-go; "" is on none
	// Otherwise says which client-go does otherwise, and why; "" is none.
	Otherwise template.HTML
	Panels    []panel
	Cover     panel // represents the lesson in the gallery and in link previews
	Preview   panel // at the top of the page; reveals no answer
	Next      *link
	Before    []link // to know first
	Sources   []link
	Minutes   int
	Script    string // its text, beside the page
	Own       bool   // of the folder of --scenarios
}

// panel is a step that matters: its picture, and what is said there.
type panel struct {
	Step           int
	Name           string
	SVG, Dark, PNG string // beside the page
	W, H           int
	Alt            string
	Said           template.HTML
	Chapter        string // that it opens
	Asks           []question
	App            string // this moment in the program
}

// question is asked on the way to a panel.
type question struct {
	Text    template.HTML
	Options []option
}

type option struct {
	Text, Why template.HTML
	Right     bool
}

type link struct{ Text, Href string }

// lessonFolder is where a lesson's page lies.
func lessonFolder(lang, id string) string { return langFolder(lang) + "s/" + id + "/" }

// lesson writes all that there is of one lesson.
func (s *site) lesson(l *scenarios.Lesson) error {
	engine := l.Engines[len(l.Engines)-1]
	f, err := lessonfiles.Record(l)
	if err != nil {
		return err
	}
	for _, lang := range s.langs {
		folder := lessonFolder(lang, l.ID)
		p := lessonPage{page: s.page(lang, folder+"index.html"), Lesson: l, Minutes: l.Minutes()}
		p.Own = !l.Ours()
		if proof, ok := l.Verified(engine); ok {
			p.Verified = proof.On()
			if on, why := versions.Otherwise(lang, l); len(on) > 0 {
				p.Otherwise = rich(p.T("lesson.otherwise", "versions", strings.Join(on, ", "), "why", why))
			}
		}
		p.Title = p.lessonLink(l).Text
		p.Description = cmp.Or(text.Plain(l.Text(lang, "question")), p.Title)
		p.Question = rich(l.Text(lang, "question"))
		for _, src := range l.Sources {
			href, _ := scenarios.SourceURL(src)
			p.Sources = append(p.Sources, link{src, href})
		}
		for _, b := range l.Before() {
			p.Before = append(p.Before, p.lessonLink(b))
		}
		if n := cmp.Or(corepath.Next(l), scenarios.Next(l)); n != nil && !p.Own {
			p.Next = new(p.lessonLink(n))
		}
		if corepath.Position(l)+1 == corepath.Recap.Position() {
			p.Next = new(p.stopLink(corepath.Recap))
		}
		if err := s.script(&p); err != nil {
			return err
		}
		if err := s.images(f, lang, folder); err != nil {
			return err
		}
		if s.EmbedOnly {
			if err := s.redirect(p.page, p.Start()); err != nil {
				return err
			}
			continue
		}
		s.standalone(folder, export.Standalone(f, 0, min(f.Last(), standalone.MaxSteps-1), route.Hash{Lang: lang, Src: p.OwnSource()}, s.appURL(), s.listings, !f.Lesson.Ours()))
		s.panels(&p, f)
		p.Picture = folder + p.Cover.PNG
		p.OEmbed = s.oEmbed(&p)
		if err := s.render(folder+"index.html", "lesson.html", p); err != nil {
			return err
		}
		// The web app prints the handout. Its title must not be the lesson's, which can state an answer.
		handout := s.page(lang, folder+"handout.html")
		handout.Title = p.T("handout.title")
		if err := s.redirect(handout, p.App("p=handout&"+p.named())); err != nil {
			return err
		}
	}
	return nil
}

// script lays the lesson's text beside its pages, and of one's own the translations that there are, for the page to
// find.
func (s *site) script(p *lessonPage) error {
	id := p.Lesson.ID
	data := s.ownFiles[id+".iq"]
	if !p.Own {
		text, err := scenarios.Files(id + ".iq")
		if err != nil {
			return err
		}
		data = []byte(text)
	}
	for _, lang := range scenarios.Languages[1:] {
		if words := s.ownFiles[id+"."+lang+".md"]; p.Own && words != nil {
			s.tree.Put(lessonFolder(p.Lang, id)+id+"."+lang+".md", words)
		}
	}
	p.Script = id + ".iq"
	s.tree.Put(lessonFolder(p.Lang, id)+p.Script, data)
	return nil
}

// OwnSource is the address of a lesson that the program does not have, seen from the program.
func (p lessonPage) OwnSource() string {
	if !p.Own {
		return ""
	}
	return up(v1) + lessonFolder(p.Lang, p.Lesson.ID) + p.Script
}

// named is how a link of the program names the lesson.
func (p lessonPage) named() string {
	if src := p.OwnSource(); src != "" {
		return "src=" + template.URLQueryEscaper(src)
	}
	return "s=" + p.Lesson.ID
}

// Foot does not say of a lesson of one's own what holds of the course.
func (p lessonPage) Foot() string {
	if p.Own {
		return "foot.own"
	}
	return p.page.Foot()
}

// panel describes step n and its images.
func (p lessonPage) panel(f *film.Film, n int) panel {
	pic := f.Frame(n, film.Look{Lang: p.Lang})
	t := tell.Teller{Say: text.For(p.Lang).Text, Lang: p.Lang}
	caption := cmp.Or(t.Tale(tell.Moment{Line: f.Line, Step: n, State: f.At(n), Run: f.Run}), p.Lesson.Text(p.Lang, "question"), p.Title)
	no := strconv.Itoa(n)
	return panel{
		Step: n, Name: f.Name(n, p.Lang), Said: rich(caption), Alt: film.Plain(caption), App: p.App(p.named() + "&step=" + no),
		SVG: no + ".svg", Dark: no + "-dark.svg", PNG: no + ".png", W: int(pic.W), H: int(pic.H),
	}
}

// Start links to the beginning of the lesson in the web app.
func (p lessonPage) Start() string { return p.App(p.named()) }

// panels fills in the key steps, the preview and the cover.
func (s *site) panels(p *lessonPage, f *film.Film) {
	p.Preview = p.panel(f, lessonfiles.Preview(f))
	chapter, last := "", -1
	for _, n := range f.Panels() {
		at := p.panel(f, n)
		if c := f.Run.Steps[n].Chapter; c != "" && c != chapter {
			at.Chapter, chapter = p.Lesson.Text(p.Lang, c), c
		}
		for k := last + 1; k <= n; k++ {
			if g := f.Run.Steps[k].Gate; g != nil {
				at.Asks = append(at.Asks, asked(p.Lesson, p.Lang, g))
			}
		}
		last = n
		p.Panels = append(p.Panels, at)
	}
	p.Cover = p.Panels[len(p.Panels)-1]
	for _, at := range p.Panels {
		if at.Step >= course.Cover(p.Lesson) {
			p.Cover = at
			break
		}
	}
	s.covers.Store(p.Lang+p.Lesson.ID, p.Cover)
}

// asked is a question as the page shows it, in the order of its answers there.
func asked(l *scenarios.Lesson, lang string, g *scenarios.Gate) question {
	q := question{Text: rich(l.Text(lang, g.ID))}
	options := l.Options(lang, g.ID)
	for _, i := range g.Order() {
		q.Options = append(q.Options, option{Text: rich(options[i]), Why: rich(l.Why(lang, g.ID, i)), Right: i == 0})
	}
	return q
}

// images writes a lesson's images in one language. An embed-only folder has no use for
// the overview sheet or the compact images.
func (s *site) images(f *film.Film, lang, folder string) error {
	fonts := <-s.fonts
	defer func() { s.fonts <- fonts }()
	for name, render := range lessonfiles.Images(f, lang) {
		if s.EmbedOnly && (strings.HasPrefix(name, "sheet.") || strings.HasSuffix(name, "-embed.svg")) {
			continue
		}
		data, err := render(fonts, s.Scale)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		s.tree.Put(folder+name, data)
	}
	return nil
}

// lessonTitle returns the lesson's title, or its id if it has none.
func lessonTitle(l *scenarios.Lesson, lang string) string { return cmp.Or(l.Text(lang, "title"), l.ID) }

// readOwn reads the lessons of a folder, with the translations beside them, and says what is wrong with the
// first that is not fit to be shown.
func (s *site) readOwn(dir string) (own []*scenarios.Lesson, err error) {
	if dir == "" {
		return nil, nil
	}
	names, err := filepath.Glob(filepath.Join(dir, "*.iq"))
	if err != nil {
		return nil, err
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("--scenarios %s: no .iq files found in this folder", dir)
	}
	slices.Sort(names)
	s.ownFiles = map[string][]byte{}
	for _, name := range names {
		data, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		if loadfile.Is(string(data)) {
			s.Progress(name + ": skipped, because a load scenario is not a lesson; open it in the web app and share its link")
			continue
		}
		l, err := scenarios.Parse(name, string(data))
		if err != nil {
			return nil, err
		}
		if scenarios.Find(l.ID) != nil || slices.ContainsFunc(own, func(o *scenarios.Lesson) bool { return o.ID == l.ID }) {
			return nil, fmt.Errorf("%s: the id %q is already used by another lesson; choose a different id", name, l.ID)
		}
		for _, lang := range scenarios.Languages[1:] {
			file := strings.TrimSuffix(name, ".iq") + "." + lang + ".md"
			if words, err := os.ReadFile(file); err == nil {
				if err := l.Translate(file, lang, string(words)); err != nil {
					return nil, err
				}
				s.ownFiles[l.ID+"."+lang+".md"] = []byte(scenarios.TranslationWithoutComments(string(words)))
				for _, lack := range l.Untold() {
					s.Progress(lack)
				}
			}
		}
		if bad := l.Check(); len(bad) > 0 {
			return nil, fmt.Errorf("%s: assertion failed: %s; run \"informerscope check %[1]s\" for details", name, bad[0])
		}
		own = append(own, l)
		s.ownFiles[l.ID+".iq"] = []byte(scenarios.WithoutComments(string(data)))
	}
	return own, nil
}
