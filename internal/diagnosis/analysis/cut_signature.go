package analysis

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// Signature identifies a finding in a recording and in every cut of it, as long as its rule does not
// change. It is a hash in hexadecimal, and does not depend on names. Cuts store it, so its form is fixed.
func (a *Analysis) Signature(f *Finding) string {
	return a.signatureAt(f, a.Frame(f.Site).Line)
}

func (a *Analysis) signatureAt(f *Finding, line int) string {
	parts := []string{string(f.Kind), f.Variant, string(f.Severity),
		strconv.Itoa(int(a.Controllers[f.Controller].Component)), strconv.Itoa(int(f.Informer))}
	if f.Severity == Warning {
		parts = append(parts, strconv.Itoa(line))
	}
	return hashOf(strings.Join(parts, ":"))
}

func hashOf(s string) string {
	hash := fnv.New32a()
	hash.Write([]byte(s))
	return fmt.Sprintf("%08x", hash.Sum32())
}

// symptomSignature is valid only under the symptom's cause.
func (a *Analysis) symptomSignature(cause, symptom *Finding) string {
	return hashOf(a.Signature(cause) + a.Signature(symptom))
}

// signedVariants are the variants of release 78b2f0a2, whose cuts have signatures but no names.
var signedVariants = map[Kind]string{
	"manager-failure":  "exit controller setup source sync late lease standby",
	"cache-mutation":   "changed",
	"stuck-deletion":   "returned polling unseen waiting unchanged",
	"fight":            "field shared",
	"hot-loop":         "self settled order cycle undo mutual recreate child status flip",
	"ignored-fields":   "pruned dropped spec status",
	"stale-read":       "duplicate conflict exists harmless retry",
	"relist-storm":     "relist unsynced",
	"watch-outage":     "down",
	"keeps-failing":    "error panic hidden manager ignored deleting gone recovered negative",
	"lost-write":       "dropped gave-up",
	"dropped-event":    "tombstone generation unwatched filtered unowned namespace",
	"excess-requests":  "get list no-op events",
	"throttled-client": "qps",
	"large-cache":      "lazy watched",
	"leak":             "informer handler",
	"stuck-worker":     "slow done cache running",
	"backoff-bypassed": "events own",
	"never-forgotten":  "success",
	"slow-handler":     "backlog",
	"saturated":        "busy starved",
	"no-op-write":      "write",
}

// recoverNames returns the names that a cut from release 78b2f0a2 would have for some findings. It tries
// the signatures that each finding can have had with another variant, severity, informer or line.
func (a *Analysis) recoverNames(signatures []string, found []Finding) (names []FindingName) {
	lines := []int{0}
	for site := trace.ID(1); a.Rec.Frames(site) != nil; site++ {
		for _, frame := range a.Rec.Frames(site) {
			lines = append(lines, frame.Line)
		}
	}
	slices.Sort(lines)
	lines = slices.Compact(lines)
	for _, f := range found {
		for _, f.Variant = range strings.Fields(signedVariants[f.Kind]) {
			for _, informer := range []trace.ComponentID{f.Informer, 0} {
				then := f
				then.Informer, then.Severity = informer, Warning
				isSigned := func(line int) bool { return slices.Contains(signatures, a.signatureAt(&then, line)) }
				if slices.ContainsFunc(lines, isSigned) {
					names = append(names, a.nameOf(&then))
				}
				then.Severity = Note
				if isSigned(0) {
					names = append(names, a.nameOf(&then))
				}
			}
		}
	}
	return names
}
