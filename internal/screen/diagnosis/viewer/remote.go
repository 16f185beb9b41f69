package viewer

import (
	"net/url"
	"path"

	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// A link can give the URL of a recording. As with the parameter src, a file on another site is fetched
// only if the user agrees, and without credentials.

// address resolves the URL of a recording. It returns nil if the viewer does not fetch such a URL.
func (m *Model) address(source string) (at *url.URL, foreign bool) {
	here, err := url.Parse(m.Base)
	if err == nil {
		at, err = here.Parse(source)
	}
	if err != nil || at.Scheme != "https" && at.Scheme != "http" || at.User != nil {
		return nil, false
	}
	return at, at.Scheme != here.Scheme || at.Host != here.Host
}

// canLoad reports whether the viewer can load a source without the user's help.
func (m *Model) canLoad(source string) bool {
	if !link.IsURL(source) {
		return source == link.Server || source == link.File && m.HasFiles || link.Shipped(source) != ""
	}
	at, foreign := m.address(source)
	return at != nil && (!foreign || m.agreed == source)
}

// agree loads the recording that the user was asked about.
func (m *Model) agree() Effect {
	m.agreed = m.wanted.Source
	return m.Navigate(m.wanted)
}

// Stream says how web/viewer/source.js gets the recording after a Load effect: the name of its loader,
// and the URL for that loader. Web is the URL of the app's files.
func (m *Model) Stream(web string) (loader, address string) {
	if file := link.Shipped(m.source); file != "" {
		return "remote", web + file
	}
	if at, _ := m.address(m.source); link.IsURL(m.source) && at != nil {
		return "remote", at.String()
	}
	return m.source, ""
}

// fileMessage returns one of the app's messages about a file from a URL.
func (v *view) fileMessage(key string) string {
	file, site := v.wanted.Source, ""
	if at, _ := v.address(file); at != nil {
		file, site = path.Base(at.Path), at.Host
	}
	return text.In(v.Lang, "file."+key, "file", name(file), "site", name(site), "address", name(v.wanted.Source))
}

// consent asks whether to fetch the recording that the link names.
func (v *view) consent(in *dom.Node) {
	if at, _ := v.address(v.wanted.Source); at == nil {
		in.Add("p.v-notice", v.fileMessage("address")).Set("role", "alert")
		return
	}
	in.Add("h1", v.t("remote"))
	in.Add("p", v.fileMessage("foreign")).Set("role", "alert")
	button(in, "v-primary", text.In(v.Lang, "file.agree"), "agree-recording", 0)
}
