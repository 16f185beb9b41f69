// Package demo gives an example a cluster, a namespace and a client that changes objects.
// Your own controller needs none of this to be recorded.
package demo

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/client-go/rest"
)

// Bugs is the set of bugs that are switched on. Each is named after the finding that reports it.
type Bugs map[string]bool

// Example is a controller and its workload. The workload is the same with and without bugs.
type Example struct {
	Name string
	Bugs []string
	// Setup creates the initial objects.
	Setup func(context.Context, *User) error
	// Step changes objects. It is called once a second, with n counting from 1.
	Step func(ctx context.Context, user *User, n int) error
	// Run runs the controller until the context ends.
	Run func(ctx context.Context, config *rest.Config, namespace string, bugs Bugs) error
}

// Main parses the command line and runs the example.
func (e Example) Main() {
	flags := flag.NewFlagSet(e.Name, flag.ExitOnError)
	kubeContext := flags.String("context", "", "write to the cluster of the kubeconfig context with this `name` (default: start a temporary local cluster)")
	duration := flags.Duration("duration", 0, "stop after this time (default: run until Ctrl-C)")
	bugs, known := Bugs{}, strings.Join(e.Bugs, ", ")
	flags.Func("bug", "comma-separated `bugs` to switch on: "+known, func(list string) error {
		for name := range strings.SplitSeq(list, ",") {
			if !slices.Contains(e.Bugs, name) {
				return errors.New("choose from " + known)
			}
			bugs[name] = true
		}
		return nil
	})
	_ = flags.Parse(os.Args[1:]) // exits on an error
	if flags.NArg() > 0 {
		log.Fatalf("unexpected argument %q; use -help to list the flags", flags.Arg(0))
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := e.run(ctx, *kubeContext, *duration, bugs); err != nil && ctx.Err() == nil {
		log.Fatal(err)
	}
}

func (e Example) run(ctx context.Context, kubeContext string, duration time.Duration, bugs Bugs) error {
	config, stop, err := connect(ctx, kubeContext)
	if err != nil {
		return err
	}
	defer stop()
	user, err := newUser(ctx, config, kubeContext != "")
	if err != nil {
		return err
	}
	if kubeContext != "" {
		defer user.deleteNamespace()
	}
	if err := e.Setup(ctx, user); err != nil {
		return err
	}
	log.Printf("running the %s in namespace %s of %s; press Ctrl-C to stop", e.Name, user.namespace, config.Host)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if duration > 0 {
		time.AfterFunc(duration, cancel)
	}
	config.QPS, config.Burst = 20, 30 // a hot loop must not overload the API server
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return e.Run(ctx, config, user.namespace, bugs) })
	group.Go(func() error {
		for n := 1; Sleep(ctx, time.Second) == nil; n++ {
			if err := e.Step(ctx, user, n); err != nil && ctx.Err() == nil {
				return fmt.Errorf("workload: %w", err)
			}
		}
		return nil
	})
	return group.Wait()
}

// Sleep waits for d. It returns an error if the context ends first.
func Sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}
