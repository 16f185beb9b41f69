// Package segments finds the recordings in files, folders and archives, for the command line, the view
// server and the web app. It identifies a segment by its header, and never extracts an archive.
package segments

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
)

// Limits of one input.
const (
	MaxEntries = 100_000 // files and folders, including those in archives
	MaxDepth   = 16      // folders inside folders
	maxNesting = 3       // archives inside archives
	maxNotices = 10
)

// callsFile lies beside the segments of a recording for a figure. Only render reads it.
const callsFile = "calls.jsonl"

// File is a file on a disk, in the browser or in an archive.
type File struct {
	Path    string // with slashes; it is shown and compared, but never opened
	Size    int64
	Changed int64 // any number that changes with the file, such as its modification time
	// Open returns the content. A zip archive is read into memory unless the result is an io.ReaderAt.
	Open func() (io.ReadCloser, error)
}

// Set is the result of a search.
type Set struct {
	Processes []*Process       // oldest first
	Notices   []*input.Message // about files that were skipped or cut off
	// Other is set if there is no recording. It is the only file of the input or of its archive, or else the
	// only watch.
	Other *File
	// Objects holds the files of a dump, in place of Other, if Finder.Objects is set.
	Objects []File

	candidates []File // for a dump, if nothing else was found
}

// Finder searches for recordings. It remembers what it found in files that do not change, so it can
// poll a directory. The zero value is ready. A Finder is not safe for concurrent use.
type Finder struct {
	// SplitAbove makes Find read through a file that holds more than about this many bytes, and return
	// each segment in it. Otherwise, or if it is 0, a file counts as one segment of its first process.
	SplitAbove int64
	// PieceBytes, unless it is 0, also divides each larger segment of such a file into segments of up to
	// twice this size. A Decoder needs Repair to read several of them in a row.
	PieceBytes int64
	// Objects makes Find accept a folder or an archive of JSON and YAML files.
	Objects bool

	known, current map[fileID]*result
	entries        int
	buffered       int // bytes of archives in memory
	sequences      []*sequence
}

type fileID struct {
	path          string
	size, changed int64
}

// result is what one file holds.
type result struct {
	segments []*Segment
	archive  opener // nil unless the file is an archive that has not been searched
	searched bool   // the file is an archive, and the other fields describe its content
	notices  []*input.Message
	other    *File
	watches  []File // saved watches and kubectl output

	hasEvents bool   // one of the watches is not just a list
	objects   []File // files that can hold API objects
}

// Close releases the files that were left open to read their next part.
func (f *Finder) Close() {
	for _, s := range f.sequences {
		s.close()
	}
}

// Find searches files that a user chose, or the files of a folder.
func (f *Finder) Find(files []File, inFolder bool) (*Set, error) {
	f.entries, f.known, f.current = 0, f.current, map[fileID]*result{}
	found, err := f.search(files, inFolder, 0)
	if err != nil {
		return nil, err
	}
	set := &Set{Notices: found.notices, Other: found.other}
	if f.Objects && found.isDump() {
		set.Objects = found.objects
	} else if err := set.chooseWatch(found); err != nil {
		return nil, err
	}
	if err := f.group(set, found.segments); err != nil {
		return nil, err
	}
	if more := len(set.Notices) - maxNotices; more > 0 {
		set.Notices = append(set.Notices[:maxNotices:maxNotices], notice("more", "n", strconv.Itoa(more)))
	}
	return set, nil
}

// chooseWatch sets Other if a folder or an archive holds a watch and no recording.
func (s *Set) chooseWatch(found *result) error {
	if len(found.segments) > 0 {
		return nil
	}
	if len(found.watches) == 0 {
		s.candidates = found.objects
		return nil
	}
	if len(found.watches) > 1 && found.isDump() {
		return notice("dump", "n", strconv.Itoa(len(found.watches)), "first", found.watches[0].Path)
	}
	if len(found.watches) > 1 {
		return notice("watches", "n", strconv.Itoa(len(found.watches)), "first", found.watches[0].Path, "second", found.watches[1].Path)
	}
	s.Other = &found.watches[0]
	isStray := func(m *input.Message) bool { return m.Key == "files.stray" } // no file is a recording
	s.Notices = slices.DeleteFunc(slices.Clone(s.Notices), isStray)
	return nil
}

func notice(key string, args ...string) *input.Message {
	return &input.Message{Key: "files." + key, Args: args}
}

func (f *Finder) count(entries int) error {
	if f.entries += entries; f.entries > MaxEntries {
		return ErrEntries
	}
	return nil
}

// ErrEntries is returned for an input with more than MaxEntries files.
var ErrEntries error = notice("entries", "max", strconv.Itoa(MaxEntries))

// Ignored reports whether a file or folder with this name is never part of a recording.
func Ignored(name string) bool {
	return strings.HasPrefix(name, "._") || slices.Contains([]string{".git", "node_modules", "__MACOSX", "lost+found", ".DS_Store"}, name)
}

func ignoredPath(name string) bool { return slices.ContainsFunc(strings.Split(name, "/"), Ignored) }

// Plausible reports whether a file in a folder or an archive is worth opening.
func Plausible(name string) bool {
	name = strings.ToLower(path.Base(name))
	extensions := []string{".ndjson", ".json", ".rec", ".txt", ".gz", ".zip", ".tar", ".tgz"}
	return strings.Contains(name, ".jsonl") || slices.Contains(extensions, path.Ext(name))
}

// search looks at every file, and into the archives among them only if no other file is a recording.
func (f *Finder) search(files []File, inFolder bool, nesting int) (*result, error) {
	if nesting == 0 { // an archive counts its entries while it is listed
		if err := f.count(len(files)); err != nil {
			return nil, err
		}
	}
	if inFolder {
		files = slices.DeleteFunc(slices.Clone(files), func(file File) bool { return ignoredPath(file.Path) })
	}
	if len(files) == 1 && (!inFolder || nesting > 0) {
		found, err := f.inspect(files[0])
		if err == nil && found.archive != nil {
			err = f.expand(files[0], found, nesting)
		} else if err == nil && len(found.segments) == 0 {
			found = &result{other: &files[0], watches: found.watches, hasEvents: found.hasEvents}
		}
		return found, inFile(files[0], err)
	}
	all := &result{}
	var archives []File
	for _, file := range files {
		if canHoldObjects(file.Path) {
			all.objects = append(all.objects, file)
		}
		if !Plausible(file.Path) {
			continue
		}
		found, err := f.inspect(file)
		switch {
		case errors.Is(err, fs.ErrNotExist): // the recorder deletes old segments
		case err != nil && isUnreadable(err):
			all.notices = append(all.notices, notice("unreadable", "file", file.Path, "why", err.Error()))
		case err != nil:
			return nil, inFile(file, err)
		case found.archive != nil || found.searched:
			archives = append(archives, file)
		default:
			all.add(found)
			if len(found.watches) > 0 && strings.EqualFold(path.Ext(file.Path), ".txt") && !isLog(file.Path) {
				all.objects = append(all.objects, file)
			}
		}
	}
	hasRecording := slices.ContainsFunc(all.segments, func(s *Segment) bool { return s.isRecording })
	for _, file := range archives {
		if hasRecording {
			all.notices = append(all.notices, notice("archive", "file", file.Path))
			continue
		}
		found, err := f.inspect(file)
		if err == nil && found.archive != nil {
			err = f.expand(file, found, nesting)
		}
		if err != nil {
			return nil, inFile(file, err)
		}
		all.add(found)
	}
	return all, nil
}

func (r *result) add(other *result) {
	r.segments, r.notices = append(r.segments, other.segments...), append(r.notices, other.notices...)
	r.watches = append(r.watches, other.watches...)
	r.objects = append(r.objects, other.objects...)
	r.hasEvents = r.hasEvents || other.hasEvents
}

func isUnreadable(err error) bool {
	return errors.Is(err, fs.ErrPermission) || errors.Is(err, errGzip) || isCorrupt(err)
}

// FileError names the innermost file in which an error occurred.
type FileError struct {
	Path string
	Err  error
}

func (e *FileError) Error() string { return fmt.Sprintf("%s: %v", e.Path, e.Err) }
func (e *FileError) Unwrap() error { return e.Err }

func inFile(file File, err error) error {
	if err == nil || errors.As(err, new(*FileError)) {
		return err
	}
	return &FileError{file.Path, err}
}

// expand searches an archive and stores the result in found.
func (f *Finder) expand(file File, found *result, nesting int) error {
	if nesting >= maxNesting {
		return notice("nesting", "max", strconv.Itoa(maxNesting))
	}
	members, complete, err := found.archive(f, file)
	if err != nil {
		return err
	}
	inner, err := f.search(members, true, nesting+1)
	if err != nil {
		return err
	}
	*found = *inner
	found.searched, found.notices = true, slices.Clone(inner.notices)
	if !complete {
		found.notices = append(found.notices, CutOff(file.Path))
	}
	return nil
}

// Holds reports whether a file that starts with head is an archive, or a recording that can be read.
func Holds(head []byte) bool {
	found, err := (&Finder{current: map[fileID]*result{}}).inspect(Bytes("", head))
	return err == nil && (found.archive != nil || slices.ContainsFunc(found.segments, (*Segment).IsRecording))
}

// CutOff returns the notice for a compressed file or an archive whose end could not be read.
func CutOff(path string) *input.Message { return notice("cut", "file", path) }

// inspect identifies a file by its first bytes.
func (f *Finder) inspect(file File) (*result, error) {
	id := fileID{file.Path, file.Size, file.Changed}
	if found := cmp.Or(f.current[id], f.known[id]); found != nil {
		f.current[id] = found
		return found, nil
	}
	c, err := openContent(file)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	found := &result{archive: archiveOf(c.head)}
	if found.archive == nil {
		head := c.textHead()
		s, err := parseHeader(head)
		if s == nil && isWatch(head) {
			found.watches = []File{file}
			found.hasEvents = hasEvents(file.Path, head)
		}
		switch written := bytes.Trim(head, "\x00"); {
		case err != nil:
			return nil, err
		case s != nil:
			s.File, s.Encoded, s.Size = file, c.encoded || s.skip > 0, file.Size
			if c.compressed {
				s.Size *= typicalRatio
			}
			found.segments = []*Segment{s}
		case len(written) < maxHeader && !bytes.Contains(written, []byte("\n")):
			return found, nil // a recorder may be about to write the header
		case strings.Contains(file.Path, ".jsonl") && path.Base(file.Path) != callsFile:
			found.notices = []*input.Message{notice("stray", "file", file.Path)}
		}
	}
	f.current[id] = found
	return found, nil
}
