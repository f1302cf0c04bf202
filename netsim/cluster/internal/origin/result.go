package origin

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/raft"
)

// This file describes the run behind a "yes" in prose.

// Describe formats a log for use in a sentence: "the log 1 1 2" or "an empty log".
func Describe(log []raft.Term) string {
	if len(log) == 0 {
		return "an empty log"
	}
	return "the log " + strings.Trim(fmt.Sprint(log), "[]")
}

// Story returns two sentences per round, describing the election and the log changes.
func (r *Result) Story() (story [][2]string) {
	before := make([][]raft.Term, len(r.Terms))
	for _, round := range r.Run {
		story = append(story, [2]string{round.electionText(before, r.Terms), round.replicationText(before)})
		before = round.Logs
	}
	return story
}

// electionText returns a sentence like "S1 wins term 2 with the votes of S1 and S3." before holds the logs at the start
// of the round. A server whose final term is lower than the round's cannot have voted.
func (r Round) electionText(before [][]raft.Term, finalTerms []raft.Term) string {
	var voters []raft.ID
	for i, log := range before {
		if finalTerms[i] >= r.Term && mayVote(log, before[r.Leader-1]) {
			voters = append(voters, raft.ID(i+1))
		}
	}
	votes := words.ByCount(len(voters), "vote", "votes")
	return fmt.Sprintf("%s wins term %d with the %s of %s.", words.Name(r.Leader), r.Term, votes, words.Names(voters))
}

// replicationText describes the entries that the leader appends and sends.
func (r Round) replicationText(before [][]raft.Term) string {
	var actions []string
	oldLength, newLength := len(before[r.Leader-1]), len(r.Logs[r.Leader-1])
	if newLength > oldLength {
		actions = append(actions, "appends "+words.Span(raft.Index(oldLength+1), raft.Index(newLength)))
	}

	receivers := make([][]raft.ID, newLength+1) // grouped by last index
	for i, log := range r.Logs {
		if id := raft.ID(i + 1); id != r.Leader && !slices.Equal(log, before[i]) {
			receivers[len(log)] = append(receivers[len(log)], id)
		}
	}
	var sends []string
	for index, ids := range slices.Backward(receivers) {
		if ids != nil {
			sends = append(sends, fmt.Sprintf("up to index %d to %s", index, words.Names(ids)))
		}
	}
	if sends != nil {
		actions = append(actions, "sends its log "+strings.Join(sends, ", and "))
	}
	return words.Name(r.Leader) + " " + strings.Join(actions, ", and ") + "."
}
