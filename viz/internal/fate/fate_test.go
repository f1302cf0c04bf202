package fate_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/fate"
)

func TestAnEntrysFateRestsOnNoGuessAboutTheLogs(t *testing.T) {
	const rows = "S1 (term 4): 1 2\nS2 (term 4): 1 2\n"
	for text, want := range map[string]fate.Fate{
		rows + "S3 (term 3): 1":                              fate.Safe,
		rows + "S3 (leader, term 3): 1":                      fate.Open,
		"servers 3\nlog s1 1 2\nlog s2 1\nlog s3 1":          fate.CanBeLost,
		"log s1 1 2\nlog s2 1 2\nlog s3 1":                   fate.Open,
		"S1: 1 2\nS2: 1\nS3: 1\nEntry 2 has been committed.": fate.Open,
	} {
		sc, err := script.Parse(strings.NewReader(text), "logs.txt")
		if err != nil {
			t.Fatalf("parsing %q: %v", text, err)
		}
		s, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
		if err != nil {
			t.Fatalf("opening %q: %v", text, err)
		}
		var v cluster.View
		s.View(&v)
		expect.Equal(t, fmt.Sprintf("the fate of S1's entry 2 in %q", text), fate.Of(&v, v.Server(1), v.Server(1).Raft.Entry(2)), want)
	}
}
