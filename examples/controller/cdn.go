package main

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/informerscope/informerscope/examples/internal/demo"
)

const cdnLatency = 400 * time.Millisecond

// cdn simulates a slow and unreliable external service.
type cdn struct{ seen sync.Map }

// upload fails the first time for page-1, and never answers the first time for page-2.
func (c *cdn) upload(ctx context.Context, page string) error {
	switch _, again := c.seen.LoadOrStore(page, true); {
	case !again && page == "page-1":
		return errors.New("503 Service Unavailable")
	case !again && page == "page-2":
		<-ctx.Done()
	}
	return demo.Sleep(ctx, cdnLatency)
}

func (c *cdn) reachable(ctx context.Context) bool { return demo.Sleep(ctx, cdnLatency) == nil }
