package history

import (
	"bytes"
	"regexp"
	"slices"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

const maxRollouts = 64 // that a workload remembers

// rollout is a change of a workload's Pod template. Its Sample is that of the field that made most progress.
type rollout struct {
	Sample
	path    string
	Pattern Pattern
	release bool // an image or a name is new
	numbers bool // the only progress is in the numbers of Value, which can be copies of a resourceVersion
}

func (e edit) inTemplate() bool {
	return len(e.path) > 2 && e.path[0].name == "spec" && e.path[1].name == "template"
}

var (
	numbers = regexp.MustCompile(`\d+`)
	word    = regexp.MustCompile(`^"[A-Za-z]?([a-z]*|[A-Z]*|\d{1,7})"$`)
	token   = regexp.MustCompile(`^"[0-9A-Za-z]{5,}"$`)
)

// add takes one edit of the template, with its pattern and the earlier changes of its field.
func (r *rollout) add(e edit, p Pattern, earlier []Sample, s Sample) {
	path := e.name()
	// A new name or tag stands for new content, even if it is a hash or a time.
	names := e.leaf() == "image" || e.leaf() == "name" || e.leaf() == "secretName"
	restored := e.before == nil && len(earlier) > 1
	switch {
	case names && p != Cycle:
		p = Progress
		r.release = true
	case p != Progress:
	case restored:
		p = Cycle
	case e.path[2].name == "metadata" && isNonce(e.before, e.after):
		p = Hash
	}
	if p == Progress {
		r.numbers = r.Pattern != Progress && !names && !e.newCredential && bytes.Equal(numbers.ReplaceAll(e.before, nil), numbers.ReplaceAll(e.after, nil))
	}
	// A checksum that changes together with an order probably depends on it.
	ranksHigher := p > r.Pattern && (p != Hash || r.Pattern != Order)
	explainsHash := p == Order && r.Pattern == Hash
	if ranksHigher || explainsHash {
		r.Sample, r.path, r.Pattern = s, path, p
	}
}

// isNonce reports whether a label or an annotation went from one short random value to another, such as those
// of Helm's randAlphaNum.
func isNonce(before, after []byte) bool {
	if !token.Match(before) || !token.Match(after) || word.Match(before) && word.Match(after) {
		return false
	}
	return isNumber(after) || 2*commonPrefix(before, after) < len(after)
}

// noteRollout remembers a change of the template, if it makes the workload replace its Pods.
func (o *Record) noteRollout(r rollout, next Object) {
	spec := rawjson.Lookup(next.json, "spec")
	template := rawjson.Lookup(spec, "template")
	waits := rawjson.Text(spec, "paused") == "true" || rawjson.Text(spec, "updateStrategy", "type") == "OnDelete"
	if waits || rawjson.Lookup(template, "spec", "containers") == nil {
		return
	}
	c := r.change(r.path)
	c.Pattern = r.Pattern
	c.OnlyNumbers = r.numbers
	c.Release = r.release
	if c.Pattern != Order && slices.Contains(o.templates, sum(template)) {
		c.Pattern = Cycle
	}
	o.templates = appendLatest(o.templates, sum(o.Spec("template")), cycleLength)
	if len(o.Rollouts) == maxRollouts {
		o.size -= o.Rollouts[0].size()
	}
	o.Rollouts = appendLatest(o.Rollouts, c, maxRollouts)
	uses := usesOf(next)
	o.size += c.size() + (len(uses)-len(o.Uses))*fieldSize
	o.Uses = uses
}
