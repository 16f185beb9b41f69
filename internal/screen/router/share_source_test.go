package router_test

import (
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/figure/codefigure"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

func downloadedText(effects []effect.Shell) string {
	for _, e := range effects {
		if d, ok := e.(effect.Download); ok {
			return d.Text
		}
	}
	return ""
}

func TestShareAddsTheListingOnlyOnRequest(t *testing.T) {
	p := opened("#s=dirty-and-processing&step=3&code=client-go", listingsResponse(t), screen.OpenShare{}, share.FilmFrom{N: 3}, share.FilmTo{N: 3})
	for _, isChosen := range []bool{false, true} {
		for _, download := range []screen.Msg{screen.Take{What: "svg"}, screen.Take{What: "png"}, share.MakeFilm{Kind: "svg"}} {
			file := downloadedText(p.Update(noon, download))
			if file == "" || strings.Contains(file, upstream.LicenceURL) != isChosen {
				t.Errorf("%#v saves %d bytes; want a listing: %t", download, len(file), isChosen)
			}
		}
		if frame := p.Share.Excerpt().Frame; strings.Contains(frame, "code=client-go") != isChosen {
			t.Errorf("the embed is %s; want a listing: %t", frame, isChosen)
		}
		p.Update(noon, codefigure.Below)
	}
}

func TestADownloadWaitsForTheListings(t *testing.T) {
	p := opened("#s=dirty-and-processing&step=3&code=own", screen.OpenShare{}, codefigure.Beside)
	if downloadedText(p.Update(noon, screen.Take{What: "svg"})) != "" {
		t.Error("the image was saved before the listings arrived")
	}
	if file := downloadedText(p.Update(noon, effect.Got{What: stage.ListingsWhat, Code: 404})); !strings.Contains(file, "Follow the link") {
		t.Error("without the listings, the image does not refer to the link")
	}
}
