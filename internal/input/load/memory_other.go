//go:build !linux

package load

// availableMemory returns 0, which is unknown. These systems swap instead of ending the process.
func availableMemory() int64 { return 0 }
