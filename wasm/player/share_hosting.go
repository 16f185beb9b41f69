package player

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/ui/link"
	"github.com/informerscope/informerscope/scenarios"
)

// appFolder returns the URL of the directory that contains the app, with a trailing slash.
func (p *Player) appFolder() string {
	base, _, _ := strings.Cut(p.env.Base, "?")
	return base[:strings.LastIndex(base, "/")+1]
}

// publishedImage returns the URL of the current step's image, or "" if no server has one.
func (p *Player) publishedImage() string {
	l := p.LessonShown()
	if l == nil || p.Hash.Page != "lesson" || sharesSource(p) {
		return ""
	}
	if p.Hash.isFigure() {
		return ""
	}
	// Images are published only for a lesson's first queue and newest engine.
	if h := p.Hash; h.Compare != "" || h.Queue != "" && h.Queue != l.Queues[0] || h.Engine != "" && h.Engine != l.Engines[len(l.Engines)-1] {
		return ""
	}
	image := l.ID + "/" + strconv.Itoa(p.Head.Step) + ".svg"
	root, onSite := strings.CutSuffix(p.appFolder(), "v1/")
	if !onSite || p.env.Web == Web {
		if p.Hash.File {
			return ""
		}
		return p.appFolder() + p.env.Web + "dist/stills/" + image
	}
	if p.Hash.File {
		// "site --scenarios" writes the images next to [LANG/]s/ID/ID.iq.
		_, src, err := p.srcAddress()
		if err != nil {
			return ""
		}
		folder, ok := strings.CutSuffix(src.String(), "s/"+l.ID+"/"+l.ID+".iq")
		if !ok || folder != root && folder != root+editor.Language+"/" {
			return ""
		}
		return folder + "s/" + image
	}
	if lang := p.Lang(); lang != scenarios.Languages[0] {
		root += lang + "/"
	}
	return root + "s/" + image
}

// ShareWarnings returns what the user must do before the selected snippet works for other people.
func (p *Player) ShareWarnings() (warnings []string) {
	if link.IsLocal(p.env.Base) {
		warnings = append(warnings, p.T("share.local"))
	}
	if strings.Contains(p.Way().Text, "picture}") && p.publishedImage() == "" {
		warnings = append(warnings, p.T("share.saveImage", "file", p.fileName(".svg")))
	}
	return warnings
}
