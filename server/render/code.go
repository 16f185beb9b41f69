package render

import (
	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/figure/export"
	"github.com/informerscope/informerscope/server/cli"
	"github.com/informerscope/informerscope/wasm/film"
)

// blogColumn is the width up to which a listing goes below the diagram in every layout, px.
const blogColumn = 700

// checkCode rejects the flags that do not go with a listing. An HTML file has listings by default.
func (f *flags) checkCode(cmd *cobra.Command) error {
	if err := f.code.Check(cmd); err != nil {
		return err
	}
	if f.compares() {
		return f.checkComparison()
	}
	isHTML := f.format == htmlFormat
	if isHTML && !f.given("code") {
		f.code.On = true
	}
	switch {
	case f.sheet && f.code.On:
		return cli.Usagef("--sheet has no room for listings: use --all or --step")
	case isHTML:
		return f.reject("does not apply to HTML: add #line="+cli.Value(f.code.Line)+" to the file's URL", "line")
	case f.all || f.isAnimation():
		return f.reject("applies only to a single image: use --func", "line")
	}
	return nil
}

// look returns how the steps are drawn.
func (f *flags) look(cmd *cobra.Command, shown *film.Film) film.Look {
	look := film.Look{Layout: f.layout, View: f.view, Lang: f.lang, Informer: f.loop.Informer, Controller: f.loop.Controller, Key: f.loop.Key}
	if f.layout == "" && (f.sheet || f.code.On || f.compares()) {
		look.Layout = export.FigureLayout
	}
	look.Code = f.code.Options(cmd, f.web, shown)
	if look.Code != nil && f.program != nil {
		look.Code.Program = f.program
	}
	if look.Code != nil {
		look.Code.Beside = f.layout == "wide" && (f.width == 0 || f.width > blogColumn)
	}
	return look
}
