package watch

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

const (
	namespacePath  = "/api/v1/namespaces/default"
	configMapsPath = namespacePath + "/configmaps"
)

// statuses answers with each status in turn, and then repeats the last.
func statuses(codes ...int) http.HandlerFunc {
	var calls atomic.Int64
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(codes[min(int(calls.Add(1)), len(codes))-1])
	}
}

func errorEvent(code int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, `{"type":"ERROR","object":{"kind":"Status","code":%d,"message":"conversion webhook failed"}}`, code)
	}
}

func TestOnlyFailOnFailsAndTheSavedFileKeepsTheReason(t *testing.T) {
	saved := filepath.Join(t.TempDir(), "watch.jsonl")
	if code, _, stderr := runWatch(t.Context(), newFakeServer(t), "configmaps,pods", "--for", "10ms", "-o", saved); code != 0 {
		t.Errorf("exit code %d without --fail-on: %s", code, stderr)
	}
	if data, _ := os.ReadFile(saved); !strings.Contains(string(data), `{"reason":"forbidden","subject":"pods","needed":true}`) {
		t.Errorf("the file is:\n%s", data)
	}
}

func TestFailOnFailsIfItCouldNotWatch(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	var checks sync.WaitGroup // they only wait, so they need not share the cores as t.Parallel does
	type faults = map[string]http.HandlerFunc
	const passes, partial = "", "not everything could be watched"
	for _, c := range []struct {
		name, resources string
		faults          faults
		failure, report string
	}{
		{"nothing is wrong", "configmaps", nil, passes, "Nothing changed."},
		{"missing namespace", "configmaps", faults{namespacePath: statuses(404)}, "Cannot watch namespace default: it does not exist", partial},
		{"namespace that is created later", "configmaps", faults{namespacePath: statuses(404, 200)}, passes, "Nothing changed."},
		{"namespace that may not be read", "configmaps", faults{namespacePath: statuses(403)}, passes, "Nothing changed."},
		{"forbidden named resource", "configmaps,pods", nil, "Not allowed to watch pods", partial},
		{"forbidden resource among all", "", nil, passes, partial},
		{"list that fails", "", faults{configMapsPath: statuses(500)}, "Cannot watch configmaps", partial},
		{"watch that sends an error", "", faults{"watch " + configMapsPath: errorEvent(500)}, "Cannot watch configmaps: conversion webhook failed", partial},
		{"watch that always expires", "configmaps", faults{"watch " + configMapsPath: errorEvent(410)}, "Cannot watch configmaps", partial},
		{"watch that ends at once", "configmaps", faults{"watch " + configMapsPath: statuses(200)}, "ends the watch at once", partial},
		{"unavailable named resource", "configmaps,secrets", faults{configMapsPath: statuses(503)}, "Cannot watch configmaps", partial},
		{"all resources become unavailable", "", faults{configMapsPath: statuses(503), "watch " + namespacePath + "/secrets": statuses(200, 503)}, "Cannot watch any resource", partial},
		{"named resource in an unavailable group", "configmaps,samples.v1.metrics.example.com", nil, "the API group metrics.example.com/v1 is unavailable", partial},
		// The first request for /version follows the failed discovery of metrics.example.com.
		{"named resource that an outage hides", "configmaps,secrets", faults{configMapsPath: statuses(503), "/version": statuses(200, 500, 200)}, "Cannot watch configmaps", partial},
		{"server that hangs with its watches open", "configmaps", faults{"/version": func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }}, "connection", partial},
		{"throttled probe", "", faults{configMapsPath: statuses(503), "/version": statuses(200, 429, 200)}, passes, "Cannot watch configmaps: its API is unavailable"},
		{"probe that fails once", "", faults{configMapsPath: statuses(503), "/version": statuses(200, 500, 200)}, passes, "reachable again"},
	} {
		check := func(t *testing.T) {
			f := newFakeServer(t)
			f.faults = c.faults
			code, stdout, stderr := runWatch(t.Context(), f, append(strings.Fields(c.resources), "--for", "1s", "--fail-on", "all")...)
			_, failure, _ := strings.Cut(stderr, "--fail-on: ")
			if (code == 0) != (c.failure == passes) || !strings.Contains(failure, c.failure) {
				t.Errorf("exit code %d with %q, want the failure %q", code, stderr, c.failure)
			}
			report := strings.Join(strings.Fields(stdout), " ")
			if !strings.Contains(report, c.report) || c.report == partial && strings.Contains(report, "Nothing changed") {
				t.Errorf("want %q in:\n%s", c.report, stdout)
			}
		}
		checks.Go(func() { t.Run(c.name, check) })
	}
	checks.Wait()
}
