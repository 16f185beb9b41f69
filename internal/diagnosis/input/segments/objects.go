package segments

import (
	"path"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/input"
)

// canHoldObjects reports whether a file in a folder or an archive is named like kubectl's output.
func canHoldObjects(name string) bool {
	extension := path.Ext(strings.TrimSuffix(strings.ToLower(name), ".gz"))
	return slices.Contains([]string{".json", ".yaml", ".yml", ".kyaml"}, extension)
}

// isLog reports whether a file is named like a container's log, which can quote objects.
func isLog(name string) bool { return strings.HasSuffix(name, "logs.txt") }

// DumpNotice says how to read a dump that was found in place of a recording. It returns nil if there is none.
func (s *Set) DumpNotice() *input.Message {
	if i := slices.IndexFunc(s.candidates, IsFromCluster); i >= 0 {
		return notice("objects", "first", s.candidates[i].Path)
	}
	return nil
}

// hasEvents reports whether a file with objects, which starts with head, is a watch rather than a list.
func hasEvents(name string, head []byte) bool {
	return input.HasWatchEvents(head) || strings.Contains(name, ".jsonl")
}

// isDump reports whether a folder or an archive has no recording, no watch, and more than a single list.
func (r *result) isDump() bool {
	isOneList := len(r.watches) == 1 && len(r.objects) == 1
	return len(r.segments) == 0 && !r.hasEvents && len(r.objects) > 0 && !isOneList
}

// IsFromCluster reports whether a file holds objects that an API server returned, unlike a manifest.
func IsFromCluster(file File) bool {
	c, err := openContent(file)
	if err != nil {
		return false
	}
	defer c.Close()
	return isWatch(c.textHead())
}
