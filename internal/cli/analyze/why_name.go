package analyze

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/clusterflags"
	"github.com/informerscope/informerscope/internal/cli/sample"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/report"
	"github.com/informerscope/informerscope/internal/diagnosis/input/recordings"
	"github.com/informerscope/informerscope/internal/diagnosis/input/segments"
	"github.com/informerscope/informerscope/internal/kube/resourcename"
	"github.com/informerscope/informerscope/scenarios"
)

var (
	recordingFlags = []string{"controller", "last", "reconcile", "depth", "process", "test", "field", "source"}
	// Repositories often have a folder or a script that is named like one of these kinds.
	commonKinds = strings.Fields(`Deployment StatefulSet DaemonSet Job CronJob Pod Service Ingress Node Namespace ConfigMap Secret
		PersistentVolume PersistentVolumeClaim CustomResourceDefinition HorizontalPodAutoscaler`)
)

// parse reports whether the arguments name an object in a cluster, as KIND/[NAMESPACE/]NAME or KIND NAME.
// A lesson, a sample or a path with that name comes first.
func (l *liveQuestion) parse(cmd *cobra.Command, args []string) bool {
	parts := strings.Split(strings.Join(args, "/"), "/")
	resource, err := resourcename.Normalize(parts[0])
	hasName := (len(parts) == 2 || len(parts) == 3) && parts[len(parts)-1] != ""
	if err != nil || !hasName {
		return false
	}
	if len(args) > 1 && (isNamedLikeInput(args[0]) || slices.ContainsFunc(recordingFlags, cmd.Flags().Changed)) {
		return false
	}
	namesCluster := clusterflags.Given(cmd) != ""
	if sample.Is(args[0]) && !namesCluster {
		return false
	}
	l.resource, l.name = resource, parts[len(parts)-1]
	if len(parts) == 3 {
		l.namespace = parts[1]
	}
	info, err := os.Stat(args[0])
	if err != nil {
		return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR)
	}
	l.pathExists = true
	meansCluster := isCommonKind(resource) || namesCluster
	isStored := info.IsDir() || info.Mode().IsRegular() // a pipe can be read only once
	mayBeOther := isStored && !isNamedLikeInput(filepath.Base(args[0]))
	return meansCluster && mayBeOther && holdsNoInput(cmd.Context(), args[0])
}

func whyArgs(cmd *cobra.Command, args []string) error {
	if len(args) == 0 && cmd.Flag("namespace").Value.String() != "" {
		return nil
	}
	if len(args) == 0 {
		return cli.Usagef("specify an object as KIND/NAME, a namespace with -n, a recording, a file, or - for standard input")
	}
	return recordingArgs(3)(cmd, args)
}

// checkKubectlForm explains the error for arguments with which kubectl would get several objects.
func checkKubectlForm(args []string) error {
	kind, _, _ := strings.Cut(strings.ReplaceAll(args[0], ",", "/"), "/")
	_, err := os.Stat(args[0])
	if !errors.Is(err, fs.ErrNotExist) || !isCommonKind(kind) || sample.Is(args[0]) {
		return nil
	}
	return fmt.Errorf("%w. To ask about a cluster, name one object as KIND/NAME, give only -n NAMESPACE, or pipe kubectl get -o yaml to why -", cli.NotThere(args[0], err))
}

func isCommonKind(resource string) bool {
	return slices.ContainsFunc(commonKinds, func(kind string) bool { return report.MeansKind(resource, kind, "") })
}

func isNamedLikeInput(arg string) bool {
	hasExtension := segments.Plausible(arg) || slices.Contains([]string{".yaml", ".yml", ".kyaml", cli.Extension}, filepath.Ext(arg))
	return hasExtension || strings.Contains(arg, "/") || scenarios.Find(arg) != nil
}

// holdsNoInput reports whether a path is a script, a folder of manifests or anything else that why cannot explain.
func holdsNoInput(ctx context.Context, path string) bool {
	in, err := recordings.Find(ctx, path, nil, recordings.OrObjects)
	if err != nil {
		return errors.Is(err, recordings.ErrEmpty)
	}
	defer in.Close()
	isWatch, _ := in.IsWatch()
	return !isWatch && len(in.Processes) == 0 && !slices.ContainsFunc(in.Objects, segments.IsFromCluster)
}
