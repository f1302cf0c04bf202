package hunt

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/hunt"
)

func TestShardsTryEachSeedExactlyOnce(t *testing.T) {
	for _, seeds := range []uint64{1, 7, 8, 100} {
		for _, of := range []uint64{1, 3, 8, 200} {
			var all []uint64
			for index := range of {
				tr := huntRunner{flags: huntOptions{seeds: seeds, from: 11}, options: hunt.Options{}, shard: shard{index: index + 1, total: of}}
				for i := range tr.seedCount() {
					all = append(all, tr.seed(i))
				}
			}
			slices.Sort(all)
			var want []uint64
			for i := range seeds {
				want = append(want, 11+i)
			}
			expect.DeepEqual(t, fmt.Sprintf("the seeds tried when %d seeds from 11 on are split into %d shards", seeds, of), all, want)
		}
	}
}

func TestAShardComesFromTheFlagOrTheEnvironment(t *testing.T) {
	for _, c := range []struct {
		flag string
		env  map[string]string
		want string // "" is an error
	}{
		{"", nil, "1/1"},
		{"2/8", nil, "2/8"},
		{"2/8", map[string]string{"CI_NODE_INDEX": "1", "CI_NODE_TOTAL": "4"}, "2/8"},
		{"", map[string]string{"JOB_COMPLETION_INDEX": "0", "JOB_COMPLETIONS": "4"}, "1/4"},
		{"", map[string]string{"JOB_COMPLETION_INDEX": "3", "JOB_COMPLETIONS": "4"}, "4/4"},
		{"", map[string]string{"CI_NODE_INDEX": "4", "CI_NODE_TOTAL": "4"}, "4/4"},
		{"0/8", nil, ""}, {"9/8", nil, ""}, {"8", nil, ""}, {"a/b", nil, ""}, {"1/0", nil, ""}, {"-1/2", nil, ""},
		{"", map[string]string{"JOB_COMPLETION_INDEX": "4", "JOB_COMPLETIONS": "4"}, ""},
		{"", map[string]string{"JOB_COMPLETION_INDEX": "0"}, ""},
		{"", map[string]string{"CI_NODE_INDEX": "0", "CI_NODE_TOTAL": "4"}, ""},
	} {
		s, err := chooseShard(c.flag, func(name string) string { return c.env[name] })
		what := fmt.Sprintf("--shard %q with the environment %v", c.flag, c.env)
		if c.want == "" {
			if err == nil {
				t.Errorf("%s gives the shard %v, want an error", what, s.String())
			}
		} else if err != nil || s.String() != c.want {
			t.Errorf("%s gives the shard %v and the error %v, want %s", what, s.String(), err, c.want)
		}
	}
}
