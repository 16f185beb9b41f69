package analysis

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"
)

// Signature identifies a finding in a recording and in every cut of it. It is a hash in hexadecimal,
// and does not depend on names.
func (a *Analysis) Signature(f *Finding) string {
	parts := []string{string(f.Kind), f.Variant, string(f.Severity),
		strconv.Itoa(int(a.Controllers[f.Controller].Component)), strconv.Itoa(int(f.Informer))}
	if f.Severity == Warning {
		parts = append(parts, strconv.Itoa(a.Frame(f.Site).Line))
	}
	hash := fnv.New32a()
	hash.Write([]byte(strings.Join(parts, ":")))
	return fmt.Sprintf("%08x", hash.Sum32())
}

// Genuine drops the findings that only a cut has produced, such as a retry that seems to be missing
// because it came after the cut.
func (a *Analysis) Genuine(found []Finding) []Finding {
	if !a.Rec.Process.Cut {
		return found
	}
	original := strings.Fields(a.Rec.Process.Findings)
	found = slices.DeleteFunc(found, func(f Finding) bool { return !slices.Contains(original, a.Signature(&f)) })
	for i := range found {
		found[i].Symptoms = a.Genuine(found[i].Symptoms)
	}
	return found
}
