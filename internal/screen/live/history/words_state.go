package history

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/running"
	"github.com/informerscope/informerscope/internal/kube/health"
)

// Of returns the words for the objects of an informer.
func (w Words) Of(n *Informer) Words {
	w.Kind, w.Resource, w.of = n.Kind.Name, n.Kind.Plural, n
	return w
}

// Tell describes an operation as kubectl does, in bold.
func (w Words) Tell(s Story) string {
	c, f := s.Subject, s.Subject.Facts
	w = w.Of(c.Informer)
	key := "scale"
	switch s.Plot {
	case Rollout:
		key = "rollout"
		if s.IsRollback {
			key = "rollback"
		}
		switch {
		// Until the controller has counted again, the Pods of the previous template pass for new ones.
		case f.Outdated:
			key += ".outdated"
		case f.IsHeld():
			key = "held." + f.Reason
		case f.Rolling && f.Updated >= f.AllPods() && f.Have < f.Wanted: // "all are new" would sound like the end
			key += ".starting"
		case f.Rolling:
		case f.IsComplete():
			key += ".done"
		// The status of a StatefulSet or a DaemonSet can stop showing a rollout before it has succeeded.
		default:
			key = "updated"
		}
	case Run:
		key = runKey(f)
	case Removal:
		return w.Say("live.news.sentence", "news", w.Say(w.deletedKey(), "n", "1", "what", w.Object(c.Key)))
	case Eviction:
		key = "evicted"
	case Cordon:
		key = "uncordoned"
		if f.Cordoned {
			key = "cordoned"
		}
	}
	n := max(1, s.Evicted)
	return w.Say("live.story."+key, "what", w.objects(n, c.Key), "n", strconv.Itoa(n), "node", Code(f.Node), "reason", Code(f.Reason),
		"from", draw.Number(s.From), "wanted", draw.Number(f.Wanted), "have", draw.Number(f.Have), "updated", draw.Number(min(f.Updated, f.AllPods())),
		"all", draw.Number(f.AllPods()))
}

func runKey(f *running.Facts) string {
	switch {
	case f.State == health.Failing:
		return "run.failed"
	case f.State == health.Finished:
		return "run.done"
	case f.Reason == health.Suspended:
		return "run.suspended"
	}
	return "run"
}

// State describes a version without markup, with the reason first. It is empty if the object reports nothing.
func (w Words) State(f *running.Facts) string {
	var parts []string
	switch {
	case f.Evicted && f.Node != "":
		parts = append(parts, w.Say("running.note.evicted", "node", f.Node))
	case f.Reason != "" && f.Reason != health.Recreate:
		parts = append(parts, f.Reason)
	case f.Rolling:
		parts = append(parts, w.Say("running.note.rollout"))
	}
	if f.Counts != "" {
		parts = append(parts, w.Say("running.note."+string(f.Counts), "have", draw.Number(f.Have), "wanted", draw.Number(f.Wanted)))
	}
	if f.IsHeld() {
		parts = append(parts, w.Say("live.stuck.updated", "updated", draw.Number(f.Updated), "all", draw.Number(f.AllPods())))
	}
	// "1 of 1 ready" alone would hide that a StatefulSet's Pod has an abandoned template.
	isExplained := f.Have < f.Wanted || len(parts) > 1
	isInCounts := f.State == health.Ready || f.State == health.NotReady && isExplained
	isObvious := f.Counts == health.Replicas && isInCounts || f.Reason == health.Suspended
	if f.State != health.Unknown && !isObvious {
		parts = append(parts, w.Say("running.state."+running.StateName(f.State)))
	}
	return strings.Join(parts, " · ")
}

// Why returns the command that explains an object, or "" if its name is not safe in a shell.
func Why(n *Informer, key string) string {
	namespace, name, isNamespaced := strings.Cut(key, "/")
	if !isNamespaced {
		namespace, name = "", key
	}
	kind := n.Kind.Resource()
	if !strings.Contains(n.Kind.Group, ".") {
		kind = cmp.Or(strings.ToLower(n.Kind.Name), kind)
	}
	if !IsShellSafe(kind + "/" + key) {
		return ""
	}
	command := "informerscope why " + kind + "/" + name
	if namespace != "" {
		command += " -n " + namespace
	}
	return command
}

// IsShellSafe reports whether a key needs no quotes in any shell, and cannot be taken for a flag.
func IsShellSafe(key string) bool {
	const safe = "abcdefghijklmnopqrstuvwxyz0123456789./-"
	return strings.Trim(key, safe) == "" && !strings.HasPrefix(key, "-") && !strings.Contains(key, "/-")
}
