// Package release adapts the listings to the version of client-go that a recorded program was built with. A reader
// then sees that version's text and line numbers, and only lines that the program ran.
package release

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/listing/walk"
)

// Release is a version of client-go, with the functions to which the paths of package walk apply.
type Release struct {
	numbering string                            // the listed or formerly listed version that has the same text
	funcs     map[*upstream.Func]*upstream.Func // by the listed function
}

// The previous minor version: the release that was listed, and one with the same text of all listed functions.
const (
	previous     = "v0.37.2"
	previousTwin = "v0.37.4"
)

// differences has the listed functions whose text the previous minor version does not have. The value is that
// version's checksum if it has the same statements, so that the paths still apply. It is "" otherwise.
var differences = map[string]string{
	"Typed.Get":                         "e5a483bf",
	"storeIndex.updateSingleIndex":      "28bcf747",
	"Typed.Pause":                       "",
	"Typed.Resume":                      "",
	"RealFIFO.PopBatch":                 "",
	"RealFIFO.Resync":                   "",
	"Reflector.ListAndWatchWithContext": "",
	"Reflector.watchList":               "",
	"processDeltasInBatch":              "",
	"sharedInformerFactory.InformerFor": "",
	"threadSafeMap.Transaction":         "",
}

// Known returns a version whose functions are known without its source, or nil.
func Known(version string) *Release {
	switch version {
	case upstream.ClientGoVersion:
		return newRelease(version, version, nil)
	case previous, previousTwin:
		return newRelease(version, previous, differences)
	}
	return nil
}

func newRelease(version, numbering string, differences map[string]string) *Release {
	r := &Release{numbering: numbering, funcs: map[*upstream.Func]*upstream.Func{}}
	for _, f := range upstream.Funcs {
		sum, differs := differences[f.Name]
		if f.Module() != upstream.ClientGo || differs && sum == "" {
			continue
		}
		own := *f
		own.First, own.Last = f.LineIn(numbering, f.First), f.LineIn(numbering, f.Last)
		own.Version, own.Sum = version, cmp.Or(sum, f.Sum)
		r.funcs[f] = &own
	}
	return r
}

// Rewritten returns the functions of the previous minor version whose text a Library needs besides the listed ones.
func Rewritten() (funcs []*upstream.Func) {
	r := Known(previousTwin)
	for _, f := range upstream.Funcs {
		if differences[f.Name] != "" {
			funcs = append(funcs, r.funcs[f])
		}
	}
	return funcs
}

// knownPatch returns the known release of a version's minor version, or "".
func knownPatch(version string) string {
	for _, known := range []string{upstream.ClientGoVersion, previous} {
		patch, isSameMinor := strings.CutPrefix(version, known[:strings.LastIndex(known, ".")+1])
		if isSameMinor && patch != "" && strings.Trim(patch, "0123456789") == "" {
			return known
		}
	}
	return ""
}

// IsPatch reports whether a version differs from a known one only in its patch number.
func IsPatch(version string) bool { return knownPatch(version) != "" }

// Patch returns another patch release of a known version, or nil if the version is none. find returns the first line
// at which that release has a function's text, or 0 if the text has changed.
func Patch(version string, find func(*upstream.Func) int) *Release {
	r := Known(knownPatch(version))
	if r == nil {
		return nil
	}
	for listed, own := range r.funcs {
		first := find(own)
		own.First, own.Last, own.Version = first, first+own.Last-own.First, version
		if first == 0 {
			delete(r.funcs, listed)
		}
	}
	return r
}

// Adapt makes a walk show the release's functions. It returns false if the walk calls a function that differs,
// because that function's callees may then differ too. The walk is of no use in that case.
func (r *Release) Adapt(w *walk.Walk) bool {
	for i := range w.Calls {
		call := &w.Calls[i]
		if call.Own = r.funcs[call.Func]; call.Own == nil {
			return false
		}
	}
	if r.numbering == previous {
		endAtEqualLists(w)
	}
	for i := range w.Stops {
		stop := &w.Stops[i]
		call := w.Calls[stop.Call]
		offset := call.Func.LineIn(r.numbering, stop.Line) - call.Func.LineIn(r.numbering, call.Func.First)
		stop.Shift = call.Own.First + offset - stop.Line
	}
	return true
}

// endAtEqualLists ends each call of updateSingleIndex before it returns for an unchanged list of values. The
// previous version does that only for a single value.
func endAtEqualLists(w *walk.Walk) {
	const remark = "index-list-unchanged"
	w.Stops = slices.DeleteFunc(w.Stops, func(stop walk.Stop) bool {
		call := &w.Calls[stop.Call]
		if call.Func.Name == "storeIndex.updateSingleIndex" && stop.Variant == "list" {
			call.Remark, call.Open = remark, true
		}
		return call.Remark == remark
	})
}
