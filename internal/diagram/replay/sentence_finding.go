package replay

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/text/linebreak"
	"github.com/informerscope/informerscope/internal/text/listsort"
)

// findingMoment is the event at which one occurrence of a finding goes wrong.
type findingMoment struct {
	seq        analysis.Seq
	finding    *analysis.Finding
	occurrence int
	step       int // the faulty one
}

// Findings are those of a player's analysis. A sentence states each warning when its moment plays.
type Findings struct {
	All []analysis.Finding
	// word is set only by Telling, so the linker leaves the findings' texts out of a program that has no findings.
	word func(*narration, findingMoment) (lead, rest, quoted string)
}

// Telling returns some findings for a Source.
func Telling(all []analysis.Finding) Findings { return Findings{all, (*narration).wordFinding} }

// SetFindings replaces Source.Findings, for the next sentences and clips.
func (p *Player) SetFindings(findings Findings) {
	p.src.Findings, p.moments = findings, nil
}

// findingMoments returns the moments of all findings, in order.
func (p *Player) findingMoments() []findingMoment {
	if p.moments == nil && len(p.src.Findings.All) > 0 {
		p.moments = appendMoments([]findingMoment{}, p.src.Analysis, p.src.Findings.All)
		listsort.Stable(p.moments, func(a, b findingMoment) int { return cmp.Compare(a.seq, b.seq) })
	}
	return p.moments
}

func appendMoments(all []findingMoment, a *analysis.Analysis, findings []analysis.Finding) []findingMoment {
	for i := range findings {
		f := &findings[i]
		for n, o := range f.Occurrences {
			m := momentOf(a, f, n)
			// The sentence about a failure already quotes its error.
			isPlainFailure := m.seq != 0 && n != f.Example && slices.Contains([]string{"error", "failed", "panic"}, o.Steps[m.step].Fault)
			if m.seq != 0 && !isPlainFailure {
				all = append(all, m)
			}
		}
		all = appendMoments(all, a, f.Symptoms)
	}
	return all
}

// momentOf returns the last faulty step of an occurrence, because the finding is not true before it. Its seq is 0 if
// there is none.
func momentOf(a *analysis.Analysis, f *analysis.Finding, occurrence int) findingMoment {
	m := findingMoment{finding: f, occurrence: occurrence}
	if occurrence >= len(f.Occurrences) {
		return m
	}
	for i, step := range f.Occurrences[occurrence].Steps {
		if seq := seqOfStep(a, step); step.Fault != "" && seq > m.seq {
			m.seq, m.step = seq, i
		}
	}
	return m
}

// seqOfStep returns the event that completes a step of the evidence, or 0 if it is in another process.
func seqOfStep(a *analysis.Analysis, step analysis.Step) analysis.Seq {
	if step.Remark != nil {
		return step.Remark.Seq
	}
	write, cause, result := &a.Writes[step.Write], &a.Causes[step.Cause], &a.Reconciles[step.Result]
	return cmp.Or(write.Answered, write.Sent, a.Reads[step.Read].Seq, a.Changes[cmp.Or(step.Change, step.Writer)].Seq,
		cause.Seq, a.Calls[step.Call].Start, max(result.End, result.Handled))
}

// isTold reports whether a finding deserves a sentence. The stretch of one finding is about no other. Elsewhere only
// warnings count, because a healthy controller has notes too.
func (s *narration) isTold(m *findingMoment) bool {
	f := m.finding
	if s.focus.Kind != "" {
		return f.Kind == s.focus.Kind && (m.seq == s.focus.Moment || !s.isOutOfFocus(f.Occurrences[m.occurrence].Key))
	}
	c := controllerOfFinding(s.a, f)
	isOurs := c == 0 || s.a.Controllers[c].First == s.a.Controllers[s.controller].First
	return isOurs && f.Severity == analysis.Warning
}

func (m *findingMoment) topic() topic {
	o := &m.finding.Occurrences[m.occurrence]
	return topic{kind: topicFinding, seq: m.seq, reconcile: o.Reconcile, moment: *m}
}

// wordFinding names the finding after its lead. The headline has the names and numbers of the example, so any other
// occurrence gets the words of its own faulty step.
func (s *narration) wordFinding(m findingMoment) (lead, rest, quoted string) {
	f, x := m.finding, explain.New(s.a, s.lang)
	o, summary := &f.Occurrences[m.occurrence], x.Summary(*f)
	lead, rest = summary.Headline, s.say("finding."+string(f.Severity), "title", summary.Title)
	if m.occurrence != f.Example {
		step := x.Steps(o.Steps[m.step:][:1])[0]
		lead = s.say("finding.step", "fault", step.Fault, "step", step.Label)
		if cause := o.Steps[m.step].Cause; cause != 0 { // its label is mostly the name of a handler
			why, _ := s.wordCause(cause)
			lead = s.say("finding.cause", "fault", step.Fault, "key", sentenceName(s.a.KeyLabel(s.a.Causes[cause].Key)), "cause", why)
		}
	}
	if namespace, _, isNamespaced := strings.Cut(s.a.KeyLabel(o.Key), "/"); isNamespaced { // tokens have none
		lead = strings.ReplaceAll(lead, " "+namespace+"/", " ")
		lead = strings.TrimPrefix(lead, namespace+"/")
	}
	lead = sentenceExcerpt(lead, sentenceColumns)
	isAboutError := f.Error != 0 && f.Error == s.a.ErrorAt(&s.a.Reconciles[o.Reconcile], s.seq)
	if isAboutError && linebreak.Columns(lead) < sentenceColumns/2 { // it says more than the title
		return lead, "", s.a.Rec.Text(f.Error)
	}
	return lead, rest, ""
}
