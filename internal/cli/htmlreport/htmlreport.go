// Package htmlreport writes the HTML file of package reportpage with the command's copy of the web app.
package htmlreport

import (
	"errors"
	"io"
	"io/fs"

	"github.com/informerscope/informerscope/internal/screen/diagnosis/reportpage"
	"github.com/informerscope/informerscope/internal/site/apparchive"
	"github.com/informerscope/informerscope/internal/site/onefile"
	"github.com/informerscope/informerscope/internal/text/ondemand"
)

// App is the web app. The zero App cannot write a file.
type App struct {
	Index []byte
	Web   fs.FS
}

type (
	// Report is what a file shows.
	Report reportpage.Report
	// Section is the plain HTML of one process.
	Section = reportpage.Section
)

var errNoApp = errors.New("an HTML file needs the web app: install a release binary, or see the installation guide to build from source")

// Write writes the file.
func (r *Report) Write(w io.Writer, app App) error {
	if app.Web == nil {
		return errNoApp
	}
	wasm, err := fs.ReadFile(app.Web, apparchive.Diagnosis+".gz")
	if err != nil {
		return errors.Join(errNoApp, err)
	}
	translations, _ := fs.ReadFile(app.Web, ondemand.Translations.File) // without them, the viewer is in English
	page, err := onefile.Page(app.Index, app.Web, nil)
	if err != nil {
		return err
	}
	return (*reportpage.Report)(r).Write(w, reportpage.App{Page: page, Program: wasm, Translations: string(translations)})
}
