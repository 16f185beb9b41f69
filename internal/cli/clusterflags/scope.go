package clusterflags

import (
	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/informerscope/informerscope/internal/cli"
)

// Scope holds the flags that select objects: -n, -A and -l.
type Scope struct {
	Namespace     string
	AllNamespaces bool
	Selector      string
}

// Register adds the flags to cmd. The help of -n must state the command's default.
func (s *Scope) Register(cmd *cobra.Command, c *Connection, namespaceHelp string) {
	f := cmd.Flags()
	f.StringVarP(&s.Namespace, "namespace", "n", "", namespaceHelp)
	f.BoolVarP(&s.AllNamespaces, "all-namespaces", "A", false, "watch all namespaces")
	f.StringVarP(&s.Selector, "selector", "l", "", "label `selector`, such as app=web")
	_ = cmd.RegisterFlagCompletionFunc("namespace", c.CompleteNamespaces) // the flag exists
}

// Check returns a usage error if the flags are invalid.
func (s *Scope) Check() error {
	if _, err := labels.Parse(s.Selector); err != nil {
		return cli.Usagef("--selector %q: %v", s.Selector, err)
	}
	switch {
	case s.Namespace == "":
		return nil
	case s.AllNamespaces:
		return cli.Usagef("-n and -A cannot be used together: remove one of them")
	}
	return CheckNamespace(s.Namespace)
}

// CheckNamespace returns a usage error unless the value of -n is a valid name.
func CheckNamespace(name string) error {
	if len(validation.IsDNS1123Label(name)) > 0 {
		return cli.Usagef("--namespace %q is not a valid namespace: expected lower case letters, digits and -, such as kube-system", name)
	}
	return nil
}
