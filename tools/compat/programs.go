package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// storedPrograms are the recordings in programs.zip, with the go command that made each and whether it fails.
var storedPrograms = []struct {
	name, command string
	fails         bool
}{
	{"queue", "run $P/queue", false}, {"retries", "run $P/retries", false}, {"workers", "run $P/workers", false},
	{"limiter", "run $P/limiter", false}, {"index", "run $P/index", false}, {"fifo", "run $P/fifo", false},
	{"informer", "run $P/informer", false}, {"fake", "run $P/fake", false}, {"test", "test -count=1 -vet=off $P/filter", false},
	{"panic", "run $P/endings panic", true}, {"failure", "run $P/endings exit", true},
}

// storePrograms returns a zip archive of the folders that "run --figure" records.
func (c cli) storePrograms() (string, error) {
	c.files = filepath.Join(c.tmp, "program-files")
	sources, err := c.find("internal/cli/runcmd/testdata/figures")
	if err != nil {
		return "", err
	}
	for _, p := range storedPrograms {
		_, err := c.call(nil, "run --figure $T/figure.svg -o $F/"+p.name+" -- go "+strings.Replace(p.command, "$P", "./"+sources, 1))
		if _, failed := errors.AsType[*exec.ExitError](err); err != nil && !(failed && p.fails) {
			return "", err
		}
	}
	if err := c.hideMachinePaths(); err != nil {
		return "", err
	}
	return archiveOf(c.files)
}

// hideMachinePaths replaces the folders of the recording machine in the stored files. Unlike shortenPaths, it keeps
// the rest of each path, which tells a program's files from its libraries.
func (c cli) hideMachinePaths() error {
	out, err := c.run(nil, "", "go", "env", "GOROOT", "GOMODCACHE")
	if err != nil {
		return err
	}
	goRoot, modules, _ := strings.Cut(strings.TrimSpace(out), "\n")
	cache, err := os.UserCacheDir()
	if err != nil {
		return err
	}
	folders := strings.NewReplacer(c.dir+"/", "/src/", goRoot+"/", "/go/", modules+"/", "/mod/", cache+"/", "/cache/")
	return filepath.WalkDir(c.files, func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		return os.WriteFile(name, []byte(folders.Replace(string(data))), 0o600)
	})
}

var programCalls = []string{
	"render $F/queue --step 5 -o $T/step.png --scale 0.5", "render $F/queue --step 99 -o $T/step.svg", "render $F/index --animate -o $T/index.svg",
	"render $F/panic --code=false --cut --width 160 -o $T/panic.gif", "render $F/fake --view store --lang zh -o $T/store.svg",
	"render $F/queue --anonymise -o $T/step.svg", "render $F/queue --queue priority -o $T/step.svg",
	"analyze $F/fake", "export $F/fake -o $T/fake.jsonl",
	"run --figure $T/figure.txt -- true", "run --figure $T/figure.html --serve -- true", "run --lang zh -- true",
	"run --figure $T/figure.html -o $T/no-calls -- true",
}

// programs lists the steps and events of the recordings in programs.zip, and their exit codes.
func (c cli) programs() (string, error) {
	steps, err := c.programSteps()
	if err != nil {
		return "", err
	}
	var facts strings.Builder
	facts.WriteString(steps)
	for _, p := range storedPrograms {
		segments, _ := filepath.Glob(filepath.Join(c.files, p.name, "*", "0*.jsonl")) // the pattern is valid
		events, err := c.probe("events", "", segments...)
		if err != nil {
			return "", err
		}
		for line := range strings.Lines(events) {
			facts.WriteString(p.name + "/" + line)
		}
		page, err := c.call(nil, "render $F/"+p.name+" --code=false --format html -o -")
		if err != nil {
			return "", err
		}
		fmt.Fprintf(&facts, "%s: steps of the HTML file\t%v\n", p.name, matches(stepNumber, page))
	}
	err = c.listExitCodes(&facts, programCalls)
	return facts.String(), err
}

// programPackages are the paths of the package that reads a program's recording, newest first.
var programPackages = []string{"internal/figure/program", "internal/program"}

// programSteps lists the steps that the checkout makes of each recording.
func (c cli) programSteps() (string, error) {
	pkg, err := c.find(programPackages...)
	if err != nil {
		return "", err
	}
	text, err := readFixture("testdata/probes/programs/main.go")
	if err != nil {
		return "", err
	}
	source := filepath.Join(c.tmp, "programs.go")
	if err := writeFixture(source, strings.ReplaceAll(text, "PROGRAM", modulePath+"/"+pkg)); err != nil {
		return "", err
	}
	var folders []string
	for _, p := range storedPrograms {
		folders = append(folders, filepath.Join(c.files, p.name))
	}
	return c.probeInside("programs", source, folders...)
}
