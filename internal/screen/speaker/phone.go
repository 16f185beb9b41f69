package speaker

import (
	"fmt"
	"strconv"
	"strings"

	"rsc.io/qr"

	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// phone offers the link for the teacher's phone. It stays folded, because whoever scans it can control the class.
func (p *Page) phone() *dom.Node {
	link := p.source.Phone
	box := dom.Details().Class("speaker-phone").Hidden(link == "").Body(dom.Summary().Text(p.T("speaker.phone")))
	if link == "" {
		return box
	}
	if class.IsLoopback(link) {
		box.Append(dom.P().Text(p.T("class.own")))
	} else {
		if p.qrOf != link {
			p.qrOf, p.qrPath, p.qrSize = link, "", 0
			p.drawQR(link)
		}
		size := strconv.Itoa(p.qrSize)
		box.Append(dom.SVG("svg").Attr("viewBox", "0 0 "+size+" "+size).Attr("shape-rendering", "crispEdges").Role("img").Aria("label", p.T("speaker.phone")).
			Body(dom.SVG("path").Attr("d", p.qrPath)))
	}
	return box.Append(dom.P().Text(p.T("speaker.private")), dom.P().Body(dom.Code().Text(link)))
}

// drawQR draws the code here, and not on the server, so that the secret is in no request that a proxy could log.
func (p *Page) drawQR(link string) {
	const margin = 4 // modules, which readers need
	code, err := qr.Encode(link, qr.L)
	if err != nil { // the link is too long, and is still shown as text
		return
	}
	var path strings.Builder
	for y := range code.Size {
		for x := range code.Size {
			if code.Black(x, y) {
				fmt.Fprintf(&path, "M%d %dh1v1h-1z", x+margin, y+margin)
			}
		}
	}
	p.qrPath, p.qrSize = path.String(), code.Size+2*margin
}
