package link

import (
	"net/url"
	"strings"
)

// Sandbox is the attribute of every iframe snippet, and matches the web component's. Without
// allow-same-origin, the iframe could load the app only from a server that sends Access-Control-Allow-Origin.
// Without allow-popups-to-escape-sandbox, a tab that the iframe opens would stay sandboxed.
const Sandbox = `sandbox="allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads"`

// Snippets are the ways to put a link into another page.
type Snippets struct {
	Link, Frame, Element string
	Local                bool // the app runs on the user's own computer, so they work only there
}

// Attribute escapes the value of an HTML attribute. Hugo and Jekyll look for {{ everywhere.
var Attribute = strings.NewReplacer("&", "&amp;", `"`, "&quot;", "<", "&lt;", ">", "&gt;", "{", "&#123;")

// Snippets returns the snippets for a place. The title names what it shows. Base is the URL of the app's
// page, and web is the folder of its files, relative to that page.
func (p Place) Snippets(base, web, title string) Snippets {
	folder, _, _ := strings.Cut(base, "?")
	folder = folder[:strings.LastIndex(folder, "/")+1]
	if web == "web/" { // a site has embed.js beside the page, under a name that stays
		folder += web
	}
	p.Embed, p.settings = false, nil
	s := Snippets{Link: base + p.String(), Local: IsLocal(base)}
	attributes, title := "", Attribute.Replace(title)
	p.each(func(name, value string) {
		if name != "p" {
			attributes += " " + name + `="` + Attribute.Replace(value) + `"`
		}
	})
	if p.Page == ChangesPage && !IsURL(p.Source) { // otherwise rec=sample is the sample recording
		attributes += ` p="` + ChangesPage + `"`
	}
	s.Element = Column + "<informer-scope" + attributes + ` loading="visible" style="` + DefaultHeight().ElementStyle() + `">
  <a href="` + Attribute.Replace(s.Link) + `">` + title + `</a>
</informer-scope></div>
<script type="module" src="` + Attribute.Replace(folder) + `embed.js"></script>`
	p.Embed = true
	s.Frame = Column + `<iframe src="` + Attribute.Replace(base+p.String()) + `" title="` + title + `" width="640" height="360" loading="lazy" ` +
		Sandbox + ` allow="fullscreen; clipboard-write" style="` + DefaultHeight().FrameStyle() + `"></iframe></div>`
	return s
}

// IsLocal reports whether a URL works only on the user's own computer.
func IsLocal(address string) bool {
	u, err := url.Parse(address)
	if err != nil {
		return false
	}
	host := strings.TrimSuffix(u.Hostname(), ".")
	return u.Scheme == "file" || strings.HasSuffix("."+host, ".localhost") || host == "::1" || host == "::" || host == "0.0.0.0" ||
		strings.HasPrefix(host, "127.") && strings.Trim(host, "0123456789.") == ""
}
