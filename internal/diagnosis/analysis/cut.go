package analysis

import (
	"net/url"
	"slices"
	"strings"
)

// FindingName names a finding that a cut showed when it was made. Unlike a signature, it still finds
// that problem after a rule has changed.
type FindingName struct {
	Kind            Kind
	Severity        Severity
	Controller, Key string // either can be ""
}

// CutList is the content of trace.Process.Findings.
type CutList struct {
	Signatures []string      // of the findings of the whole recording that the cut may show
	Names      []FindingName // of those that it showed
}

// ParseCutList reads the words of a list. A name has the form "kind,severity,controller,key", with URL
// escapes. Any other word is a signature.
func ParseCutList(s string) (list CutList) {
	for word := range strings.FieldsSeq(s) {
		parts := strings.Split(word, ",")
		if len(parts) < 4 {
			list.Signatures = append(list.Signatures, word)
			continue
		}
		controller, _ := url.PathUnescape(parts[2]) // a damaged name matches nothing, and is reported as missing
		key, _ := url.PathUnescape(parts[3])
		list.Names = append(list.Names, FindingName{Kind(parts[0]), Severity(parts[1]), controller, key})
	}
	return list
}

// String returns the form that ParseCutList reads.
func (l CutList) String() string {
	escape := func(s string) string { return strings.ReplaceAll(url.PathEscape(s), "%2F", "/") }
	words := slices.Clone(l.Signatures)
	for _, n := range l.Names {
		words = append(words, strings.Join([]string{string(n.Kind), string(n.Severity), escape(n.Controller), escape(n.Key)}, ","))
	}
	return strings.Join(words, " ")
}

// Signatures returns the signatures of some findings and of their symptoms.
func (a *Analysis) Signatures(found []Finding) (list []string) {
	for i := range found {
		f := &found[i]
		list = append(list, a.Signature(f))
		for j := range f.Symptoms {
			list = append(list, a.symptomSignature(f, &f.Symptoms[j]))
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// Names returns the name of each finding.
func (a *Analysis) Names(found []Finding) (names []FindingName) {
	for i := range found {
		names = append(names, a.nameOf(&found[i]))
	}
	return names
}

func (a *Analysis) nameOf(f *Finding) FindingName {
	name := FindingName{Kind: f.Kind, Severity: f.Severity, Key: a.KeyName(f.Key)}
	if f.Controller != 0 {
		name.Controller = a.Rec.Components()[a.Controllers[f.Controller].Component].Name
	}
	return name
}

// hasName reports whether a finding is the named one. A rule can choose another key as its example.
func (a *Analysis) hasName(f *Finding, name FindingName) bool {
	own := a.nameOf(f)
	affected := slices.ContainsFunc(f.Affected, func(k KeyID) bool { return a.KeyName(k) == name.Key })
	return own.Kind == name.Kind && own.Controller == name.Controller && (own.Key == name.Key || affected)
}

// Genuine drops the findings that only a cut has produced, such as a retry that seems to be missing
// because it came after the cut. A symptom that the cut has separated from its cause is dropped too.
//
// If a rule has changed since the cut was made, Genuine finds the cut's findings by name. Overview
// reports the names that it cannot find.
func (a *Analysis) Genuine(found []Finding) []Finding {
	if !a.Rec.Process.Cut {
		return found
	}
	list := ParseCutList(a.Rec.Process.Findings)
	var kept, symptoms []Finding
	for _, f := range found {
		symptoms = append(symptoms, f.Symptoms...)
		if slices.Contains(list.Signatures, a.Signature(&f)) {
			f.Symptoms = slices.DeleteFunc(slices.Clone(f.Symptoms), func(s Finding) bool {
				return !slices.Contains(list.Signatures, a.symptomSignature(&f, &s))
			})
			kept = append(kept, f)
		}
	}
	for i := range symptoms {
		symptoms[i].Severity = Warning // its cause made it a note, so only the name limits it
	}
	candidates := slices.Concat(found, symptoms)
	if len(kept) == 0 && len(list.Names) == 0 && !slices.Contains(list.Signatures, NamedCut) {
		list.Names = a.recoverNames(list.Signatures, candidates)
	}
	a.missingFromCut = nil
	for _, name := range list.Names {
		isNamed := func(f Finding) bool { return a.hasName(&f, name) }
		if slices.ContainsFunc(kept, isNamed) {
			continue
		}
		i := slices.IndexFunc(candidates, isNamed)
		if i < 0 {
			a.missingFromCut = append(a.missingFromCut, name)
			continue
		}
		f := candidates[i]
		if name.Severity != Warning {
			f.Severity = Note
		}
		kept = append(kept, f)
	}
	a.emptyCut = len(kept) == 0 && len(a.missingFromCut) == 0 && slices.ContainsFunc(list.Signatures, func(s string) bool { return s != NamedCut })
	return kept
}

// MissingFromCut returns the names that the last call of Genuine could not find.
func (a *Analysis) MissingFromCut() []FindingName { return a.missingFromCut }

// NamedCut is a word among the signatures of every cut that lists names, even if it lists none.
const NamedCut = "named"
