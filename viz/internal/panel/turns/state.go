package turns

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// The picture of the logs shows neither votes nor the data that a crash erases. So a puzzle about these has
// a table in place of the logs, with a row for each server. A cell of the table has small boxes, called
// chips, each with one vote or one log entry.
//
// In a ServerView, Raft is the state in memory, Saved has the term and the vote on the disk, and Durable is the last
// index on the disk.

// mostChips is the length of the longest log that the table can show.
const mostChips = 3

// stateColumns returns the title and the columns of the table. columns is nil if the task needs the usual
// logs: it is not about votes or disks, or its logs are compacted or too long for the table.
func stateColumns(task *lecture.Task, v *cluster.View, p past) (title string, columns []column) {
	var longest raft.Index
	for i := range v.Servers {
		s := &v.Servers[i]
		longest = max(longest, s.Raft.Last())
		if s.Raft.Snapshot.Index > 0 {
			return "", nil
		}
	}

	// Task.Rules has the rules that the puzzle switches off. A table of votes shows no entries, so it gives way to the
	// logs as soon as one exists.
	isOff := func(name string) bool { return task.IsPuzzle() && slices.Contains(task.Rules, name) }
	switch {
	case isOff(rule.PersistentLog) && longest <= mostChips:
		return "Logs", []column{
			{title: "in memory", cell: logInMemory, share: 0.41},
			{title: "on disk", cell: logOnDisk, share: 0.41},
			{title: "lost", cell: p.lostWrites, share: 0.18, optional: true},
		}
	case isOff(rule.PersistentVote) && longest == 0:
		return "Votes", []column{
			{title: "has voted for", cell: p.votesGiven, share: 1.0 / 3},
			{title: "in memory", cell: voteInMemory, share: 1.0 / 3},
			{title: "on disk", cell: voteOnDisk, share: 1.0 / 3},
		}
	case isOff(rule.OneVotePerTerm) && longest == 0:
		return "Votes", []column{{title: "in its term, it has voted for", cell: p.votesGiven, share: 1}}
	}
	return "", nil
}

// past reveals the votes and entries that the servers have forgotten. Both fields describe the run that is shown.
type past struct {
	notes     []cluster.Note
	turnViews []*cluster.View // the view after each finished turn
}

// votesGiven returns all votes that a server has given in its current term, including those that it has
// forgotten or overwritten. The notes reveal these: a candidate votes for itself, and the note of a win
// names the voters.
func (p past) votesGiven(s *cluster.ServerView) (chips []chip) {
	var candidates []raft.ID
	for i := range p.notes {
		n := &p.notes[i]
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

// lostWrites returns the writes that a server had after an earlier turn, and now has neither in memory nor
// on its disk, in the order of their indices. They have their own column, because between the other entries
// they would push later ones out of line with the other rows.
func (p past) lostWrites(s *cluster.ServerView) (chips []chip) {
	var writes []raft.Entry
	for _, view := range p.turnViews {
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

// erased is the cell for the memory of a crashed server.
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
	// A saved vote of another term is no vote in the term that the row shows.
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
	// An index is also a length here, because stateColumns allows no table for a compacted log.
	for _, e := range s.Raft.Log[:min(s.Durable, s.Raft.Last())] {
		chips = append(chips, chip{text: entryText(&e), kind: ordinary})
	}
	return chips
}

// entryText returns the value that an entry writes, or another short name for it.
func entryText(e *raft.Entry) string {
	command, err := kv.DecodeCommand(e.Data)
	switch {
	// These entries have no value of a real client. GivenClient marks the logs with which a scenario starts.
	case e.Kind != raft.EntryCommand || err != nil || command.Client == cluster.GivenClient:
		return fmt.Sprint("term ", e.Term)
	case command.Op.Kind == kv.Get:
		return "read"
	}
	return script.Visible(command.Op.Value)
}
