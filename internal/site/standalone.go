package site

import (
	"io/fs"

	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/screen/start"
)

// standaloneName is the name of a lesson's standalone file in its folder.
const standaloneName = "embed.html"

// appURL returns the URL of the web app, or "" if the site's URL is unknown. A standalone file is
// copied to other sites, so it cannot have a relative link.
func (s *site) appURL() string {
	if s.Base == "" {
		return ""
	}
	return s.Base + v1
}

// standalone writes a lesson as one HTML file into its folder.
func (s *site) standalone(folder string, doc *standalone.Doc) {
	s.tree.Put(folder+standaloneName, []byte(doc.HTML(s.shared)))
}

// startHere reads the assets of all standalone files, and writes the file of "Start here" unless lessons are selected.
func (s *site) startHere() (err error) {
	if packed, missing := fs.ReadFile(s.Web, listing.File); missing == nil {
		if s.listings, err = listing.Parse(string(packed)); err != nil {
			return err
		}
	}
	if s.shared, err = standalone.ReadAssets(s.Web); err != nil || s.Only != nil || s.EmbedOnly {
		return err
	}
	for _, lang := range s.langs {
		s.standalone(lessonFolder(lang, start.PageName), start.Standalone(0, start.Steps()-1, lang, s.appURL()))
	}
	return nil
}
