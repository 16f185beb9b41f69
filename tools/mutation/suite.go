package main

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	noMutation = -1
	// A test that takes longer than minSplit is run one subtest at a time.
	minSplit = 300 * time.Millisecond
	// A test with a mutation fails if it takes timeoutFactor times as long as without, plus minTimeout.
	timeoutFactor = 5
	minTimeout    = 20 * time.Second
)

//go:embed switch.go.txt
var switchSource string

var (
	affectedLine = regexp.MustCompile(`<mutation (\d+)>`)
	subtestLine  = regexp.MustCompile(`(?m)^    --- PASS: \w+/(\S+) \(([\d.]+s)\)$`)
	testLine     = regexp.MustCompile(`(?m)^--- PASS: \w+ \(([\d.]+s)\)$`)
)

// suite is the test binary of one package.
type suite struct {
	dir, work string
	skip      string
	below     string // the directory of the mutated package in dir, or ""
	// affected holds the tests in which each mutation changes the value of its condition. No other test
	// can fail.
	affected map[int][]selection
}

// selection is a test, or some of its subtests.
type selection struct {
	test     string
	subtests []string // none means all
	duration time.Duration
}

func (s selection) pattern() string {
	if len(s.subtests) == 0 {
		return "^" + s.test + "$"
	}
	var names []string
	for _, name := range s.subtests {
		first, _, _ := strings.Cut(name, "/")
		names = append(names, regexp.QuoteMeta(first))
	}
	return "^" + s.test + "$/^(" + strings.Join(names, "|") + ")$"
}

func (s *suite) binary() string { return filepath.Join(s.work, "test.exe") }

// build compiles the tests with switches in some files, and returns the mutations by ID.
func (s *suite) build(ctx context.Context, files []string) (all []mutation, err error) {
	sources, name := map[string][]byte{}, ""
	for _, file := range files {
		var mutations []mutation
		name, mutations, sources[filepath.Base(file)], err = rewrite(file, len(all))
		if err != nil {
			return nil, err
		}
		all = append(all, mutations...)
	}
	sources["mutation_switch.go"] = []byte(strings.NewReplacer("PACKAGE", name, "COUNT", strconv.Itoa(len(all))).Replace(switchSource))
	replace := map[string]string{}
	for file := range sources {
		replace[filepath.Join(s.below, file)] = filepath.Join(s.work, file)
	}
	sources["overlay.json"], _ = json.Marshal(map[string]any{"Replace": replace}) // strings always encode
	for file, source := range sources {
		if err := os.WriteFile(filepath.Join(s.work, file), source, 0o600); err != nil {
			return nil, err
		}
	}
	cmd := exec.CommandContext(ctx, "go", "test", "-c", "-vet=off", "-overlay", filepath.Join(s.work, "overlay.json"), "-o", s.binary())
	cmd.Dir = s.dir
	if out, err := cmd.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("cannot compile the tests: %w\n%s", err, out)
	}
	return all, nil
}

func (s *suite) run(ctx context.Context, id int, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, s.binary(), args...)
	cmd.Dir = s.dir
	cmd.Env = append(os.Environ(), "MUTATION="+strconv.Itoa(id))
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// survey runs every test without a mutation, and fills in s.affected.
func (s *suite) survey(ctx context.Context) error {
	list, err := s.run(ctx, noMutation, "-test.list", "^(Test|Example|Fuzz)")
	if err != nil {
		return fmt.Errorf("cannot list the tests: %w\n%s", err, list)
	}
	s.affected = map[int][]selection{}
	for _, test := range strings.Fields(affectedLine.ReplaceAllString(list, "")) {
		whole := selection{test: test}
		out, err := s.measure(ctx, &whole)
		if err != nil {
			return err
		}
		subtests := separableSubtests(out)
		if len(subtests) == 0 {
			s.note(whole, out)
		}
		for _, name := range subtests {
			part := selection{test: test, subtests: []string{name}}
			if out, err = s.measure(ctx, &part); err != nil {
				return err
			}
			s.note(part, out)
		}
	}
	return nil
}

// measure runs a selection without a mutation, and sets its duration.
func (s *suite) measure(ctx context.Context, tests *selection) (string, error) {
	start := time.Now()
	out, err := s.run(ctx, noMutation, "-test.v", "-test.run", tests.pattern(), "-test.skip", s.skip)
	tests.duration = time.Since(start)
	if err != nil {
		return "", fmt.Errorf("%s fails without a mutation: %w\n%s", tests.pattern(), err, affectedLine.ReplaceAllString(out, ""))
	}
	return out, nil
}

// separableSubtests returns the subtests of a slow test, unless the test spends much time outside them.
func separableSubtests(out string) (names []string) {
	var total, inside time.Duration
	if m := testLine.FindStringSubmatch(out); m != nil {
		total, _ = time.ParseDuration(m[1]) // the pattern has checked it
	}
	for _, m := range subtestLine.FindAllStringSubmatch(out, -1) {
		duration, _ := time.ParseDuration(m[2])
		names, inside = append(names, m[1]), inside+duration
	}
	if total < minSplit || inside < total*3/4 {
		return nil
	}
	return names
}

// note adds a selection to the mutations that its output names.
func (s *suite) note(tests selection, out string) {
	for _, m := range affectedLine.FindAllStringSubmatch(out, -1) {
		id, _ := strconv.Atoi(m[1])
		list := s.affected[id]
		if last := len(list) - 1; last >= 0 && list[last].test == tests.test {
			list[last].subtests = slices.Concat(list[last].subtests, tests.subtests)
			list[last].duration += tests.duration
		} else {
			s.affected[id] = append(list, tests)
		}
	}
}

// kills reports whether a test fails with a mutation. It tries the quickest tests first.
func (s *suite) kills(ctx context.Context, id int) bool {
	list := s.affected[id]
	slices.SortFunc(list, func(a, b selection) int { return cmp.Compare(a.duration, b.duration) })
	return slices.ContainsFunc(list, func(tests selection) bool {
		timeout := minTimeout + timeoutFactor*tests.duration
		_, err := s.run(ctx, id, "-test.failfast", "-test.run", tests.pattern(), "-test.skip", s.skip, "-test.timeout", timeout.String())
		return err != nil
	})
}
