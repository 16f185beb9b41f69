package hookruntime

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestTheClockFollowsTheBubblesOfATestThatRunsAlone(t *testing.T) {
	r := testRecorder(t, 1)
	sleep := func(*fakeT) {
		synctest.Test(t, func(*testing.T) {
			r.heartbeat()
			time.Sleep(time.Hour)
			r.heartbeat()
		})
		r.heartbeat()
	}
	check := func(after string, want time.Duration) {
		if got := time.Duration(r.clock()).Truncate(time.Hour); got != want {
			t.Errorf("after %s, the clock shows %v, want %v", after, got, want)
		}
	}
	runTest(r, "TestA", func(t *fakeT) { sleep(t); sleep(t) })
	check("two bubbles", 2*time.Hour)
	runTest(r, "TestB", func(*fakeT) { runTest(r, "TestB/sub", sleep) })
	check("a subtest", 3*time.Hour)

	turn := make(chan bool)
	go func() {
		defer close(turn)
		runTest(r, "TestParallel", func(t *fakeT) { turn <- true; <-turn })
	}()
	<-turn
	runTest(r, "TestC", sleep)
	turn <- true
	<-turn
	check("a parallel test", 3*time.Hour)

	r.informers[&informerMirror{}] = true
	runTest(r, "TestD", sleep)
	check("a test beside a running informer", 3*time.Hour)
}
