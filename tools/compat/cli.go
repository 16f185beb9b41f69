package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// cli is the command of a checkout, with the fixture of a check.
type cli struct {
	checkout
	files string // the fixture, or the folder into which it was extracted
	work  string // for outputs; each check has its own
	cwd   string // where the command runs, if not in the checkout
}

// call runs the command and returns its standard output. $F in the arguments is the stored files'
// directory, and $T a temporary one.
func (c cli) call(env []string, line string) (string, error) {
	args := strings.Fields(line)
	for i := range args {
		args[i] = strings.NewReplacer("$F", c.files, "$T/controller", filepath.Join(c.tmp, "controller"), "$T", c.work).Replace(args[i])
	}
	return c.callWith(env, "", args...)
}

func (c cli) callWith(env []string, stdin string, args ...string) (string, error) {
	binary, err := c.command()
	if err != nil {
		return "", fmt.Errorf("%v", err) // not wrapped, because the compiler's exit code is not the command's
	}
	return runIn(cmp.Or(c.cwd, c.dir), env, stdin, binary, args...)
}

// analyzed are the inputs whose reports, taken together, have every optional field.
var analyzed = []string{
	"$F/segments", "$F/export.jsonl.gz", "$F/stuck",
	"$F/scenarios/conflict.iq", "$F/scenarios/forbidden-get.iq", "$F/scenarios/backoff-bypass.iq", "$F/scenarios/fight.iq",
}

// analyzeFields lists the path and type of every field that analyze --json prints.
func (c cli) analyzeFields() (string, error) {
	return c.fields("analyze --json", analyzed...)
}

// fields runs a command on each input, and lists the path and type of every field that it prints.
func (c cli) fields(command string, inputs ...string) (string, error) {
	var outputs []string
	for _, input := range inputs {
		out, err := c.call(nil, command+" "+input)
		if err != nil {
			return "", err
		}
		outputs = append(outputs, out)
	}
	return listFields(command, outputs...)
}

func listFields(command string, outputs ...string) (string, error) {
	fields := map[string]bool{}
	for _, out := range outputs {
		var report any
		if err := json.Unmarshal([]byte(out), &report); err != nil {
			return "", fmt.Errorf("%s: %w", command, err)
		}
		addFields(fields, command+" ", report)
	}
	return strings.Join(slices.Sorted(maps.Keys(fields)), ""), nil
}

// addFields adds one fact for each path and type, so a field that gains a type keeps its old fact.
func addFields(facts map[string]bool, path string, value any) {
	kind := "null"
	switch value := value.(type) {
	case map[string]any:
		kind = "object"
		for name, field := range value {
			addFields(facts, path+"."+name, field)
		}
	case []any:
		kind = "array"
		for _, item := range value {
			addFields(facts, path+"[]", item)
		}
	case string:
		kind = "string"
	case float64:
		kind = "number"
	case bool:
		kind = "boolean"
	}
	facts[fmt.Sprintf("%s (%s)\n", path, kind)] = true
}

// calls are the command lines whose exit codes scripts can rely on.
var calls = []string{
	"--version", "unknown", "analyze", "analyze --unknown x", "analyze $T/missing",
	"analyze status-loop", "analyze status-loop --fail-on hot-loop", "analyze status-loop --fail-on all --json",
	"analyze status-loop --fail-on relist-storm", "analyze status-loop --fail-on unknown",
	"analyze three-adds-one-job --fail-on fight,hot-loop,stale-read,relist-storm,stuck-worker,backoff-bypassed,never-forgotten,slow-handler,saturated,no-op-write",
	"open", "open $T/missing",
	"check", "check $T/missing.iq",
	"explore three-adds-one-job", "explore status-loop", "explore status-loop --variant unknown",
	"play three-adds-one-job", "play unknown-lesson",
	"render status-loop", "render status-loop --step 2 -o $T/step.svg",
	"record", "site", "serve --demo --context other",
	"run", "run --serve=false -o $T/nothing -- true", "run --serve=false -o $T/exit -- $T/controller exit",
}

// buildController builds the program to record as $T/controller.
func (c cli) buildController() error {
	_, err := c.once("informerscope build", func() (string, error) {
		return c.call(nil, "build -- -buildvcs=false -o $T/controller "+probeSource("controller"))
	})
	return err
}

// exitCodes lists the exit codes of the command lines that read no stored file.
func (c cli) exitCodes() (string, error) {
	if err := c.buildController(); err != nil {
		return "", err
	}
	var facts strings.Builder
	err := c.listExitCodes(&facts, calls)
	return facts.String(), err
}

func (c cli) listExitCodes(facts *strings.Builder, lines []string) error {
	for _, line := range lines {
		code := 0
		var exit *exec.ExitError
		if _, err := c.call(nil, line); errors.As(err, &exit) {
			code = exit.ExitCode()
		} else if err != nil {
			return err
		}
		fmt.Fprintf(facts, "%s\texit %d\n", line, code)
	}
	return nil
}

// variables lists the effect of each environment variable.
func (c cli) variables() (string, error) {
	if err := c.buildController(); err != nil {
		return "", err
	}
	dir := filepath.Join(c.work, "variables")
	env := []string{"INFORMERSCOPE_RECORD=" + dir, "INFORMERSCOPE_MAX_MB=1", "INFORMERSCOPE_VALUES=true"}
	if _, err := c.run(env, "", filepath.Join(c.tmp, "controller"), "busy"); err != nil {
		return "", err
	}
	segments, err := filepath.Glob(filepath.Join(dir, "controller-*", "*.jsonl"))
	if err != nil {
		return "", err
	}
	report, _ := c.call(nil, "analyze --json $T/variables") // fails if nothing was recorded
	var recorded struct{ Processes []struct{ Values bool } }
	values := json.Unmarshal([]byte(report), &recorded) == nil && len(recorded.Processes) == 1 && recorded.Processes[0].Values
	var facts strings.Builder
	fmt.Fprintf(&facts, "INFORMERSCOPE_RECORD names the recording\t%v\n", len(segments) > 0)
	fmt.Fprintf(&facts, "INFORMERSCOPE_MAX_MB shortens the segments\t%v\n", len(segments) > 1)
	fmt.Fprintf(&facts, "INFORMERSCOPE_VALUES records values\t%v\n", values)

	// A directory below a file cannot be created. Without a PATH, the build also fails at once if
	// the variable is ignored.
	file := filepath.Join(c.tmp, "controller")
	cache := filepath.Join(file, "cache")
	_, err = c.call([]string{"INFORMERSCOPE_CACHE=" + cache, "XDG_CACHE_HOME=" + c.tmp, "PATH="}, "site -o $T/site")
	fmt.Fprintf(&facts, "INFORMERSCOPE_CACHE names the cache\t%v\n", err != nil && strings.Contains(err.Error(), "mkdir "+file))

	token, err := c.probe("routes", "token-variable")
	return facts.String() + token, err
}
