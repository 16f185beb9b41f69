package gate

import (
	"cmp"
	"errors"
	"io/fs"
	"path"
	"regexp"
	"strings"
)

// This file serves the URLs of a published site, so that a link or an embed snippet
// works on either kind of host.

// lessonURL matches a lesson's page or one of its files. It captures language, id and file name.
var lessonURL = regexp.MustCompile(`^(?:/(zh))?/s/([a-z0-9-]+)/([a-z0-9-]+\.[a-z]+)?$`)

// addSiteURLs adds the URLs that do not depend on a lesson. /v1/ is a redirect because
// the web app resolves API requests against its own URL.
func addSiteURLs(files map[string]*file) {
	for dir, hash := range map[string]string{
		"/v1/": "", "/course/": "#p=course", "/gallery/": "#p=gallery",
		"/zh/": "", "/zh/course/": "#p=course&lang=zh", "/zh/gallery/": "#p=gallery&lang=zh",
	} {
		for _, name := range []string{dir, dir + "index.html", strings.TrimSuffix(dir, "/")} {
			files[name] = redirectToApp(name, hash)
		}
	}
	for name, f := range files {
		if strings.HasPrefix(name, "/web/embed") {
			files["/v1/"+path.Base(name)] = f
		}
	}
}

// redirectToApp uses a relative URL, which also works behind a proxy that adds a path prefix.
// If hash is empty, the browser keeps the hash of the original URL.
func redirectToApp(from, hash string) *file {
	return &file{redirect: cmp.Or(strings.Repeat("../", strings.Count(from, "/")-1), "./") + hash}
}

// lessonFile returns the lesson file at urlPath, or nil if there is none.
func (g *Gate) lessonFile(urlPath string) *file {
	m := lessonURL.FindStringSubmatch(urlPath)
	if m == nil || g.lessons == nil {
		return nil
	}
	lang, id, name := m[1], m[2], m[3]
	link := "#s=" + id
	if name == "handout.html" {
		link = "#p=handout&s=" + id
	}
	isPage := name == "" || name == "index.html" || name == "handout.html"
	if isPage {
		name = id + ".iq" // only to check that the lesson exists
	}
	body, err := g.lessons(cmp.Or(lang, "en"), id, name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		g.log.Error("cannot render a lesson image", "path", logged(urlPath), "err", err)
		return nil
	case !isPage:
		return newFile(name, body)
	case lang != "":
		return redirectToApp(urlPath, link+"&lang="+lang)
	}
	return redirectToApp(urlPath, link)
}
