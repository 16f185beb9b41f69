package execplugin

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"

	"k8s.io/client-go/tools/clientcmd/api"
	"k8s.io/klog/v2"

	"github.com/informerscope/informerscope/server/gate"
)

// The problems that the proxy's clients are told. They do not name the command, which can be a private path.
var (
	ErrMissing = problem("CredentialPluginMissing", "the kubeconfig's exec credential plugin is not installed",
		"install it, or correct its command in the kubeconfig")
	ErrFailed = problem("CredentialPluginFailed", "the kubeconfig's exec credential plugin failed",
		"log in to the cluster again; if the plugin needs a prompt, restart informerscope in a terminal")
	ErrPrompt = problem("CredentialPluginPrompt", "the kubeconfig's exec credential plugin needs a prompt",
		"start informerscope again in a terminal; a plugin can prompt only at the start")
	ErrRunning = problem("CredentialPluginRunning", "the kubeconfig's exec credential plugin has not finished",
		"complete the login")
)

const retryAfter = 5 // seconds

func problem(id, what, next string) *gate.Problem {
	return &gate.Problem{ID: id, Code: http.StatusBadGateway, Reason: gate.ErrCredentials.Reason, Text: what, Next: next, RetryAfter: retryAfter}
}

// IsProblem reports whether p is one of this package's problems.
func IsProblem(p *gate.Problem) bool {
	return p == ErrMissing || p == ErrFailed || p == ErrPrompt || p == ErrRunning
}

// Error is a plugin's failure, for the person who started the command.
type Error struct {
	Problem *gate.Problem
	// Summary is one line with the command, the cause and the next step.
	Summary string
	// Hint is the kubeconfig's installHint if the plugin is missing. It can have several lines.
	Hint string
}

// Error returns the summary, followed by the hint.
func (e *Error) Error() string { return strings.TrimSpace(e.Summary + "\n\n" + e.Hint) }

// Unwrap returns the Problem.
func (e *Error) Unwrap() error { return e.Problem }

// Explain converts an error that client-go returned for the plugin during a request.
func (p *Plugin) Explain(err error) *Error {
	problem, cause := classify(err.Error())
	return p.describe(problem, cause, problem.Next)
}

// explainSignIn is Explain for the first run, which has the terminal if there is one.
func (p *Plugin) explainSignIn(err error) *Error {
	problem, cause := classify(err.Error())
	next := problem.Next
	switch {
	case problem == ErrPrompt:
		cause, next = cause+", but standard input is not a terminal", "run the command in a terminal"
	case problem == ErrFailed && p.config.InteractiveMode == api.IfAvailableExecInteractiveMode && !hasTerminal():
		next = "check its messages; if it needs a prompt, run the command in a terminal"
	case problem == ErrFailed:
		next = "check its messages and its entry in the kubeconfig"
	}
	return p.describe(problem, cause, next)
}

// Running returns the error for a request that ended while the plugin was running.
func (p *Plugin) Running() *Error { return p.describe(ErrRunning, "has not finished", ErrRunning.Next) }

// Rejected returns the error for rejected credentials that only a prompt can replace.
func (p *Plugin) Rejected() *Error {
	return p.describe(ErrPrompt, "needs a prompt, because the API server rejected its credentials", ErrPrompt.Next)
}

func (p *Plugin) describe(problem *gate.Problem, cause, next string) *Error {
	e := &Error{Problem: problem, Summary: fmt.Sprintf("the exec credential plugin %q %s: %s", p.Command(), cause, next)}
	if problem == ErrMissing {
		e.Hint = strings.TrimSpace(p.config.InstallHint) // clientcmd has escaped its control characters
	}
	return e
}

// client-go's errors have no types. These patterns match only their start, because the end can quote the plugin.
var (
	notFound    = regexp.MustCompile(`^exec: (executable .* not found(\n|$)|fork/exec .*: (no such file|The system cannot find))`)
	exited      = regexp.MustCompile(`^exec: executable .* failed with exit code (-?\d+)$`)
	notStarted  = regexp.MustCompile(`^exec: `)
	noPrompting = regexp.MustCompile(`^exec plugin cannot support interactive mode`)
)

// classify returns the problem that a message of client-go's describes, and its cause as a predicate.
func classify(message string) (problem *gate.Problem, cause string) {
	message = strings.TrimPrefix(message, "getting credentials: ")
	switch exit := exited.FindStringSubmatch(message); {
	case exit != nil && exit[1] == "-1":
		return ErrFailed, "was ended by a signal"
	case exit != nil:
		return ErrFailed, "exited with status " + exit[1]
	case notFound.MatchString(message):
		return ErrMissing, "is not installed"
	case notStarted.MatchString(message):
		return ErrFailed, "is not an executable file"
	case noPrompting.MatchString(message):
		return ErrPrompt, "needs a prompt"
	}
	return ErrFailed, "did not print a valid ExecCredential of the kubeconfig's apiVersion"
}

// After a 401, client-go runs the plugin again and logs a failure itself. The filter must be set before any
// goroutine can log.
func init() { klog.SetLogFilter(logFilter{}) }

// logFilter keeps the plugin's output out of client-go's log.
type logFilter struct{}

func (logFilter) Filter(args []any) []any { return args }

func (logFilter) FilterS(message string, keysAndValues []any) (string, []any) {
	return message, keysAndValues
}

func (logFilter) FilterF(format string, args []any) (string, []any) {
	if !strings.HasPrefix(format, "refreshing credentials") {
		return format, args
	}
	_, cause := classify(fmt.Sprint(args...))
	return "cannot refresh the credentials: the exec credential plugin %s", []any{cause}
}
