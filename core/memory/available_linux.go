package memory

import (
	"math"
	"os"
	"path"
	"strconv"
	"strings"
	"syscall"
)

// Available returns how many more bytes the process can use, or 0 if that is unknown.
func Available() int64 {
	available := int64(math.MaxInt64)
	if free := numberIn("/proc/meminfo", "MemAvailable:"); free > 0 {
		available = (free + numberIn("/proc/meminfo", "SwapFree:")) << 10
	}
	for resource, used := range map[int]string{syscall.RLIMIT_AS: "VmSize:", syscall.RLIMIT_DATA: "VmData:"} {
		var limit syscall.Rlimit
		if syscall.Getrlimit(resource, &limit) == nil && limit.Cur < math.MaxInt64 {
			available = min(available, int64(limit.Cur)-numberIn("/proc/self/status", used)<<10)
		}
	}
	groups, _ := os.ReadFile("/proc/self/cgroup") // without the file, the root group is tried
	_, group, _ := strings.Cut(string(groups), "0::")
	group, _, _ = strings.Cut(group, "\n")
	for _, file := range []string{path.Join(group, "memory.max"), "memory.max", "memory/memory.limit_in_bytes"} {
		if limit := numberIn(path.Join("/sys/fs/cgroup", file), ""); limit > 0 {
			available = min(available, limit-numberIn("/proc/self/status", "RssAnon:")<<10)
		}
	}
	if available == math.MaxInt64 {
		return 0
	}
	return max(available, 1)
}

// numberIn returns the number that follows a label in a file, or 0.
func numberIn(file, label string) int64 {
	data, _ := os.ReadFile(file) // not every kernel has every file
	_, rest, _ := strings.Cut(string(data), label)
	if words := strings.Fields(rest); len(words) > 0 {
		n, _ := strconv.ParseInt(words[0], 10, 64)
		return n
	}
	return 0
}
