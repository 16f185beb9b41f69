// Package load answers whether a controller keeps up with thousands of objects.
//
// A [Run] drives the queues and rate limiters of core/machine on a virtual clock. It keeps sums and a fixed number
// of samples, so its memory does not grow with the simulated time. A [Study] repeats a run with one setting changed.
//
// The model has no informer and no API server: events take no time, and a reconcile's writes cause no events.
package load

import (
	"time"

	"github.com/informerscope/informerscope/core/machine"
)

// The limits of a run. [Fields] has the range of each setting.
const (
	MaxObjects  = 200_000
	MaxWorkers  = 1_000
	MaxDuration = 7 * 24 * time.Hour
	// MaxSteps limits the sum of a run's events, reconciles and rate-limited API calls.
	MaxSteps = 20_000_000
)

// Auto is the value of Settings.ChangeAt and Settings.Duration that lets the run choose.
const Auto time.Duration = -1

// The values of the settings that are choices.
const (
	ClientGoQueue = "client-go"
	PriorityQueue = "priority"

	Create  = "create"
	Restart = "restart"
	Edit    = "edit"

	KeptPriority   = "kept"
	LowPriority    = "low"
	NormalPriority = "normal"

	PlainAdd   = "Add"
	LimitedAdd = "AddRateLimited"

	DefaultLimiter = "default"
	BackoffLimiter = "backoff"
	BucketLimiter  = "bucket" // the longer wait of the backoff and a token bucket
)

// Settings describe a controller and its load. Start from [Question.Settings].
type Settings struct {
	Question string

	Objects int    // their keys are added in order at time 0
	Start   string // Create, or Restart if the objects come from the initial list
	Workers int
	Work    time.Duration // of one reconcile, without its waits for the client limit

	SlowEvery int // objects 0, n, 2n and so on take SlowWork instead; 0 is none
	SlowWork  time.Duration

	Calls float64 // the mean number of API calls at the start of a reconcile
	QPS   float64 // of the client that all workers share; 0 is no limit
	Burst int
	// IsQPSZero is true if the user turned the limit off with 0, which means 5 in a rest.Config.
	IsQPSZero bool

	Queue        string
	Handler      string        // PlainAdd or LimitedAdd
	Poll         time.Duration // the RequeueAfter of each success; 0 is none
	PollPriority string
	Resync       time.Duration // adds the first Objects keys again; 0 is none

	Outage   time.Duration // reconciles that end before this time fail
	Failures float64       // the percentage of other reconciles that fail

	Limiter             string
	BaseDelay, MaxDelay time.Duration
	BucketQPS           float64
	BucketBurst         int

	// The user makes Changes changes. Each comes after everything else that happens at the same time.
	Change      string // Create or Edit
	Changes     int
	ChangeAt    time.Duration
	ChangeEvery time.Duration

	Duration time.Duration
}

// editStride spreads the user's edits over the objects.
const editStride = 37

// ChangedKey returns the key of the user's change number i, from 0. A key is the number of its object.
func (s *Settings) ChangedKey(i int) int {
	if s.Change == Edit {
		return i * editStride % s.Objects
	}
	return s.Objects + i
}

// Keys returns the number of objects after all changes.
func (s *Settings) Keys() int {
	if s.Change == Edit {
		return s.Objects
	}
	return s.Objects + s.Changes
}

// IsSlow reports whether a key's reconciles take SlowWork.
func (s *Settings) IsSlow(key int) bool {
	return s.SlowEvery > 0 && key < s.Objects && key%s.SlowEvery == 0
}

// Fails reports whether a key's reconcile number attempt, from 0, is one of the random Failures.
func (s *Settings) Fails(key, attempt int) bool {
	const perPercent = 10_000
	random := machine.Rand(key)<<32 | machine.Rand(attempt)
	return s.Failures > 0 && float64(random.Below(100*perPercent)) < s.Failures*perPercent
}

// CallsOf returns the API calls of a key's reconcile number attempt, from 0. It spreads a fraction evenly.
func (s *Settings) CallsOf(key, attempt int) int {
	n := float64(key + attempt)
	return int((n+1)*s.Calls) - int(n*s.Calls)
}

// HasClientLimit reports whether reconciles take tokens from the client's bucket.
func (s *Settings) HasClientLimit() bool { return s.Calls > 0 && s.QPS > 0 }

// HasBucket reports whether the queue's rate limiter has a token bucket. By default, only client-go's queue has one.
func (s *Settings) HasBucket() bool {
	return s.Limiter == BucketLimiter || s.Limiter == DefaultLimiter && s.Queue == ClientGoQueue
}

// UsesBucket reports whether any key takes a token from that bucket.
func (s *Settings) UsesBucket() bool { return s.HasBucket() && s.UsesLimiter() }

// UsesLimiter reports whether any key passes the queue's rate limiter.
func (s *Settings) UsesLimiter() bool { return s.CanFail() || s.Handler == LimitedAdd }

// CanFail reports whether any reconcile returns an error.
func (s *Settings) CanFail() bool { return s.Outage > 0 || s.Failures > 0 }
