package extract

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// downloadTimeout limits the wait for a module proxy that does not respond.
const downloadTimeout = time.Minute

// Dir returns a module's folder in the module cache, and downloads the module if necessary. A cached module
// needs neither the network nor the go command.
func Dir(ctx context.Context, m upstream.Module) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, downloadTimeout)
	defer cancel()
	if dir := cachedDir(ctx, m); dir != "" {
		return dir, nil
	}
	query := m.Path + "@" + m.Version
	out, err := runGo(ctx, "mod", "download", "-json", query)
	var result struct{ Dir, Error string }
	err = cmp.Or(ctx.Err(), err, json.Unmarshal(out, &result))
	if result.Error != "" {
		first, _, _ := strings.Cut(result.Error, "\n")
		err = errors.New(first)
	}
	if err != nil {
		return "", fmt.Errorf("the source of %s is missing, so its listings show only links: %w; to get it, run: go mod download %s", m.Name, err, query)
	}
	return result.Dir, nil
}

// cachedDir returns a module's folder if the module cache has all of it, or "".
func cachedDir(ctx context.Context, m upstream.Module) string {
	cache := moduleCache(ctx)
	dir := filepath.Join(cache, m.Path+"@"+m.Version)
	if !exists(dir) || exists(filepath.Join(cache, "cache", "download", m.Path, "@v", m.Version+".partial")) {
		return ""
	}
	return dir
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

func moduleCache(ctx context.Context) string {
	configured, _ := runGo(ctx, "env", "GOMODCACHE")
	home, _ := os.UserHomeDir()
	gopath := append(filepath.SplitList(os.Getenv("GOPATH")), filepath.Join(home, "go"))[0]
	return cmp.Or(strings.TrimSpace(string(configured)), os.Getenv("GOMODCACHE"), filepath.Join(gopath, "pkg", "mod"))
}

// runGo runs the go command outside any module, so that it neither reads nor changes the user's go.mod.
func runGo(ctx context.Context, args ...string) ([]byte, error) {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = os.TempDir()
	cmd.Env = append(cmd.Environ(), "GO111MODULE=on", "GOWORK=off", "GOFLAGS=-mod=mod")
	cmd.WaitDelay = time.Second
	return cmd.Output()
}
