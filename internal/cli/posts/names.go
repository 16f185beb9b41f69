package posts

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/text/charset"
)

// maxSearched limits the files and folders in which findNames looks.
const maxSearched = 200_000

// The hashes in the names of a figure's files and of the player have these lengths.
const figureIDLength, playerIDLength = 16, 12

// idsIn calls found with each hash in a text. A post names only the first script of a figure, which loads the others,
// so a hash stands for all files that have it.
func idsIn(text io.ByteReader, found func(id []byte)) error {
	run := make([]byte, 0, figureIDLength+1)
	for {
		c, err := text.ReadByte()
		switch isDigit := '0' <= c && c <= '9' || 'a' <= c && c <= 'f'; {
		case err == nil && isDigit:
			run = append(run[:min(len(run), figureIDLength)], c)
			continue
		case len(run) == figureIDLength, len(run) == playerIDLength:
			found(run)
		}
		if run = run[:0]; err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
	}
}

// idOf returns the hash in the name of one of our files.
func idOf(file string) (id string) {
	_ = idsIn(strings.NewReader(file), func(last []byte) { id = string(last) }) // a string has no read errors
	return id
}

// search looks for the names of figures in the files of the output.
type search struct {
	namedBy   map[string]string // for each wanted hash, a file that has it, or ""
	isVisited map[string]bool   // folders, by their real paths
	entries   int
}

// findNames returns a file in some folders that names each of our files, if there is one.
func findNames(files, folders []string) (namedBy map[string]string, err error) {
	s := search{namedBy: map[string]string{}, isVisited: map[string]bool{}}
	for _, file := range files {
		s.namedBy[idOf(file)] = ""
	}
	for _, folder := range slices.Compact(slices.Clone(folders)) {
		if err := s.visit(folder); err != nil {
			return nil, err
		}
	}
	namedBy = map[string]string{}
	for _, file := range files {
		namedBy[file] = s.namedBy[idOf(file)]
	}
	return namedBy, nil
}

// visit reads a file, or everything in a folder. It follows symbolic links, because a generator would.
func (s *search) visit(name string) error {
	if s.entries++; s.entries > maxSearched {
		return fmt.Errorf("the output has more than %d files", maxSearched)
	}
	info, err := os.Stat(name)
	switch {
	case err != nil:
	case info.IsDir():
		err = s.visitFolder(name)
	case info.Mode().IsRegular():
		err = s.read(name)
	}
	if errors.Is(err, fs.ErrNotExist) { // a broken link, or an editor's temporary file
		return nil
	}
	return err
}

func (s *search) visitFolder(name string) error {
	target, err := filepath.EvalSymlinks(name)
	if target, _ = filepath.Abs(target); err != nil || s.isVisited[target] {
		return err
	}
	s.isVisited[target] = true
	entries, err := os.ReadDir(name)
	for _, entry := range entries {
		// A generator's cache names old figures for ever.
		isCache := strings.HasPrefix(entry.Name(), ".") && strings.Contains(entry.Name(), "cache")
		hasNoPosts := isCache || slices.Contains([]string{FiguresFolder, ".git", "node_modules"}, entry.Name())
		if err == nil && !hasNoPosts {
			err = s.visit(filepath.Join(name, entry.Name()))
		}
	}
	return err
}

func (s *search) read(name string) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	const sniffBytes = 512
	text := bufio.NewReader(charset.NewReader(f))
	head, _ := text.Peek(sniffBytes) // a shorter file is returned whole
	if isBinary := bytes.Contains(head, []byte{0}); isBinary {
		return nil
	}
	return idsIn(text, func(id []byte) {
		if user, isWanted := s.namedBy[string(id)]; isWanted && user == "" {
			s.namedBy[string(id)] = name
		}
	})
}
