package hunt

import (
	"fmt"
	"strconv"
	"strings"
)

// shard selects a subset of a hunt's seeds. For example, shard 2/8 takes every eighth seed, starting with the second.
type shard struct {
	index, total uint64
	origin       string // for messages, names the environment variables that chose the shard, if any
}

// String formats the shard as --shard expects it.
func (s shard) String() string { return fmt.Sprintf("%d/%d", s.index, s.total) }

// shardVariables lists the environment variables that batch systems use for a job's index and the job count. first is
// the lowest index.
var shardVariables = []struct {
	index, of string
	first     uint64
	who       string
}{
	{"JOB_COMPLETION_INDEX", "JOB_COMPLETIONS", 0, "a Kubernetes Indexed Job"},
	{"CI_NODE_INDEX", "CI_NODE_TOTAL", 1, "a CI matrix"},
}

// chooseShard returns the shard given by the flag, or else by the environment. The default is 1/1, which covers all
// seeds.
func chooseShard(flag string, env func(string) string) (shard, error) {
	if flag != "" {
		i, n, ok := strings.Cut(flag, "/")
		s, err := parseShard(i, n, 1)
		if !ok || err != nil {
			return s, fmt.Errorf("--shard: found %q, but expected a shard from 1/n to n/n, like 2/8", flag)
		}
		return s, nil
	}
	for _, v := range shardVariables {
		i, n := env(v.index), env(v.of)
		if i == "" {
			continue
		}
		if n == "" {
			return shard{}, fmt.Errorf("%s is set, as in %s, but %s is not: set it to the number of parts, or use --shard i/n", v.index, v.who, v.of)
		}
		s, err := parseShard(i, n, v.first)
		if err != nil {
			return s, fmt.Errorf("%s is %q and %s is %q, but they should be a shard index, counted from %d, and the number of shards", v.index, i, v.of, n, v.first)
		}
		s.origin = fmt.Sprintf(", chosen by %s and %s", v.index, v.of)
		return s, nil
	}
	return shard{index: 1, total: 1}, nil
}

func parseShard(i, n string, first uint64) (shard, error) {
	index, err := strconv.ParseUint(i, 10, 32)
	if err != nil {
		return shard{}, err
	}
	of, err := strconv.ParseUint(n, 10, 32)
	if err != nil {
		return shard{}, err
	}
	index = index - first + 1
	if index < 1 || index > of {
		return shard{}, fmt.Errorf("there is no part %d of %d", index, of)
	}
	return shard{index: index, total: of}, nil
}
