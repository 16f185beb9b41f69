package router_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// A translation says what it lacks, or why it cannot be read.
func TestATranslationSaysWhatItLacks(t *testing.T) {
	p := opened("#p=edit")
	p.Update(noon, editor.Typed{Text: "id: x\nworkers: W1\n\n@nobody Nobody waits.\n\nAdd a\n@owed a waits.\n", Line: 1})
	p.Update(noon, effect.Rang{Name: "edit"})
	p.Update(noon, editor.Translate{})
	for prose, want := range map[string]string{"# owed\na 在等。": "Not translated yet: nobody.", "# owd\na": `"owd" is not an id of x`, "# nobody\n没有人在等。\n\n# owed\na 在等。": ""} {
		p.Update(noon, editor.TypedTranslation{Text: prose})
		p.Update(noon, effect.Rang{Name: "edit"})
		if got := p.Tell(p.Editor.Model.Lacks); want == "" && got != "" || !strings.Contains(got, want) {
			t.Errorf("of %q it says %q, want %q", prose, got, want)
		}
	}
}

// What was translated is there again when the page is loaded again, and only with the text that it is of.
func TestATranslationStaysWithItsText(t *testing.T) {
	const typed, prose = "id: x\nworkers: W1\n\nAdd a\n@owed a waits.\n", "# owed\na 在等。\n"
	kept := map[string]string{}
	does := func(p *router.Router, m screen.Msg) {
		for _, e := range p.Update(noon, m) {
			if k, ok := e.(effect.Keep); ok {
				kept[k.Name] = k.Text
			}
		}
	}
	reads := func(hash string) *router.Router {
		p := router.New(screen.Env{Text: text.In, Kept: func(name string) string { return kept[name] }})
		does(p, screen.Opened{Hash: hash})
		return p
	}
	p := reads("#p=edit")
	does(p, editor.Typed{Text: typed, Line: 1})
	does(p, effect.Rang{Name: "edit"})
	does(p, editor.Translate{})
	does(p, editor.TypedTranslation{Text: prose})
	does(p, effect.Rang{Name: "edit"})
	does(p, effect.Rang{Name: "pack"})
	if p = reads("#p=edit"); p.Editor.Model.Text != typed || p.Editor.Model.Prose != prose {
		t.Errorf("loaded again it has %q and %q, want %q and %q", p.Editor.Model.Text, p.Editor.Model.Prose, typed, prose)
	}
	does(p, editor.Typed{Text: strings.Replace(typed, "id: x", "id: y", 1), Line: 1})
	does(p, effect.Rang{Name: "edit"})
	does(p, effect.Rang{Name: "pack"})
	kept[editor.TextKey] = "id: another\nworkers: W1\n\nAdd a\n"
	if p = reads("#p=edit"); p.Editor.Model.Prose != "" {
		t.Errorf("another text has the translation %q", p.Editor.Model.Prose)
	}
	p = reads("#p=edit&s=first-light")
	does(p, editor.Translate{})
	does(p, editor.TypedTranslation{Text: p.Editor.Model.Prose + "\n"})
	does(p, effect.Rang{Name: "edit"})
	does(p, effect.Rang{Name: "pack"})
	was := p.Editor.Model.Prose
	if p = reads(p.CurrentLink()); p.Editor.Model.Prose != was {
		t.Errorf("a lesson's translation that was edited is lost: its address is %s", p.CurrentLink())
	}
}

// A link carries the translation with the text, as long as it has room for both; one that is still the English that it
// begins with is none.
func TestALinkCarriesTheTranslation(t *testing.T) {
	p := newPlayer()
	packed := func(msgs ...screen.Msg) (pack editor.Compress) {
		for _, m := range msgs {
			for _, e := range p.Update(noon, m) {
				if e, ok := e.(editor.Compress); ok {
					pack = e
				}
			}
		}
		return pack
	}
	const text, prose = "id: mine\ntitle: Mine\n\n@owed a is owed.\n\nAdd a\n", "# title\n我的\n\n# owed\n欠 a 一次。\n"
	pack := packed(screen.Opened{Hash: "#p=edit&lang=zh"}, editor.Typed{Text: text, Line: 1}, effect.Rang{Name: "edit"}, editor.Translate{}, effect.Rang{Name: "pack"})
	if pack.Text != text || pack.Prose != "" {
		t.Errorf("nothing is translated yet, and packed are %q and %q", pack.Text, pack.Prose)
	}
	pack = packed(editor.TypedTranslation{Text: prose}, effect.Rang{Name: "edit"}, effect.Rang{Name: "pack"})
	if pack.Text != text || pack.Prose != prose {
		t.Errorf("packed are %q and %q, want %q and %q", pack.Text, pack.Prose, text, prose)
	}
	half := strings.Repeat("x", editor.MaxLink/2)
	for _, c := range []struct {
		text, prose, want string
		long, alone       bool
	}{
		{"abc", "def", "&iq=abc&md=def&", false, false},
		{half, half, "&iq=" + half + "&md=" + half + "&", false, false},
		{half, half + "x", "&iq=" + half + "&lang", false, true},
		{"abc", "", "&iq=abc&lang", false, false},
		{half + half + "x", "def", "&lang", true, false},
	} {
		pack = packed(editor.TypedTranslation{Text: p.Editor.Model.Prose + "\n"}, effect.Rang{Name: "edit"}, effect.Rang{Name: "pack"})
		p.Update(noon, editor.Compressed{N: pack.N, Text: c.text, Prose: c.prose})
		link := p.Share.Address(false)
		if !strings.Contains(link, c.want) || strings.Contains(link, "md=") != strings.Contains(c.want, "md=") || p.Editor.Model.Long != c.long || p.Editor.Model.Alone != c.alone {
			t.Errorf("of %d and %d bytes: too long: %v, alone: %v, want %v, %v; the link is %.200s", len(c.text), len(c.prose), p.Editor.Model.Long, p.Editor.Model.Alone, c.long, c.alone, link)
		}
	}
}

// A translation that lies beside the text is had before anybody can save another in its place: in every language, while
// one types, and when one comes back; where it is not known whether there is one, that is said.
func TestTheEditorNeverLosesATranslation(t *testing.T) {
	const src, prose = "lessons/mine.iq", "# title\n我的\n"
	lacks := func(p *router.Router) string { return p.Tell(p.Editor.Model.Lacks) }
	opens := func(t *testing.T) (*router.Router, string) {
		p := newPlayer()
		p.Update(noon, screen.Opened{Hash: "#p=edit&lang=en&src=" + src})
		asked := ""
		for _, e := range p.Update(noon, readAs(1, "mine.iq")) {
			if b, ok := e.(files.Beside); ok {
				asked = b.URL
			}
		}
		if !p.Editor.Model.Asks || !strings.HasSuffix(asked, "/lessons/mine.zh.md") {
			t.Fatalf("whoever reads English opens a text: it asks for %q, want mine.zh.md", asked)
		}
		return p, p.Editor.Model.Text
	}
	came := files.Translation{From: src, Name: "mine.zh.md", Text: prose}
	after := func(msgs ...screen.Msg) func(*testing.T) *router.Router {
		return func(t *testing.T) *router.Router {
			p, text := opens(t)
			for _, m := range msgs {
				if typed, ok := m.(editor.Typed); ok {
					m = editor.Typed{Text: text + typed.Text, Line: 1}
				}
				p.Update(noon, m)
			}
			return p
		}
	}
	for name, play := range map[string]func(*testing.T) *router.Router{
		"at once":                     after(came),
		"while one types":             after(editor.Typed{Text: "\n\nAdd b\n", Line: 1}, effect.Rang{Name: "edit"}, came),
		"while one looks for it":      after(editor.Translate{}, editor.TypedTranslation{Text: "# title\nx"}, came),
		"and one comes back":          after(came, screen.Opened{Hash: "#"}, screen.Opened{Hash: "#p=edit"}),
		"while one is elsewhere":      after(screen.Opened{Hash: "#"}, came, screen.Opened{Hash: "#p=edit"}),
		"and the text cannot be read": after(editor.Typed{Text: "\nnonsense\n", Line: 1}, effect.Rang{Name: "edit"}, came),
	} {
		if p := play(t); p.Editor.Model.Prose != prose || p.Editor.Model.Asks {
			t.Errorf("%s: the translation is %q, want %q", name, p.Editor.Model.Prose, prose)
		}
	}
	p := after(editor.Translate{})(t)
	if takes := p.Update(noon, screen.Take{What: "md"}); p.Editor.Model.Prose != "" || len(takes) > 1 || lacks(p) != p.T("edit.asks") {
		t.Errorf("before the translation came it has %q, saves %v and says %q", p.Editor.Model.Prose, takes, lacks(p))
	}
	p.Update(noon, files.Translation{From: src, Name: "mine.zh.md", Why: "Failed to fetch"})
	if !strings.Contains(lacks(p), "Could not check whether the translation mine.zh.md exists: Failed to fetch") || !strings.HasPrefix(p.Editor.Model.Prose, "# title") {
		t.Errorf("of a server that does not answer it says %q, and begins with %q", lacks(p), p.Editor.Model.Prose)
	}
	p.Update(noon, files.FileChosen{Name: "mine.zh.md", Size: len(prose)})
	p.Update(noon, files.FileRead{N: reading(p), Name: "mine.zh.md", File: &files.File{Name: "mine.zh.md", Text: prose}, Err: errors.New("not a scenario")})
	if p.Editor.Model.Prose != prose || strings.Contains(lacks(p), "Could not check") || p.Editor.Model.File == nil {
		t.Errorf("the translation was opened: it has %q, and says %q", p.Editor.Model.Prose, lacks(p))
	}
	p = after(files.Translation{From: src, Name: "mine.zh.md", Text: "<!doctype html>"})(t)
	if p.Editor.Model.Prose != "" || lacks(p) != "" {
		t.Errorf("a host answers with a page of its own: it has %q, and says %q", p.Editor.Model.Prose, lacks(p))
	}
	p = newPlayer()
	p.Update(noon, readAs(0, "mine.iq"))
	p.Update(noon, screen.Opened{Hash: "#p=lesson&s=mine&src=file&lang=zh"})
	p.Update(noon, files.FileChosen{Name: "mine.zh.md", Size: len(prose)})
	p.Update(noon, files.FileRead{N: reading(p), Name: "mine.zh.md", File: &files.File{Name: "mine.zh.md", Text: prose}, Err: errors.New("not a scenario")})
	if got := p.LessonShown().Text("zh", "title"); got != "我的" {
		t.Errorf("the reader's own lesson got its translation: its title is %q, %s", got, p.Notice())
	}
	p.Update(noon, screen.Opened{Hash: "#p=edit&src=file"})
	if p.Editor.Model.Prose != prose {
		t.Errorf("the reader's own lesson has a translation, and the editor has %q", p.Editor.Model.Prose)
	}
	p = after(came, screen.Take{What: "iq"})(t)
	if got := p.Tell(p.Editor.Model.Said); !strings.Contains(got, "separate file") {
		t.Errorf("the text was saved, and there is a translation: it says %q", got)
	}
}

// While the reader is asked, and when the file did not come, the link says what was asked for, and no more.
func TestALinkToAnotherSiteStaysAsItIs(t *testing.T) {
	for _, link := range []string{"#p=lesson&step=3&src=https%3A%2F%2Felsewhere.example%2Fmine.iq", "#embed&p=lesson&s=mine&step=3&engine=atomic&src=https%3A%2F%2Felsewhere.example%2Fmine.iq"} {
		p := newPlayer()
		p.Update(noon, screen.Opened{Hash: link})
		p.Update(noon, router.Language{To: "zh"})
		if got := p.CurrentLink(); got != link+"&lang=zh" {
			t.Errorf("while the reader is asked the address is %s, want %s&lang=zh", got, link)
		}
		p.Update(noon, files.Agree{})
		p.Update(noon, files.FileLost{Name: "mine.iq", Why: "HTTP 500", Site: "elsewhere.example"})
		if got := p.CurrentLink(); got != link+"&lang=zh" {
			t.Errorf("the file did not come: the address is %s, want %s&lang=zh", got, link)
		}
	}
}
