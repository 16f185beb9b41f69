package extract

import (
	"context"
	"fmt"
	"io"
	"io/fs"

	"github.com/informerscope/informerscope/internal/listing"
)

// File returns the content of listing.File for a command. web is the binary's web app, and can be nil. The
// modules supply the functions that it lacks, as after go install. File prints a warning if they cannot.
func File(ctx context.Context, web fs.FS, warnings io.Writer) string {
	packed, problems := completeBuilt(ctx, web)
	for _, problem := range problems {
		fmt.Fprintln(warnings, "warning:", problem)
	}
	return packed
}

func completeBuilt(ctx context.Context, web fs.FS) (packed string, problems []error) {
	built := &listing.Library{}
	if web != nil {
		content, _ := fs.ReadFile(web, listing.File) // a missing file does not parse
		if lib, err := listing.Parse(string(content)); err == nil {
			built = lib
		}
	}
	return complete(ctx, built)
}

// Listings is like Library, but returns its warnings.
func Listings(ctx context.Context, web fs.FS) (lib *listing.Library, warnings []string) {
	packed, problems := completeBuilt(ctx, web)
	for _, problem := range problems {
		warnings = append(warnings, problem.Error())
	}
	lib, _ = listing.Parse(packed) // it has just been packed
	return lib, warnings
}

// Library returns the parsed result of File. It is never nil.
func Library(ctx context.Context, web fs.FS, warnings io.Writer) *listing.Library {
	lib, _ := listing.Parse(File(ctx, web, warnings)) // File has just packed it
	return lib
}
