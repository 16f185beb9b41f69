package link

import (
	"net/url"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// ChangesPage is the value of the URL parameter p that opens "Who changes what".
const ChangesPage = "changes"

// LivePage is the value of the URL parameter p that opens the Live view.
const LivePage = "live"

// IsDiagnosis reports whether the diagnosis program shows a page.
func IsDiagnosis(page string) bool { return page == Page || page == ChangesPage }

// lessonSettings are the parameters that only lessons use, and that links carry from page to page.
var lessonSettings = []string{"code", "side", "present", "pause", "skipidle", "controls", "narrate", "motion", "readonly"}

// Place is the URL fragment of a diagnosis page, or of a link from it.
type Place struct {
	Page, Lesson string
	Link
	// Namespace is the parameter ns. Only the Live view and a server's "Who changes what" have one.
	Namespace   string
	Embed       bool
	Lang, Theme string
	Watched     Watched // only a link to the Live view has it

	settings [][2]string // of lessonSettings
}

// Watched holds the objects and indexes of the Live view.
type Watched struct{ Resource, Namespace, Selector, Index string }

// ParseWatched reads the URL fragment of the Live view.
func ParseWatched(hash string) Watched {
	values := parameters(hash)
	return Watched{values.Get("res"), values.Get("ns"), values.Get("selector"), values.Get("index")}
}

func parameters(hash string) url.Values {
	values := url.Values{}
	for part := range strings.SplitSeq(strings.TrimPrefix(hash, "#"), "&") {
		name, escaped, _ := strings.Cut(part, "=")
		if value, err := url.QueryUnescape(escaped); err == nil {
			values.Set(name, value)
		}
	}
	return values
}

// ParsePlace reads a URL fragment. Every page but ChangesPage counts as Page.
func ParsePlace(hash string) Place {
	values := parameters(hash)
	p := Place{Page: Page, Link: From(values.Get)}
	if values.Get("p") == ChangesPage {
		p.Page = ChangesPage
	}
	if p.showsCluster() {
		p.Namespace = values.Get("ns")
	}
	p.Embed = values.Has("embed") && values.Get("embed") != "0" && values.Get("embed") != "false"
	for _, name := range []string{"lang", "theme"} {
		p.Set(name, values.Get(name))
	}
	for _, name := range lessonSettings {
		if value := values.Get(name); value != "" {
			p.settings = append(p.settings, [2]string{name, value})
		}
	}
	return p
}

// Set changes the language, the theme or a parameter of the Link. It returns false, and changes nothing,
// for any other name or an invalid value.
func (p *Place) Set(name, value string) bool {
	switch i := slices.Index(names[:], name); {
	case i >= 0:
		*p.fields()[i] = value
	case name == "lang" && slices.Contains([]string{"", "en", "zh"}, value):
		p.Lang = value
	case name == "theme" && slices.Contains([]string{"", "light", "dark", "hc"}, value):
		p.Theme = value
	default:
		return false
	}
	return true
}

// IsStill reports whether the link turns animations off.
func (p Place) IsStill() bool { return slices.Contains(p.settings, [2]string{"motion", "none"}) }

var presented = [2]string{"present", "1"}

// IsPresented reports whether the link is in presentation mode.
func (p Place) IsPresented() bool { return slices.Contains(p.settings, presented) }

// Presented returns the same place with or without presentation mode.
func (p Place) Presented(on bool) Place {
	p.settings = slices.DeleteFunc(slices.Clone(p.settings), func(setting [2]string) bool { return setting[0] == presented[0] })
	if on {
		p.settings = append(p.settings, presented)
	}
	return p
}

// showsCluster reports whether the page shows the server's cluster, rather than a file or a lesson.
func (p Place) showsCluster() bool {
	return p.Page == LivePage || p.Page == ChangesPage && p.Source == ""
}

// To returns another page with the same settings. A page that shows the cluster also keeps the namespace.
func (p Place) To(page string, l Link) Place {
	if page == LivePage && !p.showsCluster() {
		p.Namespace = p.Watched.Namespace
	}
	p.Page, p.Link = page, l
	if !p.showsCluster() {
		p.Namespace = ""
	}
	return p
}

// each calls f for every parameter that has a value.
func (p Place) each(f func(name, value string)) {
	all := slices.Concat([][2]string{{"p", p.Page}, {"s", p.Lesson}, {"ns", p.Namespace}}, p.settings, [][2]string{{"lang", p.Lang}, {"theme", p.Theme}})
	if w := p.Watched; p.Page == LivePage {
		all = append(all, [][2]string{{"res", w.Resource}, {"selector", w.Selector}, {"index", w.Index}}...)
	}
	for _, pair := range all {
		if pair[1] != "" {
			f(pair[0], pair[1])
		}
	}
	p.Link.Each(f)
}

// String returns the fragment with its "#".
func (p Place) String() string {
	var parts []string
	if p.Embed {
		parts = append(parts, "embed")
	}
	last := ""
	p.each(func(name, value string) { parts, last = append(parts, name+"="+url.QueryEscape(value)), value })
	if EndsLikeSentence(last) {
		parts = append(parts, "")
	}
	return "#" + strings.Join(parts, "&")
}

// EndsLikeSentence reports whether web/app/link.js could take the last character of an escaped value
// for the punctuation after a link. A final "&" protects such a value.
func EndsLikeSentence(value string) bool {
	r, _ := utf8.DecodeLastRuneInString(value)
	return strings.ContainsRune(".>`", r) || r > unicode.MaxASCII && unicode.IsPunct(r) || r == '"' && strings.Count(value, `"`)%2 == 1
}
