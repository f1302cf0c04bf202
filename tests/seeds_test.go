package tests

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"

	"raftarium/internal/testutil/slow"
	hunting "raftarium/netsim/cluster/hunt"
	"raftarium/raft"
)

// searched is the highest seed in the table for which the test below makes all runs of the hunt.
// For higher seeds it makes only the last run.
const searched = 4

// seedTable is the table of the seeds that a hunt needs, and remakeSeeds the command that
// corrects it.
const (
	seedTable   = "cmd/raftarium/internal/listing/seeds.txt"
	remakeSeeds = "go run ./tests/tools/seeds -changed"
)

// otherSeed describes a run that differs from the seed table. Any change of behaviour can cause
// this, even a bug, so the message mentions the table last.
func otherSeed(rule string, seed uint64, failed bool, first uint64) string {
	did := "passes"
	if failed {
		did = "fails"
	}
	return fmt.Sprintf("without %s, seed %d %s; in %s, the first seed that fails is %d.\n"+
		"The program now behaves differently, and this may be a bug that no other test catches.\n"+
		"Find the change that caused it. Only if that change is intended, correct the table: %s",
		rule, seed, did, seedTable, first, remakeSeeds)
}

// TestTheHuntDetectsEachMissingRuleAtItsListedSeed compares the table of `raftarium rules` with the
// hunt. Without a rule, the seed in the table must be the first that fails. With all rules, the
// same seeds must pass.
func TestTheHuntDetectsEachMissingRuleAtItsListedSeed(t *testing.T) {
	slow.Test(t, "hunts for each rule")
	text, err := os.ReadFile("../" + seedTable)
	if err != nil {
		t.Fatalf("reading the seed table: %v", err)
	}
	needed := map[string]uint64{}
	for line := range strings.Lines(string(text)) {
		if f := strings.Fields(line); len(f) > 2 && f[0] != "#" {
			if needed[f[0]], err = strconv.ParseUint(f[1], 10, 64); err != nil {
				t.Fatalf("reading the seed of %s in %s: %v", f[0], seedTable, err)
			}
		}
	}
	// Many rules have the same seeds, so they share the runs with all rules.
	var controls sync.Map
	withAllRules := func(seed uint64) (hunting.Trial, error) {
		try := sync.OnceValues(func() (hunting.Trial, error) { return hunting.Try(ours(), hunting.Default(ours()), seed) })
		first, _ := controls.LoadOrStore(seed, try)
		return first.(func() (hunting.Trial, error))()
	}

	for _, rule := range rules() {
		if rule.Kind == raft.Cost {
			continue
		}
		t.Run(rule.Name, func(t *testing.T) {
			t.Parallel()
			last := needed[rule.Name]
			if last == 0 {
				t.Fatalf("%s has no line for the rule %s; add it: %s", seedTable, rule.Name, remakeSeeds)
			}
			first := uint64(1)
			if last > searched {
				first = last
			}
			without := hunting.Default(ours())
			without.Without = []string{rule.Name}
			for seed := first; seed <= last; seed++ {
				// First try all rules: a failure with all rules on is a bug, whatever the table
				// says.
				r, err := withAllRules(seed)
				if err != nil {
					t.Fatalf("running seed %d with all rules: %v", seed, err)
				}
				if r.Failed() {
					t.Fatalf("seed %d fails with all rules, which is a bug: want no violation, got %s", seed, describeVerdict(r.Verdict))
				}
				r, err = hunting.Try(ours(), without, seed)
				if err != nil {
					t.Fatalf("running seed %d without the rule: %v", seed, err)
				}
				if r.Failed() != (seed == last) {
					t.Fatal(otherSeed(rule.Name, seed, r.Failed(), last))
				}
			}
		})
	}
}

// shownByAnother contains the rules for which the hunt first finds a violation of a different
// property than the one in the paper, because a consequence is detected earlier.
var shownByAnother = map[string]string{
	"append-consistency-check": "acknowledged means durable", // entries after a gap are acknowledged
	"adopt-at-once":            "acknowledged means durable", // the server counts votes by the old configuration
	"both-majorities":          "acknowledged means durable", // the leader commits with one of the two
	"expire-through-log":       "state machine safety",       // the snapshots of the servers differ
	"refuse-stale-appends":     "leader append-only",         // the new leader accepts entries of the old one
	// Two majorities without a common server usually elect leaders in different terms.
	"joint-consensus":      "leader completeness",
	"one-change-at-a-time": "leader completeness",
	"change-in-own-term":   "leader completeness",
}

// TestHuntFindsTheDefendedPropertyFirst compares the defended property of each rule with the
// first violation that the hunt finds without it. The exceptions above must still be necessary.
func TestHuntFindsTheDefendedPropertyFirst(t *testing.T) {
	text, err := os.ReadFile("../" + seedTable)
	if err != nil {
		t.Fatalf("reading the seed table: %v", err)
	}
	first := map[string]string{}
	for line := range strings.Lines(string(text)) {
		if f := strings.SplitN(strings.TrimSpace(line), " ", 3); len(f) == 3 && f[0] != "#" {
			first[f[0]], _, _ = strings.Cut(f[2], ", ")
		}
	}
	for _, rule := range rules() {
		seen, want := first[rule.Name], rule.Defends
		if rule.Kind == raft.Cost {
			continue
		}
		if other := shownByAnother[rule.Name]; other != "" {
			if want = other; other == rule.Defends {
				t.Errorf("shownByAnother lists %s with the property that it defends; remove the entry", rule.Name)
			}
		}
		if seen != want {
			t.Errorf("without %s, which defends %q, %s lists %q as the first violated property, want %q", rule.Name, rule.Defends, seedTable, seen, want)
		}
	}
}
