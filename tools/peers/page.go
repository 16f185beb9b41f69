package main

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
)

// onPurpose are the tests that end differently, and why that stays.
var onPurpose = map[string]string{}

func (r *result) print(w io.Writer) {
	fmt.Fprintf(w, "%s %s: %d packages, %d tests, %d subtests, %d specs: %d pass on both, %d differ intentionally, %d are flaky, %d differ\n",
		r.suite.name, r.suite.version, r.packages, r.tests, r.subtests, r.specs, r.passing, len(r.onPurpose), len(r.byChance), len(r.differing))
	for _, n := range r.failingBoth {
		fmt.Fprintf(w, "  fails on both: %s\n", n)
	}
	for _, n := range r.byChance {
		fmt.Fprintf(w, "  flaky: %s\n", n)
	}
	for reason, names := range r.leftOut {
		fmt.Fprintf(w, "  excluded because %s: %s\n", reason, strings.Join(names, ", "))
	}
	for _, d := range r.differing {
		fmt.Fprintf(w, "  DIFFERENT %s %s: %q on client-go, %q on ours\n%s\n", d.pkg, d.test, d.theirs, d.ours, d.said)
	}
}

// section is what the page says of the suite.
func (r *result) section() string {
	var b strings.Builder
	left := 0
	for _, names := range r.leftOut {
		left += len(names)
	}
	fmt.Fprintf(&b, "Measured with `make peers` on %s %s.\n\n", r.suite.name, r.suite.version)
	b.WriteString("| Packages | Pass on both | Skipped on both | Fail on both | Flaky | Intended differences | Other differences | Excluded |\n|---|---|---|---|---|---|---|---|\n")
	fmt.Fprintf(&b, "| %d | %d | %d | %d | %d | %d | %d | %d |\n", r.packages, r.passing, r.skipped, len(r.failingBoth), len(r.byChance), len(r.onPurpose), len(r.differing), left)
	list := func(title string, names []string) {
		if len(names) == 0 {
			return
		}
		fmt.Fprintf(&b, "\n%s:\n\n", title)
		for _, n := range names {
			fmt.Fprintf(&b, "- %s\n", n)
		}
	}
	list("Intended differences", r.onPurpose)
	var different []string
	for _, d := range r.differing {
		different = append(different, fmt.Sprintf("`%s %s`: %s on client-go, %s on Informerscope", d.pkg, d.test, said(d.theirs), said(d.ours)))
	}
	list("Other differences", different)
	list("Fail on both", quote(r.failingBoth))
	list("Flaky (the difference did not repeat, or the result also varies on client-go)", quote(r.byChance))
	for _, reason := range slices.Sorted(maps.Keys(r.leftOut)) {
		names := r.leftOut[reason]
		slices.Sort(names)
		byPackage, order := map[string][]string{}, []string(nil)
		for _, n := range names {
			at, test, _ := strings.Cut(n, " ")
			if byPackage[at] == nil {
				order = append(order, at)
			}
			byPackage[at] = append(byPackage[at], test)
		}
		fmt.Fprintf(&b, "\nExcluded because %s:\n\n", reason)
		for _, at := range order {
			tests := strings.Join(byPackage[at], ", ")
			if n := len(byPackage[at]); n > 1 {
				tests = fmt.Sprintf("%d tests", n)
			}
			fmt.Fprintf(&b, "- %s: %s\n", at, tests)
		}
	}
	return b.String()
}

func quote(names []string) []string {
	out := make([]string, len(names))
	for i, n := range names {
		out[i] = "`" + n + "`"
	}
	return out
}

func said(end outcome) string {
	if end == "" {
		return "not seen"
	}
	return end
}
