package upstream

import (
	"os"
	"path/filepath"
	"slices"

	"k8s.io/client-go/tools/clientcmd"
)

// localFlags returns what kubectl needs on this machine, beside --context, to reach the same cluster as the same user.
func localFlags(o Options) (flags []string) {
	file := o.Kubeconfig
	// Another terminal may not have the variable. The flag cannot take a list of files.
	listed := slices.DeleteFunc(filepath.SplitList(os.Getenv(clientcmd.RecommendedConfigPathEnvVar)), func(s string) bool { return s == "" })
	if file == "" && len(listed) == 1 {
		file = listed[0]
	}
	if absolute, err := filepath.Abs(file); file != "" && err == nil {
		flags = append(flags, "--kubeconfig", absolute)
	}
	if o.As != "" {
		flags = append(flags, "--as", o.As)
	}
	for _, group := range o.AsGroups {
		flags = append(flags, "--as-group", group)
	}
	return flags
}
