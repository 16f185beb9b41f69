// Package extract reads the listed functions from the modules' source.
package extract

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/notes"
	"github.com/informerscope/informerscope/internal/listing/release"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// Pack returns the content of listing.File. It leaves out the functions that it cannot read, and returns the reasons.
func Pack(ctx context.Context) (packed string, problems []error) {
	return complete(ctx, &listing.Library{})
}

// WithoutText returns a listing.File that has no upstream text, and so can be committed.
func WithoutText() string { return listing.Pack(notes.All(), nil) }

// complete is like Pack, but reads only the functions that known lacks.
func complete(ctx context.Context, known *listing.Library) (packed string, problems []error) {
	lines := map[*upstream.Func][]listing.Line{}
	dirs := map[upstream.Module]string{} // "" for a missing module
	for _, f := range slices.Concat(upstream.Funcs, release.Rewritten()) {
		lines[f] = known.Lines(f)
		if lines[f] != nil {
			continue
		}
		var err error
		module := f.Module()
		if _, tried := dirs[module]; !tried {
			dirs[module], err = Dir(ctx, module)
		}
		if dirs[module] != "" {
			lines[f], err = read(dirs[module], f)
		}
		if err != nil {
			problems = append(problems, err)
		}
	}
	return listing.Pack(notes.All(), lines), problems
}

func checksum(source string) string { return fmt.Sprintf("%.4x", sha256.Sum256([]byte(source))) }

func read(dir string, f *upstream.Func) ([]listing.Line, error) {
	file := filepath.Join(dir, f.File)
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("the listing of %s shows only a link: %w", f.Name, err)
	}
	all := strings.SplitAfter(string(content), "\n")
	source := strings.Join(all[min(f.First-1, len(all)):min(f.Last, len(all))], "")
	if sum := checksum(source); sum != f.Sum {
		return nil, fmt.Errorf("the listing of %s shows only a link: %s:%d has the checksum %s, expected %s", f.Name, file, f.First, sum, f.Sum)
	}
	return classify(source)
}
