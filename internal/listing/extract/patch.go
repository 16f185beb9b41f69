package extract

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	"github.com/informerscope/informerscope/internal/listing/release"
	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// Patch compares a patch release of client-go with the known release of its minor version. It returns nil if the
// version is no such release, or if the module cache lacks it. A recording names the version, so Patch downloads nothing.
func Patch(version string) *release.Release {
	if !release.IsPatch(version) {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), downloadTimeout)
	defer cancel()
	module := upstream.ClientGo
	module.Version = version
	dir := cachedDir(ctx, module)
	if dir == "" {
		return nil
	}
	return release.Patch(version, func(f *upstream.Func) int { return firstLine(dir, f) })
}

// firstLine returns the line at which a module's folder has the text of a function, or 0.
func firstLine(dir string, f *upstream.Func) int {
	content, _ := os.ReadFile(filepath.Join(dir, f.File)) // a missing file has no function
	lines, length := strings.SplitAfter(string(content), "\n"), f.Last-f.First+1
	for i := 0; i+length <= len(lines); i++ {
		if strings.HasPrefix(lines[i], "func ") && checksum(strings.Join(lines[i:i+length], "")) == f.Sum {
			return i + 1
		}
	}
	return 0
}
