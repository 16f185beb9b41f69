package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"strings"
	"sync"
	"time"
)

// table is what was measured, in the order of the subjects.
type table struct {
	clients, seconds int
	results          []result
	rows             []row
}

// row is a bar and what it is met by.
type row struct {
	what, value, bar string
	met              bool
}

// fanOut counts what the cluster sees of ours: of many selectors, and after a start anew.
func (t *table) fanOut(ctx context.Context, c *realCluster, s *subject, clients int) error {
	const selectors = 1000
	if err := s.restart(ctx); err != nil {
		return err
	}
	if _, _, err := c.asked(""); err != nil {
		return err
	}
	var wait sync.WaitGroup
	errs := make(chan error, selectors)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for i := range selectors {
		wait.Add(1)
		go func() {
			defer wait.Done()
			resp, err := s.get(ctx, s.client(), fmt.Sprintf("%s?labelSelector=app%%3D%d", podsPath, i))
			if err == nil {
				_, err = io.Copy(io.Discard, resp.Body)
				resp.Body.Close()
			}
			errs <- err
		}()
	}
	wait.Wait()
	var all error
	for range selectors {
		all = errors.Join(all, <-errs)
	}
	lists, watches, err := c.asked("informerscope")
	if all = errors.Join(all, err); all != nil {
		return all
	}
	t.bar("Upstream LIST + WATCH for 1,000 selectors", fmt.Sprintf("%d + %d", lists, watches), "1 + 1", lists == 1 && watches == 1)

	w, err := s.watch(ctx, clients, 0, 2*rate)
	if err != nil {
		return err
	}
	rv, err := s.version(ctx)
	if err != nil {
		return err
	}
	if err := s.restart(ctx); err != nil {
		return err
	}
	w.cancel()
	if w, err = s.watchFrom(ctx, clients, 0, rv, 2*rate); err != nil {
		return err
	}
	if err := c.write(ctx, 2*rate); err != nil {
		return err
	}
	w.finish()
	_, _, lost, doubled := w.summary()
	if lists, watches, err = c.asked("informerscope"); err != nil {
		return err
	}
	t.bar(fmt.Sprintf("Upstream LIST + WATCH when %d clients resume after a restart", clients), fmt.Sprintf("%d + %d; %d lost, %d duplicated", lists, watches, lost, doubled),
		"1 + 1; 0, 0", lists == 1 && watches == 1 && lost == 0 && doubled == 0)
	return nil
}

func (t *table) bar(what, value, bar string, met bool) {
	t.rows = append(t.rows, row{what, value, bar, met})
}

// bars are what design asks of ours beside kubectl proxy.
func (t *table) bars() {
	proxy, ours := t.results[1], t.results[2]
	ratio := func(a, b time.Duration) float64 { return float64(a) / float64(max(b, 1)) }
	rows := t.rows
	t.rows = nil
	t.bar(fmt.Sprintf("Upstream LIST + WATCH for %d clients that join three times, then watch", t.clients), fmt.Sprintf("%d + %d", ours.lists, ours.watches), "1 + 1", ours.lists == 1 && ours.watches == 1)
	t.rows = append(t.rows, rows...)
	t.bar("Events lost, duplicated", fmt.Sprintf("%d, %d", ours.lost, ours.doubled), "0, 0", ours.lost+ours.doubled == 0)
	t.bar("Initial list time relative to kubectl proxy", fmt.Sprintf("%.2f", ratio(ours.joins, proxy.joins)), "≤ 0.7", ratio(ours.joins, proxy.joins) <= 0.7)
	t.bar("p50 relative to kubectl proxy", fmt.Sprintf("%.2f", ratio(ours.p50, proxy.p50)), "≤ 1", ours.p50 <= proxy.p50)
	t.bar("p99 relative to kubectl proxy", fmt.Sprintf("%.2f", ratio(ours.p99, proxy.p99)), "≤ 1", ours.p99 <= proxy.p99)
	t.bar("CPU relative to kubectl proxy", fmt.Sprintf("%.2f", ratio(ours.cpu, proxy.cpu)), "≤ 1.5", ratio(ours.cpu, proxy.cpu) <= 1.5)
	t.bar("p99 with stalled clients relative to p99 without", fmt.Sprintf("%.2f", ratio(ours.deadP99, ours.p99)), "< 1.2", ratio(ours.deadP99, ours.p99) < 1.2)
	t.bar("Memory per watching client, including socket buffers", fmt.Sprintf("%d kB", ours.perClient>>10), "≤ 60 kB", ours.perClient <= 60<<10)
}

func (t *table) markdown() string {
	if len(t.rows) < 5 {
		t.bars()
	}
	var b strings.Builder
	fmt.Fprintf(&b, `Measured with %s on %s/%s, %d cores: %d clients, %d pods of %.1f kB, %d events a second for %d s.

| Server | Initial lists | p50 | p99 | p99 with stalled clients | Proxy CPU | API server CPU | Upstream LIST + WATCH | Lost events | Duplicate events |
|---|---|---|---|---|---|---|---|---|---|
`, "`make bench-server`", runtime.GOOS, runtime.GOARCH, runtime.NumCPU(), t.clients, podCount, podSize/1000., rate, t.seconds)
	for _, r := range t.results {
		fmt.Fprintf(&b, "| %s | %s | %s | %s | %s | %s | %s | %d + %d | %d | %d |\n", r.name, ms(r.joins), ms(r.p50), ms(r.p99), ms(r.deadP99), ms(r.cpu), ms(r.apiServer), r.lists, r.watches, r.lost, r.doubled)
	}
	b.WriteString("\n| Informerscope | Result |\n|---|---|\n")
	for _, r := range t.rows {
		fmt.Fprintf(&b, "| %s | %s |\n", r.what, r.value)
	}
	return b.String()
}

func (t *table) missed() error {
	var all []string
	for _, r := range t.rows {
		if !r.met {
			all = append(all, fmt.Sprintf("%s: %s, target %s", r.what, r.value, r.bar))
		}
	}
	if len(all) > 0 {
		return fmt.Errorf("missed: %s", strings.Join(all, "; "))
	}
	return nil
}

func ms(d time.Duration) string {
	if d == 0 {
		return "–"
	}
	return fmt.Sprintf("%.1f ms", float64(d)/float64(time.Millisecond))
}
