package runcmd

import (
	"encoding/json"
	"io"
	"maps"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hookruntime"
	"github.com/informerscope/informerscope/internal/text/commandline"
)

var faultKinds = map[string]int64{"stale": hookruntime.FaultStale, "errors": hookruntime.FaultErrors}

var (
	callSite  = regexp.MustCompile(`^(.+\.go):0*([1-9]\d*)$`)
	shellWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)
)

// provocation is the --provoke flags, and the plan that they make.
type provocation struct {
	faults         []string // in the order of plan.Faults, after parse
	budget, server string
	plan           hookruntime.FaultPlan
}

func (p *provocation) addFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.StringSliceVar(&p.faults, "provoke", nil, "inject `faults`: stale (delay watch events) or errors (fail writes); add @FILE.go:LINE for one call site")
	f.StringVar(&p.budget, "provoke-budget", "light", "`amount` of faults for each call site: light or thorough")
	f.StringVar(&p.server, "provoke-server", "", "also allow faults for the test cluster at this `URL`, which envtest did not start")
	f.StringSliceVar(&p.plan.Excluded, "provoke-exclude", nil, "inject no faults into the controllers, packages or files with these `names`")
	// Registering fails only for a flag that does not exist.
	_ = cmd.RegisterFlagCompletionFunc("provoke", completeFaults)
	_ = cmd.RegisterFlagCompletionFunc("provoke-budget", cobra.FixedCompletions([]string{"light", "thorough"}, cobra.ShellCompDirectiveNoFileComp))
}

// completeFaults completes the last fault of a comma-separated list.
func completeFaults(_ *cobra.Command, _ []string, start string) (lists []string, _ cobra.ShellCompDirective) {
	earlier := start[:strings.LastIndex(start, ",")+1]
	for _, fault := range slices.Sorted(maps.Keys(faultKinds)) {
		if strings.HasPrefix(earlier+fault, start) {
			lists = append(lists, earlier+fault)
		}
	}
	return lists, cobra.ShellCompDirectiveNoFileComp
}

// parse checks the flags and makes the plan for a command.
func (p *provocation) parse(cmd *cobra.Command, args []string) error {
	if !cmd.Flags().Changed("provoke") {
		if slices.ContainsFunc([]string{"provoke-budget", "provoke-exclude", "provoke-server"}, cmd.Flags().Changed) {
			return cli.Usagef("--provoke-budget, --provoke-exclude and --provoke-server need --provoke stale or --provoke errors")
		}
		return nil
	}
	if len(p.faults) == 0 {
		p.faults = []string{""}
	}
	for i, fault := range p.faults {
		name, site, hasSite := strings.Cut(strings.TrimSpace(fault), "@")
		match := callSite.FindStringSubmatch(site)
		switch {
		case faultKinds[name] == 0:
			return cli.Usagef("--provoke: unknown fault %q; choose stale or errors, or one call site, as in stale@controller.go:52", name)
		case hasSite && match == nil:
			return cli.Usagef("--provoke: %q is not a call site; write it as %s@controller.go:52", site, name)
		case hasSite:
			name += "@" + strings.TrimPrefix(path.Clean(filepath.ToSlash(match[1])), "/") + ":" + match[2]
		}
		p.faults[i] = name
	}
	// A write gets the first fault that applies. A failed write is tried again, and can then get a hold. A
	// named call site must not lose its faults to the entry for all sites.
	slices.SortFunc(p.faults, func(a, b string) int { return strings.Compare(a+"~", b+"~") })
	p.faults = slices.Compact(p.faults)
	for _, fault := range p.faults {
		name, site, _ := strings.Cut(fault, "@")
		p.plan.Faults = append(p.plan.Faults, hookruntime.PlannedFault{Kind: faultKinds[name], Site: site})
	}
	if p.budget != "light" && p.budget != "thorough" {
		return cli.Usagef("--provoke-budget: unknown budget %q; choose light or thorough", p.budget)
	}
	for i, name := range p.plan.Excluded {
		p.plan.Excluded[i] = filepath.ToSlash(strings.TrimSpace(name))
		if strings.Trim(p.plan.Excluded[i], "./") == "" {
			return cli.Usagef("--provoke-exclude: %q is not a name; give a controller, a package such as internal/fakes, or a file such as suite_test.go", name)
		}
	}
	u, err := url.Parse(p.server)
	isServer := err == nil && (u.Scheme == "https" || u.Scheme == "http") && u.Host != "" && u.User == nil && u.RawQuery == ""
	if cmd.Flags().Changed("provoke-server") && !isServer {
		return cli.Usagef("--provoke-server must be the server's URL as your kubeconfig has it, such as https://127.0.0.1:6443")
	}
	p.plan.Thorough, p.plan.Server, p.plan.Command = p.budget == "thorough", p.server, commandline.WithoutValues(shellCommand(args))
	return nil
}

// shellCommand quotes arguments for a POSIX shell.
func shellCommand(args []string) string {
	words := slices.Clone(args)
	for i, word := range words {
		if !shellWord.MatchString(word) {
			words[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(words, " ")
}

// begin returns the value of hookruntime.EnvFaultPlan, which is empty without --provoke.
func (p *provocation) begin() (string, error) {
	if p.faults == nil {
		return "", nil
	}
	tally, err := os.CreateTemp("", "informerscope-faults-")
	if err != nil {
		return "", err
	}
	p.plan.Tally, _ = filepath.Abs(tally.Name()) // it has just been created there
	text, _ := json.Marshal(p.plan)              // strings and numbers
	return string(text), tally.Close()
}

func (p *provocation) close() { _ = os.Remove(p.plan.Tally) } // a temporary file, or none

// tally holds the lines of hookruntime.FaultPlan.Tally by word and text.
type tally map[string]map[string]bool

func readTally(name string) tally {
	text, _ := os.ReadFile(name) // without the file, no fault is known
	t := tally{}
	for line := range strings.Lines(string(text)) {
		word, rest, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "\t")
		if t[word] == nil {
			t[word] = map[string]bool{}
		}
		t[word][rest] = true
	}
	return t
}

// report says what could not be injected. It returns false if there was no fault, none at a named call site, or
// nothing with an excluded name.
func (p *provocation) report(w io.Writer) (ok bool) {
	if p.faults == nil {
		return true
	}
	t := readTally(p.plan.Tally)
	if ok = t[hookruntime.TallyFault] != nil; !ok {
		say(w, "no fault was injected%s", t.whyNone(p.plan))
	}
	for _, server := range slices.Sorted(maps.Keys(t[hookruntime.TallyServer])) {
		say(w, "%[1]s gets no faults, because the controller's own process did not start it with envtest (controller-runtime v0.19 or later). "+
			"If it is a test cluster, add --provoke-server %[1]s", server)
	}
	for i, planned := range p.plan.Faults {
		switch {
		case planned.Site == "", t[hookruntime.TallyWrite] == nil, t[hookruntime.TallyFault][strconv.Itoa(i)]:
			continue
		case planned.Kind == hookruntime.FaultStale && t[hookruntime.TallyReconcile] == nil:
			say(w, "%s needs a manager", p.faults[i])
		case !t[hookruntime.TallyNamed][planned.Site]:
			say(w, "no reconcile wrote from %s; choose one of these call sites:%s", planned.Site, t.callSites())
		case t[hookruntime.TallyExcluded] != nil:
			say(w, "%s was not injected; provoke it alone, without --provoke-exclude", p.faults[i])
		case t[hookruntime.TallyServer] == nil:
			say(w, "%s was not injected, because its key always had another fault; provoke it alone", p.faults[i])
		}
		ok = false
	}
	for _, name := range p.plan.Excluded {
		if t[hookruntime.TallyWrite] != nil && !t[hookruntime.TallyExcluded][name] {
			controllers := strings.Join(slices.Sorted(maps.Keys(t[hookruntime.TallyController])), ", ")
			say(w, "--provoke-exclude %s matched nothing; choose a controller (%s), or the package or file of one of these call sites:%s", name, controllers, t.callSites())
			ok = false
		}
	}
	return ok
}

// whyNone returns the first step that no process reached, as the end of a sentence.
func (t tally) whyNone(plan hookruntime.FaultPlan) string {
	failsWrites := slices.ContainsFunc(plan.Faults, func(f hookruntime.PlannedFault) bool { return f.Kind == hookruntime.FaultErrors })
	hasWorker, hasCall := t[hookruntime.TallyReconcile] != nil, t[hookruntime.TallyDirect] != nil
	switch {
	case t[hookruntime.TallyStarted] == nil:
		return ": the command started no controller that it had built. A binary from an earlier build has no fault code, so make the command build it again"
	case hasCall && !hasWorker && !failsWrites:
		return ": the tests call Reconcile themselves, so there is no watch to delay. Use --provoke errors"
	case !hasCall && t[hookruntime.TallyFake] != nil && t[hookruntime.TallyWrite] == nil:
		return ": a fake client has no watch to delay, and nothing would retry a failed write. It gets errors only in a Reconcile method that a test calls"
	case !hasCall && !hasWorker:
		return ": no controller took a key from a workqueue, and no test called Reconcile (which --lines=false does not record)"
	case t[hookruntime.TallyWrite] == nil:
		return ": no reconcile wrote to an API server. Dry runs, Leases and Events get no faults"
	case t[hookruntime.TallyExcluded] != nil && t[hookruntime.TallyIncluded] == nil:
		return ": --provoke-exclude covers every write"
	}
	return ""
}

// callSites lists the call sites of writes, one on each line.
func (t tally) callSites() (list string) {
	dir, _ := os.Getwd() // otherwise the paths stay absolute
	for _, site := range slices.Sorted(maps.Keys(t[hookruntime.TallyWrite])) {
		if site != "" {
			list += "\n  " + strings.TrimPrefix(site, filepath.ToSlash(dir)+"/")
		}
	}
	return list
}
