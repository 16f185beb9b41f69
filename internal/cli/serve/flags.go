package serve

import (
	"cmp"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clusterflags"
	"github.com/informerscope/informerscope/server/room"
)

// tokenForm is what fits a URL's fragment and a header as it is.
var tokenForm = regexp.MustCompile(`^[A-Za-z0-9._~-]{8,128}$`)

// hostForm is a Host as browsers send it.
var hostForm = regexp.MustCompile(`^([a-z0-9.-]+|\[[0-9a-f:]+\])(:[0-9]{1,5})?$`)

// namespaceForm is a namespace's name.
var namespaceForm = regexp.MustCompile(`^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$`)

// classCodeForm matches a valid --class-code.
var classCodeForm = regexp.MustCompile(`^[A-Za-z0-9]{6}$`)

// tokenFrom takes the token of the environment where none is given: other accounts of a machine can read
// the arguments of a process.
func (f *flags) tokenFrom(getenv func(string) string) {
	token, given := getenv("INFORMERSCOPE_TOKEN"), f.given
	if token == "" || given("token") || given("public") {
		return
	}
	f.token, f.given = token, func(flag string) bool { return flag == "token" || given(flag) }
}

// check finds what is wrong with the flags before anything is opened.
func (f flags) check() (address, error) {
	needCluster := slices.Concat(clusterflags.Names, []string{"in-cluster", "resources", "metadata-only"})
	if f.demo {
		for _, other := range needCluster {
			if f.given(other) {
				return address{}, cli.Usagef("--demo and --%s cannot be used together: --demo uses a simulated cluster; remove one of them", other)
			}
		}
	}
	for _, other := range append(needCluster, "demo") {
		if f.replay != "" && f.given(other) {
			return address{}, cli.Usagef("--replay and --%s cannot be used together: --replay reads a file instead of a cluster; remove one of them", other)
		}
	}
	switch {
	case f.given("replay") && f.replay == "":
		return address{}, cli.Usagef("--replay is empty: specify a trace or a file of kubectl get output")
	case f.given("speed") && f.replay == "":
		return address{}, cli.Usagef("--speed requires --replay FILE")
	case f.speed < 0.01 || f.speed > 1000:
		return address{}, cli.Usagef("--speed %g: expected 0.01 to 1000", f.speed)
	}
	for _, other := range []string{"kubeconfig", "context", "as", "as-group"} {
		if f.inCluster && f.given(other) {
			return address{}, cli.Usagef("--in-cluster and --%s cannot be used together: --in-cluster uses the pod's ServiceAccount; remove one of them", other)
		}
	}
	where, err := parseListen(f.listen, !f.given("listen"))
	if err != nil {
		return address{}, err
	}
	for _, h := range f.hosts {
		if !hostForm.MatchString(h) {
			return address{}, cli.Usagef("--host %q is not a valid Host header: expected NAME:PORT in lower case, such as scope.example.com:8350", h)
		}
	}
	switch {
	case f.given("class-code") && !f.class:
		return address{}, cli.Usagef("--class-code requires --class")
	case f.given("plan") && !f.class:
		return address{}, cli.Usagef("--plan requires --class")
	case f.given("plan") && f.plan == "":
		return address{}, cli.Usagef("--plan is empty: specify a Markdown file, or omit the flag")
	case f.given("class-code") && !classCodeForm.MatchString(f.classCode):
		return address{}, cli.Usagef("--class-code %q: expected six letters or digits, such as K8S101", f.classCode)
	case f.public && f.given("token"):
		return address{}, cli.Usagef("--public and --token cannot be used together: --public means that no token is needed; remove one of them")
	case f.given("token") && !tokenForm.MatchString(f.token):
		return address{}, cli.Usagef("--token must be 8 to 128 letters, digits and . _ ~ -; omit it to generate a random token")
	case !where.loopback && !f.public && !f.class && !f.given("token"):
		return address{}, cli.Usagef("--listen %s can be reached from other machines: add --token TOKEN to require a token, or --public to allow anyone to read", f.listen)
	case f.given("resources") && f.resources == "":
		return address{}, cli.Usagef("--resources is empty: specify at least one, such as pods, or omit the flag")
	case f.given("kubeconfig") && f.cluster.Kubeconfig == "":
		return address{}, cli.Usagef("--kubeconfig is empty: specify a file, or omit the flag to use $KUBECONFIG or ~/.kube/config")
	case f.given("context") && f.cluster.Context == "":
		return address{}, cli.Usagef("--context is empty: specify a context, or omit the flag to use the current context")
	}
	if err := clusterflags.CheckNamespace(f.namespace); err != nil && f.given("namespace") {
		return address{}, err
	}
	if err := f.checkNamespaces(); err != nil {
		return address{}, err
	}
	if f.metrics == "" && !f.given("metrics") {
		if f.pprof {
			return address{}, cli.Usagef("--pprof needs a listener: add --metrics 127.0.0.1:8351")
		}
		return where, nil
	}
	at, err := parseListen(f.metrics, false)
	switch {
	case err != nil:
		return address{}, cli.Usagef("--metrics %q: expected HOST:PORT, such as 127.0.0.1:8351", f.metrics)
	case f.pprof && !at.loopback:
		return address{}, cli.Usagef("--pprof exposes process memory, and --metrics %s can be reached from other machines: use 127.0.0.1, or remove --pprof", f.metrics)
	}
	return where, nil
}

// chooseToken is the token readers need, "" for none. A demo has nothing to hide from this machine or from a class.
func (f flags) chooseToken(where address) (string, error) {
	isOpenDemo := f.demo && (where.loopback || f.class) && !f.given("token")
	switch {
	case f.public, isOpenDemo:
		return "", nil
	case f.given("token"):
		return f.token, nil
	}
	var b [16]byte
	if _, err := rand.Read(b[:]); err != nil {
		return "", fmt.Errorf("generate a token: %w", err)
	}
	return base64.RawURLEncoding.EncodeToString(b[:]), nil
}

// invitation is what the fragments of a class say: of the one who presents, and of those who follow.
type invitation struct{ lead, follow string }

// openClass opens a class if there is to be one, with a code and a secret of its own.
func (f flags) openClass() (*room.Class, invitation) {
	if !f.class {
		return nil, invitation{}
	}
	code, secret := cmp.Or(strings.ToUpper(f.classCode), room.Code()), rand.Text()
	return room.Open(code, secret), invitation{"class=" + code + "&lead=" + secret, "class=" + code}
}

// fragment is what the page is told: the class, the token, and where to begin.
func (f flags) fragment(token, lead string) string {
	var parts []string
	if lead != "" {
		parts = append(parts, lead)
	}
	if f.namespace != "" {
		parts = append(parts, "p=live", "ns="+f.namespace)
	} else if f.replay != "" && token != "" { // without a token, scripts use the URL as the server's
		parts = append(parts, "p=live")
	}
	if token != "" {
		parts = append(parts, "token="+token)
	}
	if len(parts) == 0 {
		return ""
	}
	return "#" + strings.Join(parts, "&")
}
