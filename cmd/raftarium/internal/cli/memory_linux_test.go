package cli

import (
	"errors"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestTheMemoryLimitIsTheLowestCgroupLimit(t *testing.T) {
	files := map[string]string{
		"/sys/fs/cgroup/memory.max":                            "max\n",
		"/sys/fs/cgroup/user/memory.max":                       "900\n",
		"/sys/fs/cgroup/user/run/memory.max":                   "1000\n",
		"/sys/fs/cgroup/memory/memory.limit_in_bytes":          "9223372036854771712\n",
		"/sys/fs/cgroup/memory/docker/1/memory.limit_in_bytes": "700\n",
	}
	read := func(name string) ([]byte, error) {
		if text, ok := files[name]; ok {
			return []byte(text), nil
		}
		return nil, errors.New("no such file")
	}
	for groups, want := range map[string]uint64{
		"0::/user/run\n":                        900,
		"0::/\n":                                0,
		"0::/host/path/that/is/not/here\n":      0,
		"5:cpu:/docker/1\n4:memory:/docker/1\n": 700,
		"4:memory:/other\n0::/user\n":           900,
		"":                                      0,
		"nonsense":                              0,
	} {
		if got, ok := cgroupLimit(read, groups); got != want || ok != (want > 0) {
			t.Errorf("cgroupLimit(%q) = %d, %t; want %d, %t with the limit files %q", groups, got, ok, want, want > 0, files)
		}
	}
}

func TestTheMemoryLeftIncludesSwap(t *testing.T) {
	info := "MemTotal:       2000 kB\nMemAvailable:   100 kB\nSwapTotal:  50 kB\nSwapFree:   20 kB\nHugePages_Total:       0\n"
	expect.Equal(t, "bytes left with 100 kB available and 20 kB of free swap", memoryLeft(info), 120<<10)
}
