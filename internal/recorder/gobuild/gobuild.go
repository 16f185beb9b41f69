// Package gobuild makes the go command build with instrumented libraries, through an overlay.
// It never changes the user's files or the module cache.
package gobuild

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/recorder/instrument"
)

// Errors of Prepare for a directory that has nothing to instrument.
var (
	ErrNoModule   = errors.New("no go.mod in this directory or any parent; run informerscope in your controller's module")
	ErrNoClientGo = errors.New("this module does not use k8s.io/client-go, so it has no informers or workqueues to record")
)

// A Build is one invocation of the go command.
type Build struct {
	// Libraries names the instrumented modules with their versions.
	Libraries []string
	// Packages lists the import paths of the packages that have hooks.
	Packages []string
	// Notices says what is untested, or recorded only in part.
	Notices []string

	goCommand string
	environ   []string
	args      arguments
	env       struct{ GOMOD, GOWORK, GOMODCACHE, GOFLAGS string }
	overlay   *overlay
	flag      string    // -overlay=file
	replaces  []string  // flags of go mod edit
	untested  []*module // newer versions and forks
	layout    instrument.Layout
	self      string   // the program that adds the markers
	modules   []string // whose packages get markers
}

// module is a module as go list describes it.
type module struct {
	Path, Version, Dir string
	Replace            *module
}

func (m *module) String() string {
	name := strings.TrimSpace(m.Path + " " + m.Version)
	if m.Replace != nil {
		name += " => " + m.Replace.String()
	}
	return name
}

// isFork reports whether a directory or another published module replaces m.
func (m *module) isFork() bool { return m.Replace != nil && m.Replace.Path != m.Path }

// compare returns -1 if the module is older than the supported versions and +1 if it is newer.
// It returns 0 for a fork or an untagged commit, where only the hook points can tell.
func (m *module) compare(l *instrument.Library) int {
	if m.isFork() {
		return 0
	}
	version := m.Version
	if m.Replace != nil {
		version = m.Replace.Version
	}
	var major, minor int
	switch _, err := fmt.Sscanf(version, "v%d.%d.", &major, &minor); {
	case err != nil || major == 0 && minor == 0:
		return 0
	case strings.HasSuffix(version, "+incompatible"), major == 0 && minor < l.Oldest:
		return -1
	case major > 0 || minor > l.Newest:
		return 1
	}
	return 0
}

// Prepare instruments the libraries that goCommand would use with the given arguments and
// environment. Args may be empty.
func Prepare(ctx context.Context, goCommand string, args, environ []string) (*Build, error) {
	b := &Build{goCommand: goCommand, environ: environ, args: parseArguments(args), layout: instrument.Merged}
	if err := b.query(ctx, &b.env, "env", "-json", "GOMOD", "GOWORK", "GOMODCACHE", "GOFLAGS"); err != nil {
		return nil, err
	}
	if b.env.GOWORK == "off" {
		b.env.GOWORK = ""
	}
	if b.env.GOWORK == "" && filepath.Base(b.env.GOMOD) != "go.mod" {
		return nil, ErrNoModule
	}
	var err error
	if b.overlay, err = newOverlay(cmp.Or(b.args.overlay, b.option("overlay")), b.absolute); err != nil {
		return nil, err
	}
	if b.option("mod") == "mod" && len(args) > 0 {
		b.updateModule(ctx)
	}
	for _, l := range []*instrument.Library{instrument.ClientGo, instrument.ControllerRuntime} {
		if err := b.addLibrary(ctx, l); err != nil {
			return nil, err
		}
	}
	if err := b.checkCoverage(); err != nil {
		return nil, err
	}
	if err := b.prepareLines(ctx); err != nil {
		return nil, err
	}
	if err := b.replace(ctx); err != nil {
		return nil, err
	}
	file, err := b.overlay.save()
	b.flag = "-overlay=" + file
	return b, err
}

// updateModule lets the go command make the changes to go.mod and go.sum that -mod=mod allows. It
// cannot make them later, because the overlay hides both files.
func (b *Build) updateModule(ctx context.Context) {
	list := slices.Concat([]string{"list", "-e", "-deps", "-test=" + strconv.FormatBool(b.IsTest())}, b.userFlags(), b.args.packages)
	_, _ = b.output(ctx, list...) // the real command reports the same errors
}

// userFlags returns the user's flags that decide which files are built.
func (b *Build) userFlags() []string {
	flags := slices.Clone(b.args.compile)
	if b.args.overlay != "" {
		flags = append(flags, "-overlay="+b.args.overlay)
	}
	return flags
}

// queryFlags is userFlags for a query that must not change go.mod.
func (b *Build) queryFlags() []string {
	if b.option("mod") == "mod" {
		return append(b.userFlags(), "-mod=readonly")
	}
	return b.userFlags()
}

// Args returns the arguments for the go command, with the overlay.
func (b *Build) Args() []string {
	args := slices.Concat(b.args.chdir, []string{b.args.verb, b.flag})
	if b.IsTest() && b.option("count") == "" {
		args = append(args, "-count=1") // a cached test result records nothing
	}
	if b.modules == nil {
		return append(args, b.args.rest...)
	}
	return slices.Concat(args, b.lineFlags(b.options()), b.args.restWithoutTools)
}

// IsTest reports whether the command is go test.
func (b *Build) IsTest() bool { return b.args.verb == "test" }

// Vets reports whether the command also runs go vet.
func (b *Build) Vets() bool { return b.IsTest() && b.option("vet") != "off" }

// IsDryRun reports whether the command only prints what it would do.
func (b *Build) IsDryRun() bool { return b.option("n") == "true" }

// GOFLAGS returns the user's GOFLAGS, and the words to append to them to instrument a build.
func (b *Build) GOFLAGS() (own, added string) {
	if b.option("count") == "" {
		added = "-count=1 "
	}
	if b.linesFitGOFLAGS() {
		for _, flag := range b.lineFlags(splitFlags(b.env.GOFLAGS)) {
			added += quoteFlag(flag) + " "
		}
	}
	return b.env.GOFLAGS, added + quoteFlag(b.flag)
}

// option returns the value of a flag from the command line or GOFLAGS.
func (b *Build) option(name string) string { return flagValue(b.options(), name) }

func (b *Build) options() []string { return append(splitFlags(b.env.GOFLAGS), b.args.flags...) }

// absolute resolves a path as the go command does, which no longer trusts $PWD after -C.
func (b *Build) absolute(name string) (string, error) {
	if filepath.IsAbs(name) || b.args.chdir == nil {
		return filepath.Abs(name)
	}
	dir, err := filepath.Abs(b.args.chdir[1])
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir)
	}
	return filepath.Join(dir, name), err
}

func within(dir, name string) bool {
	rel, err := filepath.Rel(dir, name)
	return err == nil && filepath.IsLocal(rel)
}

// locate returns the module that provides the library, or nil if the build does not have it.
func (b *Build) locate(ctx context.Context, l *instrument.Library) (*module, error) {
	var p struct {
		Dir    string
		Module *module
		Error  struct{ Err string }
	}
	if err := b.query(ctx, &p, slices.Concat([]string{"list", "-e", "-find", "-json=Dir,Module,Error"}, b.queryFlags(), []string{l.Module + "/" + l.Package})...); err != nil {
		return nil, err
	}
	if p.Module != nil && p.Dir != "" {
		p.Module.Dir = strings.TrimSuffix(p.Dir, filepath.FromSlash("/"+l.Package))
		return p.Module, nil
	}
	for _, absent := range []string{"no required module provides", "cannot find module providing", "replaced but not required"} {
		if strings.Contains(p.Error.Err, absent) {
			return nil, nil
		}
	}
	if l == instrument.ControllerRuntime && strings.Contains(p.Error.Err, "missing go.sum entry") {
		return nil, nil // in the module graph, but not built
	}
	return nil, &GoError{cmp.Or(p.Error.Err, "cannot find "+l.Module)}
}

// replace overlays go.work or go.mod with a version that has the replace directives.
func (b *Build) replace(ctx context.Context) error {
	if len(b.replaces) == 0 {
		return nil
	}
	name, err := b.absolute(cmp.Or(b.env.GOWORK, b.option("modfile"), b.env.GOMOD))
	if err != nil {
		return err
	}
	verb := "work"
	if b.env.GOWORK == "" {
		verb = "mod"
		// Otherwise the go command could remove the replaced modules from the real go.sum.
		if err := b.overlay.freeze(strings.TrimSuffix(name, ".mod") + ".sum"); err != nil {
			return err
		}
	}
	text, err := b.output(ctx, slices.Concat([]string{verb, "edit", "-print"}, b.replaces, []string{b.overlay.actual(name)})...)
	if err != nil {
		return err
	}
	return b.overlay.add(name, text)
}

// GoError is the go command's complaint about the user's module.
type GoError struct{ Output string }

func (e *GoError) Error() string { return e.Output }

func (b *Build) command(ctx context.Context, stderr io.Writer, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, b.goCommand, slices.Concat(b.args.chdir, args)...)
	cmd.Env, cmd.Stderr = b.environ, stderr
	return cmd
}

func (b *Build) output(ctx context.Context, args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	out, err := b.command(ctx, &stderr, args...).Output()
	if err != nil && stderr.Len() > 0 {
		return nil, &GoError{strings.TrimSpace(stderr.String())}
	}
	return out, err
}

func (b *Build) query(ctx context.Context, result any, args ...string) error {
	out, err := b.output(ctx, args...)
	if err != nil {
		return err
	}
	return json.Unmarshal(out, result)
}
