package firstuse

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"
)

const (
	module  = "github.com/informerscope/informerscope"
	builder = "build/webapp"
)

// source identifies the code that the running binary was compiled from.
type source struct {
	version, sum string // of the module; empty if the binary was built in a checkout
	compiledIn   string // the module's folder at compile time; not absolute with -trimpath
}

func ownSource() source {
	_, file, _, _ := runtime.Caller(0)
	s := source{compiledIn: filepath.Join(file, "..", "..", "..", "..")}
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Path == module && info.Main.Sum != "" {
		s.version, s.sum = info.Main.Version, info.Main.Sum
	}
	return s
}

// key returns the cache key: a hash of the module's checksum or, without one, of the binary.
func (s source) key() (string, error) {
	identity := []byte(s.sum)
	if s.sum == "" {
		name, err := os.Executable()
		if err == nil {
			identity, err = os.ReadFile(name)
		}
		if err != nil {
			return "", fmt.Errorf("cannot identify this binary to find its web app: %w", err)
		}
	}
	return fmt.Sprintf("%.12x", sha256.Sum256(identity)), nil
}

func hasBuilder(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, builder, "main.go"))
	return filepath.IsAbs(dir) && err == nil
}

// find returns the folder with the source, and downloads the module if necessary. It never looks
// in the working directory, because the code that it finds is run.
func (s source) find(ctx context.Context, work string) (string, error) {
	if hasBuilder(s.compiledIn) {
		return s.compiledIn, nil
	}
	if s.version == "" {
		return "", errors.New("this binary does not include the web app, and the checkout that it was built from cannot be found; reinstall it with: go install " + module + "/cmd/informerscope@main")
	}
	var out strings.Builder
	err := runGo(ctx, work, &out, "mod", "download", "-json", module+"@"+s.version)
	var got struct{ Dir, Sum, Error string }
	if json.Unmarshal([]byte(out.String()), &got) == nil && got.Error != "" {
		err = errors.New(got.Error)
	}
	if err != nil {
		return "", downloadError(err)
	}
	if got.Sum != s.sum {
		return "", fmt.Errorf("the downloaded source of %s has checksum %s, but this binary was built from %s; reinstall informerscope", s.version, got.Sum, s.sum)
	}
	return got.Dir, nil
}

// copySource copies the module in from to the folder to, without hidden files, test data and built files.
func copySource(to, from string) error {
	files := os.DirFS(from)
	return fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		skip := strings.HasPrefix(d.Name(), ".") || d.Name() == "testdata" || d.Name() == "node_modules" || name == "web/dist"
		switch {
		case d.IsDir() && (skip || filepath.Join(from, name) == to):
			return fs.SkipDir
		case d.IsDir():
			return os.Mkdir(filepath.Join(to, name), 0o755)
		case skip || !d.Type().IsRegular():
			return nil
		}
		data, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(to, name), data, 0o644)
	})
}
