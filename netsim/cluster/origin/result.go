package origin

import (
	"fmt"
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

// RoundText describes a round. Every answer about the origin of logs uses these words.
type RoundText struct {
	// Election is a sentence such as "S1 wins term 2 with the votes of S1 and S3."
	Election string
	// Changes says what the leader does to the logs, as in "appends entry 2 and copies it to S3".
	Changes string
}

// String describes the whole round in one line.
func (t RoundText) String() string { return t.Election + " It " + t.Changes + "." }

// Story describes each round of the run. labels may be nil.
func (r *Result) Story(labels words.Labels) (story []RoundText) {
	before := make([][]raft.Term, len(r.Terms))
	for _, round := range r.Run {
		story = append(story, round.Text(before, r.Terms, labels))
		before = round.Logs
	}
	return story
}

// Summary returns an introductory sentence, followed by a line for each round.
func Summary(story []RoundText) string {
	lines := []string{"This run produces them, starting from empty logs:"}
	for _, round := range story {
		lines = append(lines, round.String())
	}
	return strings.Join(lines, "\n")
}

// Text describes the round. before holds the logs at its start, and finalTerms the servers' terms at the end of the run.
func (r Round) Text(before [][]raft.Term, finalTerms []raft.Term, labels words.Labels) RoundText {
	return RoundText{Election: r.electionText(before, finalTerms, labels), Changes: r.changesText(before, labels)}
}

// electionText names the winner and its voters. A server whose final term is lower than the round's cannot have voted.
func (r Round) electionText(before [][]raft.Term, finalTerms []raft.Term, labels words.Labels) string {
	var voters []raft.ID
	for i, log := range before {
		if finalTerms[i] >= r.Term && mayVote(log, before[r.Leader-1]) {
			voters = append(voters, raft.ID(i+1))
		}
	}
	votes := words.ByCount(len(voters), "vote", "votes")
	return fmt.Sprintf("%s wins term %d with the %s of %s.", labels.Name(r.Leader), r.Term, votes, labels.Names(voters))
}

// changesText describes the entries that the leader appends and copies.
func (r Round) changesText(before [][]raft.Term, labels words.Labels) string {
	appended := gainedEntries(before[r.Leader-1], r.Logs[r.Leader-1])

	var copied []entryRange
	receivers := map[entryRange][]raft.ID{}
	for i, log := range r.Logs {
		id := raft.ID(i + 1)
		gained := gainedEntries(before[i], log)
		if id == r.Leader || gained.isEmpty() {
			continue
		}
		if receivers[gained] == nil {
			copied = append(copied, gained)
		}
		receivers[gained] = append(receivers[gained], id)
	}

	var copies []string
	for _, entries := range copied {
		name := entries.String()
		if len(copied) == 1 && entries == appended {
			name = words.ByCount(entries.last-entries.first+1, "it", "them")
		}
		copies = append(copies, name+" to "+labels.Names(receivers[entries]))
	}

	switch {
	case appended.isEmpty() && copies == nil:
		return "has not changed any log yet"
	case appended.isEmpty():
		return "appends nothing, but copies " + strings.Join(copies, ", and ")
	case copies == nil:
		return "appends " + appended.String() + " to its own log only"
	}
	return "appends " + appended.String() + " and copies " + strings.Join(copies, ", and ")
}

// entryRange is an inclusive range of log indexes.
type entryRange struct{ first, last raft.Index }

// gainedEntries returns the entries of after that follow its common prefix with before.
func gainedEntries(before, after []raft.Term) entryRange {
	shared := 0
	for shared < min(len(before), len(after)) && before[shared] == after[shared] {
		shared++
	}
	return entryRange{first: raft.Index(shared + 1), last: raft.Index(len(after))}
}

func (e entryRange) isEmpty() bool { return e.first > e.last }

func (e entryRange) String() string { return words.Span(e.first, e.last) }
