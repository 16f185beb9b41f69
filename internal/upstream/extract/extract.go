// Package extract reads the listed functions from the modules' source.
package extract

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/informerscope/informerscope/internal/upstream"
	"github.com/informerscope/informerscope/internal/upstream/listing"
	"github.com/informerscope/informerscope/internal/upstream/notes"
)

// Pack returns the content of listing.File. It leaves out the functions that it cannot read, and returns the reasons.
func Pack(ctx context.Context) (packed string, problems []error) {
	lines := map[*upstream.Func][]listing.Line{}
	for _, module := range []upstream.Module{upstream.ClientGo, upstream.ControllerRuntime} {
		dir, err := Dir(ctx, module)
		if err != nil {
			problems = append(problems, err)
			continue
		}
		for _, f := range upstream.Funcs {
			if f.Module() != module {
				continue
			}
			if lines[f], err = read(dir, f); err != nil {
				problems = append(problems, err)
			}
		}
	}
	return listing.Pack(notes.All(), lines), problems
}

// Dir returns a module's folder in the module cache, and downloads the module if necessary.
func Dir(ctx context.Context, m upstream.Module) (string, error) {
	download := exec.CommandContext(ctx, "go", "mod", "download", "-json", m.Path+"@"+m.Version)
	download.Dir = os.TempDir()
	out, err := download.Output()
	var result struct{ Dir, Error string }
	if json.Unmarshal(out, &result) != nil || result.Dir == "" {
		return "", fmt.Errorf("cannot read the source of %s %s: %v %s", m.Name, m.Version, err, result.Error)
	}
	return result.Dir, nil
}

func read(dir string, f *upstream.Func) ([]listing.Line, error) {
	content, err := os.ReadFile(filepath.Join(dir, f.File))
	if err != nil {
		return nil, err
	}
	all := strings.SplitAfter(string(content), "\n")
	source := strings.Join(all[min(f.First-1, len(all)):min(f.Last, len(all))], "")
	if sum := fmt.Sprintf("%.4x", sha256.Sum256([]byte(source))); sum != f.Sum {
		return nil, fmt.Errorf("%s:%d: the checksum of %s is %s, expected %s", f.File, f.First, f.Name, sum, f.Sum)
	}
	return classify(source)
}
