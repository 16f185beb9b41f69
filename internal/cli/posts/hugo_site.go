package posts

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"

	"github.com/informerscope/informerscope/internal/cli"
)

// This file deals with the parts of a Hugo site that would publish a figure whether or not a page shows it.

const (
	hugoStatic = "static" // Hugo publishes all of it
	hugoOutput = "public" // Hugo adds to it, and deletes nothing
	hugoHook   = "render-codeblock-informerscope.html"
)

// checkHugoHooks returns an error if the site has a hook that does not publish its figures' files. If the hook is
// somewhere else, it finds no block in the index, and stops the build itself.
func checkHugoHooks() error {
	for _, pattern := range []string{"layouts/_markup", "layouts/*/_markup", "themes/*/layouts/_markup", "themes/*/layouts/*/_markup"} {
		hooks, _ := filepath.Glob(filepath.Join(pattern, hugoHook)) // the pattern is valid
		for _, hook := range hooks {
			code, err := os.ReadFile(hook)
			if err != nil {
				return err
			}
			readsIndex := bytes.Contains(code, []byte(filepath.Base(hugoIndexFile)))
			if readsIndex && !bytes.Contains(code, []byte(".blocks")) {
				return fmt.Errorf("%s: this hook needs every figure in %s, where Hugo would publish those of drafts too: replace it with the hook from %s#hugo",
					hook, hugoStatic, generatorsURL)
			}
		}
	}
	return nil
}

// deleteHugoLeftovers deletes the figures that the posts of a folder have in hugoStatic, and Hugo's copies of the
// figures that no longer exist.
func (r *Run) deleteHugoLeftovers(ctx context.Context, in *Folder) error {
	static := newStore(hugoStatic)
	if err := r.pruneStatic(ctx, static, in); err != nil {
		return err
	}
	output := newStore(hugoOutput)
	for _, name := range hashedFiles(output) {
		hasSource := func(s store) bool { return stamp(filepath.Join(s.dir, name)) != "" }
		isRecord := filepath.Dir(name) == recordsFolder // the hook publishes none
		if hasSource(static) || !isRecord && hasSource(newStore(hugoAssets)) {
			continue
		}
		if err := os.Remove(filepath.Join(output.dir, name)); err != nil {
			return err
		}
	}
	os.Remove(filepath.Join(output.dir, recordsFolder)) // only if it is empty
	return nil
}

func (r *Run) pruneStatic(ctx context.Context, static store, in *Folder) error {
	if !isDir(static.dir) {
		return nil
	}
	if err := r.disown(ctx, static, in, nil); err != nil {
		return err
	}
	unlock, err := static.lock(ctx, r.Log)
	if err != nil {
		return err
	}
	// The index is not searched, because the player and the app that it names are in hugoAssets.
	r.pruning().deleteUnused(update{store: static, searched: []string{in.dir, "layouts", "data"}}, map[string]record{})
	unlock()
	// These fail unless the folders are empty.
	os.Remove(filepath.Join(static.dir, recordsFolder))
	os.Remove(static.dir)
	if len(static.records()) == 0 && len(hashedFiles(static)) > 0 {
		r.warn(fmt.Sprintf("Hugo publishes %s in %s, which render has no record of writing: delete them unless your pages link to them",
			cli.Count(len(hashedFiles(static)), "file"), static.dir))
	}
	return nil
}

// hashedName matches the name of a figure's file, the player, the app's files and a record.
var hashedName = regexp.MustCompile(`^(.+-\d\d+-)?[0-9a-f]{16}(-calls|-code|-narrow|-dark|-phone)*\.(js|json|svg|png|gif)$|^(app|player)-[0-9a-f]{12}[-.]`)

// hashedFiles returns the paths in a store of the files that have one of our names.
func hashedFiles(s store) (paths []string) {
	for _, folder := range []string{".", recordsFolder} {
		entries, _ := os.ReadDir(filepath.Join(s.dir, folder)) // a missing folder has none
		for _, entry := range entries {
			if hashedName.MatchString(entry.Name()) {
				paths = append(paths, filepath.Join(folder, entry.Name()))
			}
		}
	}
	return paths
}
