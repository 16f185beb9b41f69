package program

import (
	"encoding/json"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
)

// Run is what the run command knows about a command that has ended.
type Run struct {
	Processes   []string // the folders in the recording that its processes created
	Started     time.Time
	ExitCode    int
	Interrupted bool
	Save        func(manifest []byte) error // writes the ManifestFile
}

// Finish completes the recording in dir with the source that ran and the way it ended, so that the folder no
// longer depends on the program's files. It returns the notices for the user, and false if no process listed calls.
func Finish(dir string, run Run) (notices []string, hasCalls bool, err error) {
	m := Manifest{Format: manifestFormat, Version: manifestVersion}
	defer func() { // Go's report can quote a Secret
		for _, folder := range run.Processes {
			_ = os.Remove(filepath.Join(dir, folder, hookruntime.CrashFile))
		}
	}()
	var paths []string
	var recorded []Process
	started := map[string]time.Time{}
	for _, folder := range run.Processes {
		if _, err := os.Stat(filepath.Join(dir, folder, hookruntime.CallsFile)); err != nil {
			continue // a tool that the command ran, or a binary from informerscope build
		}
		p, err := readProcess(filepath.Join(dir, folder))
		if err != nil {
			return nil, true, err
		}
		m.Processes, recorded = append(m.Processes, folder), append(recorded, p)
		started[folder], _ = time.Parse(time.RFC3339, p.Trace.Process.Start) // the recorder wrote it
		own := p.files()
		paths = append(paths, own...)
		if crash := readCrash(filepath.Join(dir, folder, hookruntime.CrashFile), own); crash.Kind != "" {
			m.Ending = crash
		}
	}
	if m.Processes == nil {
		return nil, false, nil
	}
	slices.SortStableFunc(m.Processes, func(a, b string) int { return started[a].Compare(started[b]) })
	switch {
	case run.Interrupted:
		m.Ending = Ending{Kind: Interrupted}
	case run.ExitCode != 0 && m.Ending.Kind == "":
		m.Ending = Ending{Kind: Failed}
	}
	slices.Sort(paths)
	m.Sources, notices = readSources(slices.Compact(paths), run.Started)
	m.Sources = (&Recording{m, recorded}).SourcesThatRan()
	data, _ := json.MarshalIndent(m, "", " ") // strings and numbers
	return notices, true, run.Save(data)
}

// files returns the source files that have the process's calls, handlers, informers and writes.
func (p Process) files() (paths []string) {
	for _, record := range p.Records {
		if record.Site != nil && !isForeign(*record.Site) {
			paths = append(paths, record.Site.File)
		}
	}
	for _, id := range p.traceSites() {
		if site := p.SiteOf(id); site != nil {
			paths = append(paths, site.File)
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

// traceSites returns the sites of the trace's events and components, each once.
func (p Process) traceSites() (ids []trace.ID) {
	for seq := uint64(1); seq <= p.Trace.Len(); seq++ {
		ids = append(ids, p.Trace.SiteOf(seq))
	}
	for _, c := range p.Trace.Components() {
		ids = append(ids, c.Site)
	}
	slices.Sort(ids)
	return slices.DeleteFunc(slices.Compact(ids), func(id trace.ID) bool { return id == 0 })
}

// versionedFolder matches the folder of a module in Go's cache, which -trimpath keeps too.
var versionedFolder = regexp.MustCompile(`[^/]@v\d+\.\d+\.\d+[^/]*/`)

// isForeign reports whether a line is not in the user's own Go source. The user's folders can have any name, so the
// function's package must agree with what the path suggests.
func isForeign(site Site) bool {
	if !strings.HasSuffix(site.File, ".go") {
		return true
	}
	function := strings.ReplaceAll(site.Func, "%2e", ".") // the linker escapes the dots in a package's last element
	if _, vendored, isBelow := strings.Cut(site.File, "/vendor/"); isBelow && strings.HasPrefix(function, path.Dir(vendored)+".") {
		return true
	}
	return versionedFolder.MatchString(site.File) && !strings.HasPrefix(function, "main.")
}

// readSources leaves out a file that has changed, because its lines would be the wrong ones.
func readSources(paths []string, started time.Time) (sources []Source, notices []string) {
	for _, recorded := range paths {
		name := locate(recorded)
		data, err := readText(name)
		if err != nil {
			notices = append(notices, fmt.Sprintf("the figure lacks the source of %s, which cannot be read", path.Base(recorded)))
		} else if info, err := os.Stat(name); err == nil && info.ModTime().After(started) && info.ModTime().Before(time.Now()) {
			notices = append(notices, fmt.Sprintf("the figure lacks the source of %s, which changed while the command ran", path.Base(recorded)))
		} else {
			sources = append(sources, Source{Path: recorded, Text: strings.ReplaceAll(string(data), "\r\n", "\n")})
		}
	}
	shared := sharedFolder(sources)
	for i := range sources {
		sources[i].Name = strings.TrimPrefix(sources[i].Path, shared)
	}
	return sources, notices
}

// locate returns the file of a recorded path. After -trimpath, that path starts with the module's.
func locate(recorded string) string {
	dir, err := os.Getwd()
	if filepath.IsAbs(recorded) || err != nil {
		return recorded
	}
	for ; ; dir = filepath.Dir(dir) {
		for rest, more := recorded, true; more; _, rest, more = strings.Cut(rest, "/") {
			if _, err := os.Stat(filepath.Join(dir, rest)); err == nil {
				return filepath.Join(dir, rest)
			}
		}
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil || dir == filepath.Dir(dir) {
			return recorded
		}
	}
}

// sharedFolder returns the longest folder that has all sources, with its slash.
func sharedFolder(sources []Source) (folder string) {
	for i, source := range sources {
		if i == 0 {
			folder, _ = path.Split(source.Path)
		}
		for !strings.HasPrefix(source.Path, folder) {
			folder, _ = path.Split(strings.TrimSuffix(folder, "/"))
		}
	}
	return folder
}
