package changes

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/live/rawjson"
)

const (
	maxRollouts = 64 // that a workload remembers
	maxUses     = 32 // references of a Pod template
)

// rollout is a change of a workload's Pod template. Its Sample is that of the field that made most progress.
type rollout struct {
	Sample
	path     string
	pattern  pattern
	previous uint64 // a hash of the template before the change
	numbers  bool   // the only progress is in the numbers of Value, which can be copies of a resourceVersion
}

// use is a reference from a Pod template to a ConfigMap or a Secret.
type use struct {
	ref Ref
	via string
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
func (r *rollout) add(e edit, p pattern, history []Sample, s Sample) {
	path := e.name()
	// A new name or tag stands for new content, even if it is a hash or a time.
	names := e.leaf() == "image" || e.leaf() == "name" || e.leaf() == "secretName"
	restored := e.before == nil && len(history) > 1
	switch {
	case names && p != cycle:
		p = progress
	case p != progress:
	case restored:
		p = cycle
	case e.path[2].name == "metadata" && isNonce(e.before, e.after):
		p = hash
	}
	if p == progress {
		r.numbers = r.pattern != progress && !names && bytes.Equal(numbers.ReplaceAll(e.before, nil), numbers.ReplaceAll(e.after, nil))
	}
	// A checksum that changes together with an order probably depends on it.
	if p > r.pattern && (p != hash || r.pattern != order) || p == order && r.pattern == hash {
		r.Sample, r.path, r.pattern = s, path, p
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
func (o *object) noteRollout(r rollout, next Object) {
	spec := rawjson.Lookup(next.json, "spec")
	template := rawjson.Lookup(spec, "template")
	waits := rawjson.Text(spec, "paused") == "true" || rawjson.Text(spec, "updateStrategy", "type") == "OnDelete"
	if waits || rawjson.Lookup(template, "spec", "containers") == nil {
		return
	}
	r.previous = sum(rawjson.Lookup(o.state.json, "spec", "template"))
	now, recent := sum(template), o.rollouts[max(len(o.rollouts)-cycleLength, 0):]
	if r.pattern != order && slices.ContainsFunc(recent, func(earlier rollout) bool { return earlier.previous == now }) {
		r.pattern = cycle
	}
	if len(o.rollouts) == maxRollouts {
		o.size -= o.rollouts[0].size()
		o.rollouts = slices.Delete(o.rollouts, 0, 1)
	}
	o.size += r.size() - len(o.uses)*fieldSize
	o.rollouts, o.uses = append(o.rollouts, r), usesOf(rawjson.Lookup(template, "spec"), o.ref.Namespace)
	o.size += len(o.uses) * fieldSize
}

func (r rollout) size() int { return r.Sample.size() + fieldSize + len(r.path) }

// usesOf returns the ConfigMaps and Secrets that a Pod's spec refers to.
func usesOf(pod []byte, namespace string) (all []use) {
	add := func(via string, source []byte) {
		for m := range rawjson.Members(source) {
			ref := Ref{Namespace: namespace, Name: name(m.Value, "name") + name(m.Value, "secretName")}
			switch key := string(m.Name()); {
			case strings.HasPrefix(key, "configMap"):
				ref.Kind = "ConfigMap"
			case strings.HasPrefix(key, "secret"):
				ref.Kind = "Secret"
			}
			known := slices.ContainsFunc(all, func(u use) bool { return u.ref == ref })
			if ref.Kind != "" && !known && len(all) < maxUses {
				all = append(all, use{ref, via})
			}
		}
	}
	list := func(value []byte, path ...string) [][]byte { return rawjson.Elements(rawjson.Lookup(value, path...)) }
	for _, container := range slices.Concat(list(pod, "containers"), list(pod, "initContainers")) {
		for _, source := range list(container, "envFrom") {
			add("envFrom", source)
		}
		for _, variable := range list(container, "env") {
			add("env", rawjson.Lookup(variable, "valueFrom"))
		}
	}
	for _, volume := range list(pod, "volumes") {
		add("volumes", volume)
		for _, source := range list(volume, "projected", "sources") {
			add("volumes", source)
		}
	}
	return all
}
