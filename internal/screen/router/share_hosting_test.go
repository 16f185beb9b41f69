package router_test

import (
	"slices"
	"testing"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/text"
)

func TestShareNamesAnImageThatExistsOrSaysWhatToSave(t *testing.T) {
	const site, saved = "https://example.org/iq/", "informerscope-mine-2.svg"
	markdown := slices.IndexFunc(share.Ways, func(w share.Way) bool { return w.Name == "markdown" })
	for _, c := range []struct{ base, web, link, want string }{
		{site + "v1/", "web-01/", "src=../s/mine/mine.iq", site + "s/mine/2.svg"},
		{site + "v1/index.html?from=a/b", "web-01/", "src=../zh/s/mine/mine.iq", site + "zh/s/mine/2.svg"},
		{site + "v1/", "web-01/", "src=../drafts/mine/mine.iq", saved},
		{site + "v1/", "web-01/", "iq=packed", saved},
		{site, "", "src=s/mine/mine.iq", saved},
	} {
		p := router.New(screen.Env{Base: c.base, Web: c.web, Text: text.In})
		openWithFile(t, p, "#lang=en&step=2&"+c.link, lessonWithIDs)
		if got := p.Share.ShareWarnings(); got != nil {
			t.Errorf("%s: a plain link has the warnings %q", c.link, got)
		}
		p.Update(noon, share.ShareWay{I: markdown})
		warned := slices.Contains(p.Share.ShareWarnings(), p.T("share.saveImage", "file", saved))
		if got := p.Share.Excerpt().Picture; got != c.want || warned != (c.want == saved) {
			t.Errorf("%s: image %s, warned %v; want %s", c.link, got, warned, c.want)
		}
	}
}

func TestShareWarnsOfLocalURLs(t *testing.T) {
	for base, want := range map[string]bool{
		"http://127.0.0.1:8350/": true, "http://localhost/": true, "http://app.localhost/": true, "http://[::1]:80/": true, "file:///single.html": true,
		"https://example.org/": false, "https://127.example.org/": false, "https://notlocalhost/": false,
	} {
		p := router.New(screen.Env{Base: base, Text: text.In})
		p.Update(noon, screen.Opened{Hash: "#s=first-light&lang=en"})
		if got := slices.Contains(p.Share.ShareWarnings(), p.T("share.local")); got != want {
			t.Errorf("%s: warned %v, want %v", base, got, want)
		}
	}
}
