package lecture

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// describeAction describes the direct effect of the move's last action. It returns "" for timeouts, promotions and
// client operations, which other sentences cover.
func describeAction(notes turnNotes, v *turnViews) string {
	n := notes.lastAction()
	if n == nil {
		return ""
	}

	servers := n.Named.Servers()
	single := len(servers) == 1 && v.start.Server(servers[0]) != nil
	switch verb := n.Action; {
	case verb == script.Isolate{}.Verb() && single:
		return v.describeIsolation(servers[0])
	case verb == script.Crash{}.Verb() && single:
		return crashText(v.start.Server(servers[0]), v.end.Server(servers[0]))
	case verb == script.Restart{}.Verb() && single:
		return "Its disk has " + diskContents(&v.start.Server(servers[0]).Raft)
	case verb == script.Heal{}.Verb():
		return "All links work again"
	case verb == script.Partition{}.Verb():
		return "No message can cross the partition"
	case verb == script.Cut{}.Verb():
		return v.describeCutLinks(n)
	case verb == script.Timeout{}.Verb(), verb == script.Promote{}.Verb(), n.Named.Clients() != nil && !n.Fault:
		return ""
	}
	return n.Text
}

// crashText says what state a crash lost. The view of a crashed server shows what's on its disk.
func crashText(before, after *cluster.ServerView) string {
	const erases = "The crash erases its memory"
	if after == nil || after.Up {
		return erases
	}
	memory, disk := &before.Raft, &after.Raft
	switch {
	case disk.Last() < memory.Last():
		return fmt.Sprintf("%s, including %s: its disk has no copy", erases, entriesText(memory, disk.Last()+1))
	case memory.Vote != raft.None && disk.Vote == raft.None:
		return fmt.Sprintf("%s, including its vote for %s: its disk has no copy", erases, votedForName(memory))
	}
	return erases + ", but not its disk"
}

func votedForName(s *raft.Status) string {
	if s.Vote == s.ID {
		return "itself"
	}
	return words.Name(s.Vote)
}

// diskContents summarizes a crashed server's disk: "term 2, a vote for S1 and 3 entries".
func diskContents(disk *raft.Status) string {
	parts := []string{fmt.Sprintf("term %d", disk.Term), "no vote"}
	if disk.Vote != raft.None {
		parts[1] = "a vote for " + votedForName(disk)
	}
	if disk.Snapshot.Index > 0 {
		parts = append(parts, fmt.Sprintf("a snapshot up to entry %d", disk.Snapshot.Index))
	}
	switch {
	case len(disk.Log) > 0:
		parts = append(parts, words.Span(disk.FirstIndex(), disk.Last()))
	case disk.Snapshot.Index == 0:
		parts = append(parts, "no entries")
	}
	return words.List(parts)
}

// describeNoEffect explains why nothing happened in a turn.
func describeNoEffect(move *Move, end *cluster.View) string {
	leader := end.Leader()
	server := end.Server(move.Place.Server)
	timesOut := move.Actions[len(move.Actions)-1].Verb() == script.Timeout{}.Verb()
	switch {
	case timesOut && server != nil && server.Standing == cluster.Learner:
		return words.Name(server.ID) + " is a learner, and doesn't start an election"
	case timesOut && server != nil:
		return words.Name(server.ID) + " doesn't start an election"
	case leader == nil:
		return "There is no leader to commit new entries"
	case !leader.Quorum:
		return words.Name(leader.ID) + " leads, but can't reach a majority, so it commits nothing new"
	}
	return words.Name(leader.ID) + " is still the leader, and commits nothing new"
}
