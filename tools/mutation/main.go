// Mutation disables each condition in some Go files, one at a time, and prints those that no test needs.
// It exits with status 1 unless 9 in 10 of each package's mutations fail one of that package's tests.
//
//	go run ./tools/mutation DIRECTORY|FILE...
//
// Gremlins, go-mutesting and ooze compile and link the tests again for every mutation, which takes hours
// on two cores. This tool compiles each package once, with a switch in every condition, and runs only the
// tests in which a mutation changes the value of its condition.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
)

// minKilled is the percentage of mutations that must fail a test.
const minKilled = 90

type options struct {
	jobs   int
	skip   string
	parent string
}

func main() {
	var o options
	flag.IntVar(&o.jobs, "j", runtime.NumCPU(), "number of tests to run at once")
	flag.StringVar(&o.skip, "skip", "", "`regexp` of tests to leave out")
	flag.StringVar(&o.parent, "parent", "", "`directory` whose tests also count for the packages directly below it")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, os.Stdout, o, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "mutation:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, out io.Writer, o options, paths []string) (failed error) {
	packages, err := sourceFiles(paths)
	if err != nil {
		return err
	}
	for _, dir := range slices.Sorted(maps.Keys(packages)) {
		if err := check(ctx, out, o, dir, packages[dir]); err != nil {
			failed = errors.Join(failed, fmt.Errorf("%s: %w", dir, err))
		}
	}
	return failed
}

// sourceFiles returns the files to mutate, by directory.
func sourceFiles(paths []string) (map[string][]string, error) {
	packages := map[string][]string{}
	for _, path := range paths {
		files := []string{path}
		if filepath.Ext(path) != ".go" {
			files, _ = filepath.Glob(filepath.Join(path, "*.go")) // a bad pattern matches nothing
		}
		if len(files) == 0 {
			return nil, fmt.Errorf("%s has no Go files", path)
		}
		for _, file := range files {
			dir := filepath.Dir(file)
			if !strings.HasSuffix(file, "_test.go") && !slices.Contains(packages[dir], file) {
				packages[dir] = append(packages[dir], file)
			}
		}
	}
	if len(packages) == 0 {
		return nil, errors.New("name the directories or files to mutate")
	}
	return packages, nil
}

// check tries every mutation of some files of one package, and prints the survivors.
func check(ctx context.Context, out io.Writer, o options, dir string, files []string) error {
	work, err := os.MkdirTemp("", "mutation")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	suites := []*suite{{dir: dir, skip: o.skip}}
	if o.parent != "" && filepath.Dir(dir) == filepath.Clean(o.parent) {
		suites = append(suites, &suite{dir: o.parent, below: filepath.Base(dir), skip: o.skip})
	}
	var mutations []mutation
	for _, s := range suites {
		if s.work, err = os.MkdirTemp(work, "suite"); err != nil {
			return err
		}
		if mutations, err = s.build(ctx, files); err != nil {
			return err
		}
	}
	fmt.Fprintf(out, "%s: trying %d mutations\n", dir, len(mutations))
	for _, s := range suites {
		if err := s.survey(ctx); err != nil {
			return err
		}
	}
	verdicts, pending := make([]chan bool, len(mutations)), make(chan int, len(mutations))
	for id := range mutations {
		verdicts[id] = make(chan bool, 1)
		pending <- id
	}
	close(pending)
	for range max(o.jobs, 1) {
		go func() {
			for id := range pending {
				verdicts[id] <- slices.ContainsFunc(suites, func(s *suite) bool { return s.kills(ctx, id) })
			}
		}()
	}
	killed := 0
	for id, m := range mutations {
		if <-verdicts[id] {
			killed++
		} else {
			fmt.Fprintf(out, "%s: no test fails if this is always %t: %s\n", m.position, m.value, m.text)
		}
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	fmt.Fprintf(out, "%s: %d of %d mutations fail a test\n", dir, killed, len(mutations))
	if 100*killed < minKilled*len(mutations) {
		return fmt.Errorf("fewer than %d%% of the mutations fail a test; add tests, or delete the conditions", minKilled)
	}
	return nil
}
