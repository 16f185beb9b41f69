package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/extract"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// listingsNotice follows the licences of the bundled scripts.
var listingsNotice = fmt.Sprintf("\n\n%s, %s\n\n%s\n", upstream.ClientGo, upstream.ControllerRuntime, upstream.Notice)

// writeListings writes listing.File. An incomplete file gets no compressed copies, because the command
// completes it from the user's module cache.
func writeListings(ctx context.Context, withoutText bool, quality int) error {
	packed := extract.WithoutText()
	var problems []error
	if !withoutText {
		packed, problems = extract.Pack(ctx)
	}
	for _, problem := range problems {
		fmt.Println("  warning:", problem)
	}
	name := filepath.Join("web", listing.File)
	if err := write(name, []byte(packed)); err != nil {
		return err
	}
	if withoutText || len(problems) > 0 {
		return errors.Join(os.RemoveAll(name+".br"), os.RemoveAll(name+".gz"))
	}
	return compress(name, quality)
}
