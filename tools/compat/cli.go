package main

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// cli is the command of a checkout, with the files that a release stored.
type cli struct {
	checkout
	binary string
	files  string // the extracted archive of a release
	work   string // for outputs; each release has its own
}

// newCLI builds the command as "go install" does, without the built web app.
func (c checkout) newCLI() (cli, error) {
	overlay := map[string]string{}
	maps.Copy(overlay, c.overlay)
	c.overlay = overlay
	err := filepath.WalkDir(filepath.Join(c.dir, "web", "dist"), func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && d.Name() != ".keep" {
			c.overlay[name] = ""
		}
		return err
	})
	if err != nil {
		return cli{}, err
	}
	binary, err := c.build("cli", "./cmd/informerscope")
	return cli{checkout: c, binary: binary, work: c.tmp}, err
}

// call runs the command and returns its standard output. $F in the arguments is the stored files'
// directory, and $T a temporary one.
func (c cli) call(env []string, line string) (string, error) {
	args := strings.Fields(line)
	for i := range args {
		args[i] = strings.NewReplacer("$F", c.files, "$T/controller", filepath.Join(c.tmp, "controller"), "$T", c.work).Replace(args[i])
	}
	return c.run(env, "", c.binary, args...)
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
		out, err := c.callOnce(command + " " + input)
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
	"why $F/export.jsonl.gz shop/web", "why $F/export.jsonl.gz shop/missing", "why $F/anonymised.jsonl.gz", "why $F/segments --process controller",
	"export $F/segments", "export $F/segments -o $T/again.jsonl.gz --anonymise", "export $F/export.jsonl.gz -o $T/perfetto.json",
	"open", "open $T/missing",
	"check", "check $T/missing.iq", "check $F/failing.iq",
	"explore three-adds-one-job", "explore status-loop", "explore status-loop --variant unknown",
	"play three-adds-one-job", "play unknown-lesson",
	"render status-loop", "render status-loop --step 2 -o $T/step.svg",
	"record", "site", "serve --demo --context other",
	"run", "run --serve=false -o $T/nothing -- true", "run --serve=false -o $T/exit -- $T/controller exit",
}

// behaviour lists exit codes, the effect of each environment variable, and what the checkout reads
// from the stored files.
func (c cli) behaviour() (string, error) {
	var facts strings.Builder
	for _, observe := range []func(*strings.Builder) error{c.buildController, c.exitCodes, c.variables, c.recordings, c.viewerLinks} {
		if err := observe(&facts); err != nil {
			return "", err
		}
	}
	return facts.String(), nil
}

// buildController builds the program to record as $T/controller.
func (c cli) buildController(*strings.Builder) error {
	source, err := filepath.Abs("testdata/probes/controller/main.go")
	if err != nil {
		return err
	}
	_, err = c.once("informerscope build", func() (string, error) {
		return c.run(nil, "", c.binary, "build", "--", "-buildvcs=false", "-o", filepath.Join(c.tmp, "controller"), source)
	})
	return err
}

func (c cli) exitCodes(facts *strings.Builder) error {
	scenarios, err := fs.Glob(os.DirFS(c.files), "scenarios/*.iq")
	if err != nil {
		return err
	}
	lines := slices.Clone(calls)
	for _, name := range scenarios {
		lines = append(lines, "check $F/"+name)
	}
	return c.listExitCodes(facts, lines)
}

func (c cli) listExitCodes(facts *strings.Builder, lines []string) error {
	for _, line := range lines {
		code := 0
		var exit *exec.ExitError
		if _, err := c.callOnce(line); errors.As(err, &exit) {
			code = exit.ExitCode()
		} else if err != nil {
			return err
		}
		fmt.Fprintf(facts, "%s\texit %d\n", line, code)
	}
	return nil
}

// callOnce is call for a line whose output files nothing reads. Releases store many identical files, so it runs
// the line again only if a stored file that the line names is different.
func (c cli) callOnce(line string) (string, error) {
	inputs := sha256.New()
	for arg := range strings.FieldsSeq(line) {
		name, isStored := strings.CutPrefix(arg, "$F/")
		if !isStored {
			continue
		}
		stem := strings.TrimSuffix(name, ".iq") // a scenario's translation is an input too
		if err := hashFiles(inputs, os.DirFS(c.files), stem); err != nil {
			return "", err
		}
	}
	key := fmt.Sprintf("informerscope %s %x", line, inputs.Sum(nil))
	return c.once(key, func() (string, error) { return c.call(nil, line) })
}

// hashFiles writes the name and the checksum of each file whose path has the prefix.
func hashFiles(w io.Writer, files fs.FS, prefix string) error {
	return fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasPrefix(name, prefix) {
			return err
		}
		data, err := fs.ReadFile(files, name)
		fmt.Fprintln(w, name, sha256.Sum256(data))
		return err
	})
}

func (c cli) variables(facts *strings.Builder) error {
	text, err := c.once("variables", func() (string, error) {
		var facts strings.Builder
		err := c.listVariables(&facts)
		return facts.String(), err
	})
	facts.WriteString(text)
	return err
}

func (c cli) listVariables(facts *strings.Builder) error {
	dir := filepath.Join(c.work, "variables")
	env := []string{"INFORMERSCOPE_RECORD=" + dir, "INFORMERSCOPE_MAX_MB=1", "INFORMERSCOPE_VALUES=true"}
	if _, err := c.run(env, "", filepath.Join(c.tmp, "controller"), "busy"); err != nil {
		return err
	}
	segments, err := filepath.Glob(filepath.Join(dir, "controller-*", "*.jsonl"))
	if err != nil {
		return err
	}
	report, _ := c.call(nil, "analyze --json $T/variables") // fails if nothing was recorded
	var recorded struct{ Processes []struct{ Values bool } }
	values := json.Unmarshal([]byte(report), &recorded) == nil && len(recorded.Processes) == 1 && recorded.Processes[0].Values
	fmt.Fprintf(facts, "INFORMERSCOPE_RECORD names the recording\t%v\n", len(segments) > 0)
	fmt.Fprintf(facts, "INFORMERSCOPE_MAX_MB shortens the segments\t%v\n", len(segments) > 1)
	fmt.Fprintf(facts, "INFORMERSCOPE_VALUES records values\t%v\n", values)

	// A directory below a file cannot be created. Without a PATH, the build also fails at once if
	// the variable is ignored.
	cache := filepath.Join(c.binary, "cache")
	_, err = c.call([]string{"INFORMERSCOPE_CACHE=" + cache, "XDG_CACHE_HOME=" + c.tmp, "PATH="}, "site -o $T/site")
	fmt.Fprintf(facts, "INFORMERSCOPE_CACHE names the cache\t%v\n", err != nil && strings.Contains(err.Error(), "mkdir "+c.binary))

	token, err := c.probe("routes", "", "token-variable")
	facts.WriteString(token)
	return err
}
