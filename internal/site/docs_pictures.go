package site

import (
	"io/fs"
	"path"
	"regexp"

	"github.com/informerscope/informerscope/scenarios"
)

// previewPicture shows the running graph. It is the link preview of the pages that have no picture of their own.
const previewPicture = "home.png"

// docImage matches an image of the manual. Its groups are the file's name and the other attributes.
var docImage = regexp.MustCompile(`<img src="(?:\.\./)*pictures/([^"]+)"([^>]*)>`)

// pictureURL returns the path of one of the manual's pictures in the site.
func pictureURL(lang, name string) string { return langFolder(lang) + "docs/pictures/" + name }

// docPictures copies the manual's pictures in every language.
func (s *site) docPictures() error {
	for _, lang := range scenarios.Languages {
		names, err := fs.Glob(s.Docs, "docs/"+langFolder(lang)+"pictures/*")
		if err != nil {
			return err
		}
		for _, name := range names {
			data, err := fs.ReadFile(s.Docs, name)
			if err != nil {
				return err
			}
			s.tree.Put(pictureURL(lang, path.Base(name)), data)
		}
	}
	return nil
}

// withSitePictures points a page's images at their copies. Each image links to itself, for small screens.
func withSitePictures(body string) string {
	return docImage.ReplaceAllString(body, `<a href="pictures/$1"><img src="pictures/$1"$2></a>`)
}
