package program

import (
	"reflect"
	"testing"
)

func TestCrashReports(t *testing.T) {
	const stack = "sync.(*Cond).Wait(...)\n\t/go/src/sync/cond.go:71 +0x73\nmain.main()\n\t/app/main.go:9 +0x8f\n"
	site := &Site{File: "/app/main.go", Line: 9}
	for report, want := range map[string]Ending{
		"": {},
		"panic: the password is tea\n\ngoroutine 1 [running]:\n" + stack:                           {Kind: Panicked, Site: site},
		"panic: assignment to entry in nil map [recovered]\n\ngoroutine 1 [running]:\n" + stack:    {Kind: Panicked, Message: "assignment to entry in nil map", Site: site},
		"\ngoroutine 1 [sync.Cond.Wait]:\n" + stack:                                                {Kind: Deadlocked, Site: site},
		"\ngoroutine 7 [running]:\n" + stack:                                                       {Kind: Failed, Site: site},
		"SIGQUIT: quit\n\ngoroutine 0 gp=0x1 m=0 [idle]:\n" + stack:                                {Kind: Failed, Site: site},
		"panic: test timed out after 1s\n\ngoroutine 5 [running]:\n\t/go/src/testing/testing.go:1": {Kind: Panicked},
	} {
		if got := parseCrash(report, []string{site.File}); !reflect.DeepEqual(got, want) {
			t.Errorf("%q: got %+v, want %+v", report, got, want)
		}
	}
}
