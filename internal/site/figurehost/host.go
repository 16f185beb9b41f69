// Package figurehost has the parts of figure.Host that the web app does not link: the painter of pixels, the readers of
// traces, programs and listings, and the rules for pseudonyms.
package figurehost

import (
	"context"
	"fmt"
	"io/fs"
	"sync"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/raster"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/figure"
	"github.com/informerscope/informerscope/internal/figure/filehash"
	"github.com/informerscope/informerscope/internal/figure/program"
	"github.com/informerscope/informerscope/internal/figure/programfigure"
	"github.com/informerscope/informerscope/internal/figure/standalone"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/screen/export"
	"github.com/informerscope/informerscope/internal/screen/underload"
	"github.com/informerscope/informerscope/internal/site/postapp"
)

// New returns a host for every job, which is safe for concurrent use until ctx ends. web has the web app's files.
// fonts are files with characters that its fonts lack.
func New(ctx context.Context, web fs.FS, fonts ...string) figure.Host {
	return figure.Host{
		Record: export.Record,
		Player: sync.OnceValues(func() (figure.File, error) {
			assets, err := standalone.ReadAssets(web)
			if err == nil {
				assets, err = assets.WithCommonFonts(web)
			}
			return filehash.Player(assets), err
		}),
		Fonts: sync.OnceValues(func() (figure.File, error) {
			assets, err := standalone.ReadSources(web)
			return filehash.Fonts(assets), err
		}),
		App:         postapp.Cached(web),
		Screen:      export.Screen,
		LoadPreview: underload.Preview,
		Listings:    sync.OnceValues(func() (*listing.Library, []string) { return extract.Listings(ctx, web) }),
		NewPainter: func() (figure.Painter, error) {
			loaded, err := raster.LoadFonts(web, fonts, nil)
			if err != nil {
				return nil, err
			}
			return painter{ctx, loaded}, nil
		},
		ReadTrace:   (*input.File).Trace,
		ReadProgram: readProgram,
		Anonymise: func(rec *trace.Recorder) *trace.Recorder {
			return anonymise.New().Copy(&trace.File{Recorder: rec}).Recorder
		},
	}
}

func readProgram(name string, data []byte) (figure.Program, error) {
	if !program.IsSaved(data) {
		return nil, nil
	}
	recording, err := program.Parse(name, data)
	if err != nil {
		return nil, err
	}
	shown, err := programfigure.New(recording)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	shown.FindPatch(extract.Patch)
	return shown, nil
}
