//go:build !linux

package memory

// Available returns 0, which is unknown. These systems swap instead of ending the process.
func Available() int64 { return 0 }
