package load

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/text/quantity"
)

// Typed has the values that the user stated, as they were written, by field.
type Typed map[string]string

// Notice says that settings have no effect, or may not mean what the user expects. It never stops a run.
type Notice struct {
	Fields []string
	// IsUnused is true if the fields have no effect on this run.
	IsUnused bool

	key  string
	args []string
}

// unreachedLimits has the reasons about a limit that is in force, and that a fix can therefore reach.
var unreachedLimits = []string{"load.unused.not-throttled", "load.unused.short-backoff", "load.unused.full-bucket"}

// Say returns the notice as sentences that name the fields as a file does.
func (n Notice) Say(t Text) string { return n.say(t, func(field string) string { return field }) }

// SayWithLabels is like Say, but names the fields as the app does.
func (n Notice) SayWithLabels(t Text) string {
	return n.say(t, func(field string) string { return t("load.field." + field) })
}

func (n Notice) say(t Text, label func(field string) string) string {
	var names []string
	for _, field := range n.Fields {
		names = append(names, label(field))
	}
	name := strings.Join(names, t("load.comma")) // the comma has the inner quotes, and the message has the outer ones
	message := t(n.key, append([]string{"name", name, "change-at", label("change-at")}, n.args...)...)
	if !n.IsUnused {
		return message
	}
	if slices.Contains(unreachedLimits, n.key) {
		return t("load.unreached", "name", name, "why", message)
	}
	return t("load.unused", "n", Count(len(names)), "name", name, "why", message)
}

// Notices returns the notices of a load. r is its result, or nil if the run has not ended.
func Notices(s *Settings, typed Typed, r *Result) []Notice {
	notices := surprises(s, typed)
	rules := unusedBySettings(s)
	if r != nil {
		rules = append(rules, unusedByRun(s, r)...)
	}
	var named []string // each field gets only its first reason
	for _, rule := range rules {
		fields := slices.DeleteFunc(strings.Fields(rule.fields), func(name string) bool {
			return !rule.applies || slices.Contains(named, name) || !isStated(FieldOf(name), s, typed)
		})
		if len(fields) > 0 {
			named = append(named, fields...)
			notices = append(notices, Notice{fields, true, "load.unused." + rule.reason, []string{"resync", FormatTime(s.Resync)}})
		}
	}
	return notices
}

// isStated reports whether the user has given a field a value that asks for something.
func isStated(f *Field, s *Settings, typed Typed) bool {
	value := f.Get(s)
	if slices.Contains([]string{off, auto, "0"}, value) {
		return false
	}
	defaults := Defaults()
	// The questions' examples choose a start only for the fixes that use the priority queue.
	isFromExample := f.Name != "start" && value != f.Get(&defaults)
	return typed[f.Name] != "" || isFromExample
}

// surprises returns the notices of values that the user's controller would treat differently.
func surprises(s *Settings, typed Typed) (notices []Notice) {
	add := func(field, key string, args ...string) {
		notices = append(notices, Notice{Fields: []string{field}, key: key, args: args})
	}
	for i := range Fields {
		f := &Fields[i]
		_, err := f.parse(typed[f.Name])
		if ambiguous := quantity.Ambiguous(err); ambiguous != nil {
			add(f.Name, "load.notice.ambiguous", readings(ambiguous)...)
		}
	}
	if s.IsQPSZero {
		add("qps", "load.notice.qps-zero")
	}
	queueMatters := s.hasLowKeys() || s.UsesLimiter()
	if typed["queue"] == "" && s.Queue == ClientGoQueue && queueMatters {
		add("queue", "load.notice.queue")
	}
	if s.Workers > s.Keys() {
		add("workers", "load.notice.workers", "keys", Count(s.Keys()))
	}
	return notices
}

// hasLowKeys reports whether the priority queue would give any key a low priority.
func (s *Settings) hasLowKeys() bool {
	hasLowPolls := s.Poll > 0 && s.PollPriority == LowPriority
	return s.Start == Restart || s.Resync > 0 || hasLowPolls
}

// unused is a reason why some fields have no effect.
type unused struct {
	fields, reason string
	applies        bool
}

// unusedBySettings lists the reasons that are known before the run.
func unusedBySettings(s *Settings) []unused {
	isPlainOrder := !s.hasLowKeys() && !s.UsesLimiter() && s.Poll == 0 && s.Change == Create
	return []unused{
		{"qps burst", "no-calls", s.Calls == 0},
		{"calls burst", "no-qps", s.QPS == 0},
		{"slow-reconcile", "no-slow-keys", s.SlowEvery == 0},
		{"slow-every", "not-slower", s.SlowWork == s.Work},
		{"reconcile", "all-slow", s.SlowEvery == 1 && s.Keys() == s.Objects},
		{"poll-priority", "no-polls", s.Poll == 0},
		{"start poll-priority", "no-priorities", s.Queue == ClientGoQueue},
		{"queue", "same-priority", s.Queue == PriorityQueue && isPlainOrder},
		{"poll-priority", "same-priority", s.PollPriority == NormalPriority && !s.hasLowKeys()},
		{"limiter base-delay max-delay bucket-qps bucket-burst", "no-retries", !s.UsesLimiter()},
		{"bucket-qps bucket-burst", "no-bucket", !s.HasBucket()},
		{"base-delay", "above-max", s.BaseDelay > s.MaxDelay},
		{"change change-at change-every", "no-changes", s.Changes == 0},
		{"change-every", "one-change", s.Changes == 1},
		{"resync", "short-run", s.Duration != Auto && s.Duration < s.Resync},
		{"poll poll-priority", "short-run", s.Duration != Auto && s.Duration < s.Poll},
	}
}

// unusedByRun lists the reasons that only a run shows.
func unusedByRun(s *Settings, r *Result) []unused {
	atResync := *s
	atResync.ChangeAt = s.Resync
	canReachResync := s.Changes > 0 && atResync.Check() == nil
	hasFailed := r.used.hasOutageError || r.used.hasRandomError
	return []unused{
		{"resync", "before-resync", r.MissesResync() && canReachResync},
		{"resync", "far-resync", r.MissesResync()},
		{"poll poll-priority", "no-poll-due", !r.used.hasPolled},
		{"calls qps", "not-throttled", r.used.throttled == 0},
		{"outage", "short-outage", !r.used.hasOutageError},
		{"failures", "no-failure", !r.used.hasRandomError},
		{"limiter base-delay max-delay bucket-qps bucket-burst", "no-retries", !hasFailed && s.Handler == PlainAdd},
		{"max-delay", "short-backoff", !r.used.hasMaxBackoff},
		{"limiter bucket-qps", "full-bucket", s.HasBucket() && !r.used.hasEmptiedBucket},
	}
}
