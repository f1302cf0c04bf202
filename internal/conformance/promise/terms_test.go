package promise

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// termWarnings plays the tables of terms.go, and returns the mistakes that they name.
func termWarnings(switches string, level Level) string {
	var mistakes []string
	for _, table := range []Table{TermsInReplies(level), OldRequests(level), LostVotes(level)} {
		if f := table.Simplest(nodeWith(switches), Hooks{}).Failure; f != nil {
			mistakes = append(mistakes, f.Mistake)
		}
	}
	return strings.Join(mistakes, "; ")
}

func TestEachMistakeAboutTermsGetsItsOwnWarning(t *testing.T) {
	for flaw, want := range map[string]*promise{
		"ignores the term of a RequestVoteReply":               adoptsTermsOfReplies,
		"ignores the term of a AppendEntriesReply":             adoptsTermsOfReplies,
		"steps down as a leader for an old AppendEntries":      ignoresOldRequests,
		"steps down as a leader for an old RequestVote":        ignoresOldRequests,
		"steps down as a leader for an old InstallSnapshot":    ignoresOldRequests,
		"steps down as a candidate for an old AppendEntries":   ignoresOldRequests,
		"steps down as a candidate for an old RequestVote":     ignoresOldRequests,
		"steps down as a candidate for an old InstallSnapshot": ignoresOldRequests,
		"follows only its vote as a follower":                  followsAnyWinner,
		"follows only its vote as a candidate":                 followsAnyWinner,
	} {
		for _, design := range []string{"", ", pre-vote", ", drops late replies"} {
			expect.Equal(t, "the warnings for a node that "+flaw+design, termWarnings(flaw+design, Snapshots), want.mistake)
		}
	}
}

func TestNoSafeDesignGetsAWarningAboutTerms(t *testing.T) {
	all := slices.Concat(designs, []string{"drops late replies", "drops old messages", "checks its quorum"})
	mixtures := slices.Concat(all, []string{"drops late replies, checks its quorum"})
	for seed := range uint64(slow.Count(100, 2000)) {
		random := rand.New(rand.NewPCG(seed, 0))
		chosen := slices.DeleteFunc(slices.Clone(all), func(string) bool { return random.IntN(2) == 0 })
		mixtures = append(mixtures, strings.Join(chosen, ", "))
	}

	for _, design := range mixtures {
		expect.Equal(t, "the warnings for the design "+design, termWarnings(design, Snapshots), "")
	}
}

func TestTheTablesAboutTermsReachAllTheirSituations(t *testing.T) {
	for _, design := range []string{"", "pre-vote"} {
		reached := func(table Table) int { return table.First(nodeWith(design), Hooks{}).Combinations }
		expect.Equal(t, "situations of TermsInReplies for the design "+design, reached(TermsInReplies(Snapshots)), 3)
		expect.Equal(t, "situations of OldRequests for the design "+design, reached(OldRequests(Snapshots)), 2)
		expect.Equal(t, "situations of LostVotes for the design "+design, reached(LostVotes(Snapshots)), 1)
	}
}
