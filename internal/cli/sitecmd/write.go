package sitecmd

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/informerscope/informerscope/internal/cli/outfile"
	"github.com/informerscope/informerscope/internal/site"
)

// manifest names in a folder what was written by us, so that the next writing removes what is
// no longer there, and nothing else.
const manifest = ".informerscope-site.json"

// Write puts the files of a site into dir, which is made. Files of an earlier site that are no longer in the
// Tree are removed; one that neither we wrote nor has our content is an error before anything is touched.
func Write(ctx context.Context, t *site.Tree, dir string) error {
	old, err := readManifest(dir)
	if err != nil {
		return err
	}
	names := t.Names()
	if have, err := os.ReadFile(filepath.Join(dir, site.HeadersFile)); err == nil && !site.IsGenerated(have) {
		// The user's own header rules are neither replaced nor removed.
		isHeaders := func(name string) bool { return name == site.HeadersFile }
		names, old = slices.DeleteFunc(names, isHeaders), slices.DeleteFunc(old, isHeaders)
	}
	for _, name := range names {
		if slices.Contains(old, name) {
			continue
		}
		have, err := os.ReadFile(filepath.Join(dir, filepath.FromSlash(name)))
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return fmt.Errorf("%s: %w", filepath.Join(dir, name), err)
		}
		if !bytes.Equal(have, t.Get(name)) {
			return notOurs(dir, name)
		}
	}
	list, err := json.Marshal(names)
	if err != nil {
		return err
	}
	// The list of both comes first: what a failure leaves half written is ours, too.
	both, _ := json.Marshal(slices.Compact(slices.Sorted(slices.Values(append(slices.Clone(old), names...)))))
	var files outfile.Batch
	defer files.Discard()
	if err := stage(&files, dir, manifest, both); err != nil {
		return err
	}
	for _, name := range names {
		if err := cmp.Or(ctx.Err(), stage(&files, dir, name, t.Get(name))); err != nil {
			return err
		}
	}
	if err := files.Commit(ctx); err != nil {
		return err
	}
	for _, name := range old {
		if _, current := slices.BinarySearch(names, name); !current {
			if err := remove(dir, name); err != nil {
				return err
			}
		}
	}
	if err := stage(&files, dir, manifest, list); err != nil {
		return err
	}
	return files.Commit(context.WithoutCancel(ctx))
}

func notOurs(dir, name string) error {
	return fmt.Errorf("%s already exists and was not written by this command; remove it, or choose another folder with -o", filepath.Join(dir, name))
}

// checkFolder finds the usual reasons for which Write would refuse a folder, before the site is made: a damaged
// manifest, or the home page of another site.
func checkFolder(dir string, hasHomePage bool) error {
	const homePage = "index.html"
	listed, err := readManifest(dir)
	if err != nil || !hasHomePage || slices.Contains(listed, homePage) {
		return err
	}
	// A page that names Informerscope can equal the new one, which only Write can tell.
	if page, err := os.ReadFile(filepath.Join(dir, homePage)); err == nil && !bytes.Contains(page, []byte("Informerscope")) {
		return notOurs(dir, homePage)
	}
	return nil
}

func readManifest(dir string) (names []string, err error) {
	data, err := os.ReadFile(filepath.Join(dir, manifest))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err == nil {
		err = json.Unmarshal(data, &names)
	}
	if err == nil && slices.ContainsFunc(names, func(name string) bool { return !fs.ValidPath(name) }) {
		err = errors.New("it lists a file outside of the folder")
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read %s: %w; choose an empty folder with -o", filepath.Join(dir, manifest), err)
	}
	return names, nil
}

// stage leaves a file alone that has the content already: it keeps its time, by which hosts and
// copying programs see what is new.
func stage(files *outfile.Batch, dir, name string, data []byte) error {
	at := filepath.Join(dir, filepath.FromSlash(name))
	if have, err := os.ReadFile(at); err == nil && bytes.Equal(have, data) {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(at), 0o755); err != nil {
		return err
	}
	return files.WriteFile(outfile.File{Name: at, Kind: outfile.Listed, Mode: outfile.Public}, data)
}

// remove takes a file away, and the folders that are empty then.
func remove(dir, name string) error {
	if err := os.Remove(filepath.Join(dir, filepath.FromSlash(name))); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for up := path.Dir(name); up != "."; up = path.Dir(up) {
		if os.Remove(filepath.Join(dir, filepath.FromSlash(up))) != nil {
			break // not empty
		}
	}
	return nil
}
