package source

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"
)

// currentTree returns the modules that the go command would build in the working directory, or nil.
func currentTree() *Tree {
	dirs := workspaceModules()
	if name := findAbove("go.mod"); name != "" {
		own := filepath.Dir(name)
		dirs = slices.Insert(slices.DeleteFunc(dirs, func(dir string) bool { return dir == own }), 0, own)
	}
	if len(dirs) == 0 {
		return nil
	}
	var trees []*Tree
	for _, dir := range dirs {
		trees = append(trees, &Tree{dir: dir, files: map[string]*file{}})
	}
	trees[0].others = trees[1:]
	return trees[0]
}

// findAbove returns the path of a file in the working directory or in its nearest parent that has one, or "".
func findAbove(base string) string {
	dir, err := os.Getwd()
	for ; err == nil; dir = filepath.Dir(dir) {
		if name := filepath.Join(dir, base); isFile(name) {
			return name
		}
		if dir == filepath.Dir(dir) {
			break
		}
	}
	return ""
}

func isFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular()
}

// workspaceModules returns the directories of the modules that the current go.work uses.
func workspaceModules() (dirs []string) {
	name := os.Getenv("GOWORK")
	if cmp.Or(name, "auto") == "auto" {
		name = findAbove("go.work")
	}
	if name == "off" || !isFile(name) {
		return nil
	}
	text, _ := os.ReadFile(name) // an unreadable workspace has no modules
	work, err := modfile.ParseWork(name, []byte(normalise(text)), nil)
	if err != nil { // the go command cannot build in this workspace either
		return nil
	}
	for _, use := range work.Use {
		dir := use.Path
		if !filepath.IsAbs(dir) {
			dir = filepath.Join(filepath.Dir(name), dir)
		}
		if isFile(filepath.Join(dir, "go.mod")) {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}
