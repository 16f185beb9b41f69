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

// Signatures returns the value of trace.Process.Findings for a cut that may show these findings.
func (a *Analysis) Signatures(found []Finding) string {
	var list []string
	for i := range found {
		f := &found[i]
		list = append(list, a.Signature(f))
		for j := range f.Symptoms {
			list = append(list, a.symptomSignature(f, &f.Symptoms[j]))
		}
	}
	slices.Sort(list)
	return strings.Join(slices.Compact(list), " ")
}

// Genuine drops the findings that only a cut has produced, such as a retry that seems to be missing
// because it came after the cut. A symptom that the cut has separated from its cause is dropped too.
func (a *Analysis) Genuine(found []Finding) []Finding {
	if !a.Rec.Process.Cut {
		return found
	}
	original := strings.Fields(a.Rec.Process.Findings)
	found = slices.DeleteFunc(found, func(f Finding) bool { return !slices.Contains(original, a.Signature(&f)) })
	for i := range found {
		f := &found[i]
		f.Symptoms = slices.DeleteFunc(f.Symptoms, func(s Finding) bool { return !slices.Contains(original, a.symptomSignature(f, &s)) })
	}
	return found
}
