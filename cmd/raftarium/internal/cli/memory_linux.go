package cli

import (
	"bytes"
	"os"
	"path"
	"strconv"
	"strings"
	"syscall"
)

// adviseLargePages asks the kernel to back b with huge pages, if it can.
func adviseLargePages(b []byte) { _ = syscall.Madvise(b, syscall.MADV_HUGEPAGE) }

// threadStacks is the address space set aside for threads that haven't started yet.
const threadStacks = 64 << 20

// heapArena is the unit in which Go reserves addresses for its heap.
const heapArena = 64 << 20

func systemLimits() []memoryLimit {
	var limits []memoryLimit
	groups, _ := os.ReadFile("/proc/self/cgroup")
	if n, ok := cgroupLimit(os.ReadFile, string(groups)); ok {
		limits = append(limits, memoryLimit{n, "the container (cgroup)"})
	}
	if left, reserved, limited := addressSpace(); limited {
		limits = append(limits, memoryLimit{left, "ulimit -v, minus the " + megabytes(reserved) + " of address space that Go reserves,"})
	}
	if info, err := os.ReadFile("/proc/meminfo"); err == nil {
		if n := memoryLeft(string(info)); n > 0 {
			limits = append(limits, memoryLimit{n, "this computer's free memory"})
		}
	}
	return limits
}

// addressSpace returns how many bytes the heap can still grow under `ulimit -v`. reserved is the part that it can't
// use: existing mappings, plus stacks for future threads.
func addressSpace() (left, reserved uint64, limited bool) {
	stat, _ := os.ReadFile("/proc/self/statm")
	size, _, _ := bytes.Cut(stat, []byte(" "))
	pages, err := strconv.ParseUint(string(size), 10, 64)
	var limit syscall.Rlimit
	if err != nil || syscall.Getrlimit(syscall.RLIMIT_AS, &limit) != nil || limit.Cur >= 1<<62 {
		return 0, 0, false
	}

	reserved = pages*uint64(os.Getpagesize()) + threadStacks
	if limit.Cur > reserved+2*heapArena {
		reserved += (limit.Cur - reserved) % heapArena
	}
	return limit.Cur - min(limit.Cur, reserved), reserved, true
}

// cgroupLimit returns the lowest memory limit among the process's cgroups and their ancestors. groups is the contents
// of /proc/self/cgroup. Inside a container, only the upper levels are visible.
func cgroupLimit(read func(string) ([]byte, error), groups string) (lowest uint64, found bool) {
	for line := range strings.Lines(groups) {
		f := strings.SplitN(strings.TrimSpace(line), ":", 3)
		if len(f) != 3 {
			continue
		}
		root, name := "/sys/fs/cgroup", "memory.max"
		if f[1] == "memory" {
			root, name = "/sys/fs/cgroup/memory", "memory.limit_in_bytes"
		} else if f[1] != "" {
			continue
		}
		for dir := path.Clean("/" + f[2]); ; dir = path.Dir(dir) {
			text, err := read(path.Join(root, dir, name))
			n, bad := strconv.ParseUint(strings.TrimSpace(string(text)), 10, 64)
			if err == nil && bad == nil && n < 1<<62 && (!found || n < lowest) { // a larger value means no limit
				lowest, found = n, true
			}
			if dir == "/" {
				break
			}
		}
	}
	return lowest, found
}

// memoryLeft returns the available memory plus free swap, in bytes, given the contents of /proc/meminfo.
func memoryLeft(info string) uint64 {
	sum := uint64(0)
	for line := range strings.Lines(info) {
		if f := strings.Fields(line); len(f) == 3 && (f[0] == "MemAvailable:" || f[0] == "SwapFree:") {
			n, _ := strconv.ParseUint(f[1], 10, 64)
			sum += n << 10
		}
	}
	return sum
}
