package changes

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/analysis/evidence"
	"github.com/informerscope/informerscope/internal/live/rawjson"
)

// These variants of the loop rule are too slow to be a warning by their rate, but polling does not explain them.
const (
	variantFlap        = "flap"        // a value goes back and forth under one writer's name
	variantCertificate = "certificate" // a certificate is issued again and again
)

const (
	minFlaps    = 6
	minFlapSpan = 30 * time.Second // longer than a controller needs to settle
	maxFlapPace = 25 * time.Second
)

// judgeSlowLoop makes a loop a warning if its changes are never needed, however slow it is.
func judgeSlowLoop(f *Finding, o *object, r run) {
	if f.Severity == evidence.Warning || f.Rate == 0 || pace(r.times()) > maxRepeatPace || isKubectl(f.Writers[0]) || isBuiltIn(f.Writers[0]) {
		return
	}
	certificate := f.Variant == patternNames[hash] && containsAny(f.Paths[0], "caBundle", ".crt", ".pem") ||
		f.Paths[0] == HiddenPath && strings.Contains(string(rawjson.Lookup(o.state.meta, "managedFields")), `"f:tls.crt"`)
	if certificate {
		f.Variant = variantCertificate
	}
	if certificate || f.Variant == patternNames[order] || f.Variant == patternNames[version] {
		f.Severity, f.slow = evidence.Warning, true
	}
}

// findFlap returns the fields of an object that one writer keeps changing back, except those of warnings and fights.
func findFlap(o *object, found []Finding) (flap Finding, ok bool) {
	var paths []string
	for path, f := range o.fields {
		if len(f.samples) >= minFlaps {
			paths = append(paths, path)
		}
	}
	slices.SortFunc(paths, func(a, b string) int { return cmp.Or(wordiness(a)-wordiness(b), cmp.Compare(a, b)) })
	for _, path := range paths {
		series, writer := flapsOf(o.samplesOf(path))
		reported := slices.ContainsFunc(found, func(f Finding) bool {
			return slices.Contains(f.Paths, path) || f.Severity == evidence.Warning && slices.Contains(f.Writers, writer)
		})
		switch {
		case series == nil || reported || isExpected(o, path, series, writer):
		case !ok && wordiness(path) == 0:
			first, last := series[0].At, series[len(series)-1].At
			flap, ok = Finding{Variant: variantFlap, Severity: evidence.Warning, Paths: []string{path}, Writers: []string{writer},
				Count: len(series), First: first, Last: last, Rate: rate(len(series), first, last), Example: lastSamples(series), slow: true}, true
		case ok && flap.Writers[0] == writer && len(flap.Paths) < maxPaths:
			flap.Paths = append(flap.Paths, path)
		}
	}
	return flap, ok
}

// wordiness is above 0 for the message and the reason of a condition, whose status says more.
func wordiness(path string) int {
	return strings.Count(path, ".message") + strings.Count(path, ".reason")
}

// flapsOf returns the latest long series of changes that each undo the previous one, if it has one known writer.
func flapsOf(samples []Sample) (series []Sample, writer string) {
	start := 0
	for i, s := range samples {
		if i > 0 && (s.after != samples[i-1].before || s.At.Sub(samples[i-1].At) > 2*maxFlapPace) {
			start = i
		}
		// A gauge with a few values also alternates for a while, so the series must be most of the history.
		if n := i + 1 - start; n >= minFlaps && 4*n >= 3*len(samples) {
			series = samples[start : i+1]
		}
	}
	writers := map[string]bool{}
	for _, s := range series {
		if s.opaque || s.scales {
			return nil, ""
		}
		if s.Writer != "" || !s.isRemoval() {
			writers[s.Writer] = true
		}
	}
	if len(writers) != 1 || writers[""] {
		return nil, ""
	}
	return series, slices.Collect(maps.Keys(writers))[0]
}

var (
	// activity matches the names and values that say whether work is in progress, such as Syncing.
	activity = regexp.MustCompile(`(?i)ing\b|active|idle|busy|progress|unknown`)
	reading  = regexp.MustCompile(`^"?-?[\d.]+ ?[A-Za-z%/]{0,4}"?$`)
)

// isExpected reports whether a value has a healthy reason to go back and forth.
func isExpected(o *object, path string, series []Sample, writer string) bool {
	first, a, b := series[0], series[len(series)-2], series[len(series)-1]
	span := b.At.Sub(first.At)
	each := span / time.Duration(len(series)-1)
	// A person, or a program that scales with load, takes longer.
	deliberate := isKubectl(writer) || strings.HasSuffix(strings.ToLower(path), "replicas")
	if isBuiltIn(writer) || first.At.IsZero() || span < minFlapSpan || each > maxFlapPace || deliberate && each > maxScripted {
		return true
	}
	follows := o.between(first.At, b.At, func(c *Change) bool { return c.followsOwner || c.spec && isStatus(path) })
	if len(follows) > 1 {
		return true
	}
	removed := a.isRemoval() || b.isRemoval()
	if !isStatus(path) { // outside the spec and the labels, a request or a lock can come and go
		return removed && !strings.HasPrefix(path, "metadata.labels") && !strings.HasPrefix(path, "spec.")
	}
	readings := o.between(first.At, b.At, func(c *Change) bool {
		return c.Writer == writer && slices.ContainsFunc(c.Fields, func(f Field) bool { return reading.MatchString(f.New) })
	})
	gauge := 2*len(readings) >= len(series)
	task := activity.MatchString(path+a.Value+b.Value) && !containsAny(a.Value+b.Value, "Fail", "Error", "Degraded")
	transient := removed && (!strings.HasSuffix(path, "]") || strings.Contains(path, "conditions")) // unlike an element of a list
	return gauge || task || transient
}
