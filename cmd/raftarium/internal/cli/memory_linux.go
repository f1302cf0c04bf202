package cli

import (
	"bytes"
	"os"
	"path"
	"strconv"
	"strings"
	"syscall"
)

// adviseLargePages requests pages of some megabytes for b. A system without them continues to use
// small pages.
func adviseLargePages(b []byte) { _ = syscall.Madvise(b, syscall.MADV_HUGEPAGE) }

// threadStacks is the address space for threads that start later.
const threadStacks = 64 << 20

// heapArena is the unit in which Go reserves addresses for its heap.
const heapArena = 64 << 20

func systemLimits() []memoryLimit {
	var limits []memoryLimit
	groups, _ := os.ReadFile("/proc/self/cgroup")
	if n, ok := groupLimit(os.ReadFile, string(groups)); ok {
		limits = append(limits, memoryLimit{n, "the container (cgroup)"})
	}
	if left, reserved, limited := addressSpace(); limited {
		limits = append(limits, memoryLimit{left, "ulimit -v, less the " + megabytes(reserved) + " of addresses that Go reserves,"})
	}
	if info, err := os.ReadFile("/proc/meminfo"); err == nil {
		if n := memoryLeft(string(info)); n > 0 {
			limits = append(limits, memoryLimit{n, "the free memory of this machine"})
		}
	}
	return limits
}

// addressSpace returns the bytes by which the heap can still grow under `ulimit -v`, and the bytes that it can't use: those
// that the process has already reserved, and the stacks of later threads.
func addressSpace() (left, reserved uint64, limited bool) {
	stat, _ := os.ReadFile("/proc/self/statm")
	size, _, _ := bytes.Cut(stat, []byte(" "))
	pages, err := strconv.ParseUint(string(size), 10, 64)
	var most syscall.Rlimit
	if err != nil || syscall.Getrlimit(syscall.RLIMIT_AS, &most) != nil || most.Cur >= 1<<62 {
		return 0, 0, false
	}

	reserved = pages*uint64(os.Getpagesize()) + threadStacks
	if most.Cur > reserved+2*heapArena {
		reserved += (most.Cur - reserved) % heapArena
	}
	return most.Cur - min(most.Cur, reserved), reserved, true
}

// groupLimit returns the lowest memory limit of the control groups in the text of /proc/self/cgroup
// and of their parents. A container sees only the upper ones.
func groupLimit(read func(string) ([]byte, error), groups string) (lowest uint64, found bool) {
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

// memoryLeft returns the memory that programs can still allocate, including swap. info is the text
// of /proc/meminfo.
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
