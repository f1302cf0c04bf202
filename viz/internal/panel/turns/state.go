package turns

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// The logs don't show votes, or what a crash would erase. Puzzles about those replace the logs with a table that has
// one row per server. Its cells contain chips: small boxes that each show one vote or log entry.
//
// In a ServerView, Raft is the in-memory state, Saved holds the term and vote on disk, and Durable is the last index on
// disk.

// maxChips is the length of the longest log that the table can show.
const maxChips = 3

// stateColumns returns the table's title and columns. columns is nil if the normal logs should be shown instead,
// because the task isn't about votes or disks, or the logs are compacted or too long.
func stateColumns(task *lecture.Task, v *cluster.View, h runHistory) (title string, columns []column) {
	var longest raft.Index
	for i := range v.Servers {
		s := &v.Servers[i]
		longest = max(longest, s.Raft.Last())
		if s.Raft.Snapshot.Index > 0 {
			return "", nil
		}
	}

	// Task.Rules lists the rules that the puzzle disables. The vote tables can't show entries, so we switch to the logs
	// as soon as there is one.
	isOff := func(name string) bool { return task.IsPuzzle() && slices.Contains(task.Rules, name) }
	switch {
	case isOff(rulename.PersistentLog) && longest <= maxChips:
		return "Logs", []column{
			{title: "in memory", cell: logInMemory, share: 0.41},
			{title: "on disk", cell: logOnDisk, share: 0.41},
			{title: "lost", cell: h.lostWrites, share: 0.18, optional: true},
		}
	case isOff(rulename.PersistentVote) && longest == 0:
		return "Votes", []column{
			{title: "has voted for", cell: h.votesCast, share: 1.0 / 3},
			{title: "in memory", cell: voteInMemory, share: 1.0 / 3},
			{title: "on disk", cell: voteOnDisk, share: 1.0 / 3},
		}
	case isOff(rulename.OneVotePerTerm) && longest == 0:
		return "Votes", []column{{title: "in its current term, voted for", cell: h.votesCast, share: 1}}
	}
	return "", nil
}

// runHistory recovers votes and entries that the servers have forgotten. Both fields describe the run on screen.
type runHistory struct {
	notes     []cluster.Note
	turnViews []*cluster.View // the view after each finished turn
}

// votesCast returns the votes that s cast in its current term, including forgotten or overwritten ones. It recovers
// those from the notes: a candidate votes for itself, and the note for a win lists the voters.
func (h runHistory) votesCast(s *cluster.ServerView) (chips []chip) {
	var candidates []raft.ID
	for i := range h.notes {
		n := &h.notes[i]
		isCandidate := n.Says == cluster.SaysCandidacy && n.Server == s.ID
		votedForWinner := n.Says == cluster.SaysWin && slices.Contains(n.Named.Servers(), s.ID)
		// In both kinds of notes, n.Server is the server that got the vote.
		if n.Term == s.Raft.Term && (isCandidate || votedForWinner) && !slices.Contains(candidates, n.Server) {
			candidates = append(candidates, n.Server)
		}
	}
	if s.Raft.Vote != raft.None && !slices.Contains(candidates, s.Raft.Vote) {
		candidates = append(candidates, s.Raft.Vote)
	}

	kind := ordinary
	if len(candidates) > 1 {
		kind = repeated
	}
	for _, id := range candidates {
		chips = append(chips, chip{text: words.Name(id), kind: kind})
	}
	return chips
}

// lostWrites returns, in index order, the writes that s had after an earlier turn but no longer has in memory or on
// disk. They get their own column, because showing them inline would misalign later entries with the other rows.
func (h runHistory) lostWrites(s *cluster.ServerView) (chips []chip) {
	var writes []raft.Entry
	for _, view := range h.turnViews {
		earlier := view.Server(s.ID)
		if earlier == nil {
			continue
		}
		for _, e := range earlier.Raft.Log {
			isSame := func(other raft.Entry) bool { return other.Index == e.Index && other.Term == e.Term }
			if isWrite(&e) && !slices.ContainsFunc(s.Raft.Log, isSame) && !slices.ContainsFunc(writes, isSame) {
				writes = append(writes, e)
			}
		}
	}
	slices.SortStableFunc(writes, func(a, b raft.Entry) int { return cmp.Compare(a.Index, b.Index) })
	for i := range writes {
		chips = append(chips, chip{text: entryText(&writes[i]), kind: lost})
	}
	return chips
}

// isWrite reports whether an entry is a client's operation that changes the store.
func isWrite(e *raft.Entry) bool {
	command := facts.CommandOf(e)
	return command.Client != 0 && command.Op.Kind.Writes()
}

// erased is the cell for a crashed server's memory.
var erased = []chip{{text: "erased"}}

func voteInMemory(s *cluster.ServerView) []chip {
	switch {
	case !s.Up:
		return erased
	case s.Raft.Vote == raft.None:
		return []chip{{text: "no vote"}}
	case s.Saved.Vote != s.Raft.Vote || s.Saved.Term != s.Raft.Term:
		return []chip{{text: words.Name(s.Raft.Vote), kind: unsaved}}
	}
	return []chip{{text: words.Name(s.Raft.Vote), kind: ordinary}}
}

func voteOnDisk(s *cluster.ServerView) []chip {
	// A saved vote from another term doesn't count for the term shown.
	if s.Saved.Vote == raft.None || s.Saved.Term != s.Raft.Term {
		return []chip{{text: "no vote"}}
	}
	return []chip{{text: words.Name(s.Saved.Vote), kind: ordinary}}
}

func logInMemory(s *cluster.ServerView) (chips []chip) {
	if !s.Up {
		return erased
	}
	for _, e := range s.Raft.Log {
		kind := ordinary
		if e.Index > s.Durable {
			kind = unsaved
		}
		chips = append(chips, chip{text: entryText(&e), kind: kind})
	}
	return chips
}

func logOnDisk(s *cluster.ServerView) (chips []chip) {
	// Indexes double as lengths here, because stateColumns rules out compacted logs.
	for _, e := range s.Raft.Log[:min(s.Durable, s.Raft.Last())] {
		chips = append(chips, chip{text: entryText(&e), kind: ordinary})
	}
	return chips
}

// entryText returns the value that an entry writes, or another short name for it.
func entryText(e *raft.Entry) string {
	command, err := kv.DecodeCommand(e.Data)
	switch {
	// These entries carry no value from a real client. GivenClient marks a scenario's initial entries.
	case e.Kind != raft.EntryCommand || err != nil || command.Client == cluster.GivenClient:
		return fmt.Sprint("term ", e.Term)
	case command.Op.Kind == kv.Get:
		return "read"
	}
	return script.Visible(command.Op.Value)
}
