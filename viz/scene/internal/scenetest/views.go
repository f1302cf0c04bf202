package scenetest

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// This file holds hand-built cluster states for tests to draw. They needn't be states that Raft can reach. The helpers
// in cluster.go take these arguments:
//
//	Log(server, entries, commit index)
//	Lead(server, term, followers...)
//	Busy(client, operation, sequence number, attempt, server)
//	Send(from, to, percent travelled, message)
//	Lose(from, to, percent travelled, age in ms, reason, message)

// history is the middle of PartitionView's log, in Log's format.
const history = "4:x+=1 4:x+=2 5:y=7 6:no-op 6:x+=3 6:x+=4 7:no-op 7:x+=5 7:x+=6 "

// PartitionView returns a partitioned cluster of five: a minority with the candidate S4 and the crashed S5, and a
// majority with the leader S2.
func PartitionView() *Cluster {
	f := New(5, 5, 12483*Ms)
	full := Log("1:no-op 1:y=3 2:no-op 3:x=0 3:y=4 3:x+=z 4:no-op 4:y=5 " + history + "7:x+=41 7:x+=42")
	f.Log(1, full, 17)
	f.Log(2, full, 17)
	f.Server(2).Durable = 18
	f.Server(2).Writing = 1
	f.Log(3, full[:17], 17)
	stale := append(append([]raft.Entry(nil), full[:14]...), Entry(15, 6, "z=1"))
	f.Log(4, stale, 14)
	f.Log(5, full[:12], 11)
	f.Lead(2, 7, 1, 3)
	f.Server(2).Raft.Peers = []raft.PeerStatus{{ID: 1, Match: 19, Next: 20}, {ID: 3, Match: 17, Next: 20, InFlight: 1}, {ID: 4, Match: 14, Next: 15}, {ID: 5, Match: 11, Next: 12}}
	c := f.Server(4)
	c.Raft.Role = raft.Candidate
	c.Raft.Term = 8
	c.Raft.Votes = []raft.ID{4}
	c.Raft.Vote = 4
	c.Quorum, c.InQuorum = false, false
	d := f.Server(5)
	d.Up = false
	d.Quorum = false
	d.InQuorum = false
	d.Raft.Term = 6
	d.Election = cluster.TimerView{}
	f.Cut(10580*Ms, []int{1, 2, 3}, []int{4, 5})
	f.Busy(1, AppendOp("x", "41"), 9, 1, 2)
	f.Busy(2, AppendOp("x", "42"), 7, 1, 2)
	f.Busy(3, kv.Op{Kind: kv.Get, Key: "x"}, 5, 3, 4)
	f.Client(2).Queued = 2
	f.Client(4).Completed = 4
	f.Client(4).LastOp = AppendOp("x", "6")
	f.Client(4).Last = kv.Result{Seq: 4, Index: 17, Tries: 2}
	f.Client(4).Swallowed = true
	f.Send("s2", "s1", 45, &raft.AppendEntries{Term: 7, PrevIndex: 17, PrevTerm: 7, Commit: 17, Entries: full[17:19]})
	f.Send("s2", "s3", 55, &raft.AppendEntries{Term: 7, PrevIndex: 17, PrevTerm: 7, Commit: 17, Entries: full[17:19]})
	f.Send("s1", "s2", 70, &raft.AppendEntriesReply{Term: 7, Success: true, Index: 17})
	f.Send("s4", "s5", 60, &raft.RequestVote{Term: 8, LastIndex: 15, LastTerm: 6})
	f.Send("c3", "s4", 50, &kv.Request{Command: kv.Command{Client: 3, Seq: 5, Op: kv.Op{Kind: kv.Get, Key: "x"}}, Try: 3})
	f.Send("s2", "c1", 35, &kv.Reply{Client: 1, Seq: 8, Status: kv.OK, Index: 17})
	f.Lose("s2", "s4", 45, 60, "cut", &raft.AppendEntries{Term: 7, PrevIndex: 14})
	f.Lose("s3", "s4", 60, 120, "cut", &raft.RequestVoteReply{Term: 8})
	f.View.Stats = cluster.Stats{Events: 4711, Messages: 3920, Lost: 88, Elections: 7, Puts: 11, Appends: 40, Gets: 21, Retries: 6, DuplicatesSuppressed: 1, Committed: 17}
	f.View.Ledger = CommittedLog(full[:17])
	return f
}

// ElectionView returns a cluster of five with two candidates in the same term and a paused server.
func ElectionView() *Cluster {
	f := New(5, 3, 1204*Ms)
	base := Log("1:no-op 1:x=1 1:x+=2")
	for i := 1; i <= 5; i++ {
		f.Log(i, base, 3)
		f.Server(i).Raft.Term = 2
		f.Server(i).Raft.Vote = 3
	}

	for _, id := range []int{3, 5} {
		s := f.Server(id)
		s.Raft.Role, s.Raft.Vote = raft.Candidate, raft.ID(id)
		s.Raft.Votes = []raft.ID{raft.ID(id)}
	}

	f.Server(3).Raft.Votes = []raft.ID{3, 2}
	p := f.Server(1)
	p.Paused = true
	p.Quorum = false
	p.InQuorum = false
	p.Raft.Role = raft.Leader
	p.Raft.Term = 1
	f.Send("s3", "s4", 40, &raft.RequestVote{Term: 2, LastIndex: 3, LastTerm: 1})
	f.Send("s3", "s1", 60, &raft.RequestVote{Term: 2, LastIndex: 3, LastTerm: 1})
	f.Send("s5", "s4", 70, &raft.RequestVote{Term: 2, LastIndex: 3, LastTerm: 1})
	f.Send("s5", "s2", 20, &raft.RequestVote{Term: 2, LastIndex: 3, LastTerm: 1})
	f.Send("s2", "s3", 60, &raft.RequestVoteReply{Term: 2, Granted: true})
	f.Send("s3", "s5", 50, &raft.RequestVoteReply{Term: 2})
	f.Lose("s5", "s1", 50, 30, "loss", &raft.RequestVote{Term: 2})
	return f
}

// ConcurrentView returns nine servers and nine clients that append concurrently over an unreliable
// network. There is a retry, and a duplicate that was not applied.
func ConcurrentView() *Cluster {
	f := New(9, 9, 33012*Ms)
	spec := "1:no-op "
	for i := range 30 {
		spec += fmt.Sprintf("%d:%c+=%d ", 1+i/8, 'x'+i%3, i)
	}

	full := Log(spec)
	for i := 1; i <= 9; i++ {
		n := len(full) - i%4
		f.Log(i, full[:n], min(26+i%2, n))
		f.Server(i).Raft.Term = 4
	}

	f.Lead(3, 4, 1, 2, 4, 5, 6, 7, 8, 9)
	f.Server(7).Durable -= 2
	for i := 1; i <= 9; i++ {
		f.Busy(i, AppendOp("x", fmt.Sprint(30+i)), uint64(20+i), 1, 3)
		f.Send(fmt.Sprint("c", i), "s3", 8*i, &kv.Request{Command: kv.Command{Client: kv.ClientID(i), Seq: uint64(20 + i), Op: AppendOp("x", fmt.Sprint(30+i))}, Try: 1})
	}

	f.Busy(2, AppendOp("x", "32"), 22, 2, 5)
	f.View.InFlight[1].To, f.View.InFlight[1].Payload = Endpoint("s5"), &kv.Request{Command: kv.Command{Client: 2, Seq: 22, Op: AppendOp("x", "32")}, Try: 2}
	f.Send("s5", "c4", 40, &kv.Reply{Client: 4, Seq: 24, Status: kv.NotLeader, Leader: 3})
	f.Send("s3", "c6", 60, &kv.Reply{Client: 6, Seq: 26, Status: kv.OK, Duplicate: true})

	for i := 1; i <= 9; i++ {
		if i != 3 {
			m := f.Send("s3", fmt.Sprint("s", i), (i*29)%90+5, &raft.AppendEntries{Term: 4, PrevIndex: 28, PrevTerm: 4, Commit: 26, Entries: full[28:30]})
			m.Copy = i == 8
			f.Send(fmt.Sprint("s", i), "s3", (i*41)%90+5, &raft.AppendEntriesReply{Term: 4, Success: i != 6, Index: 28, ConflictIndex: 25})
		}
	}

	one := Endpoint("s1")
	f.View.Network.Cuts = append(f.View.Network.Cuts, cluster.CutView{From: one, To: Endpoint("s7"), Since: 30000 * Ms})
	return f
}

// ViolationView returns a run with two leaders in one term and a rule that is off.
func ViolationView() *Cluster {
	f := PartitionView()
	f.View.Without = []string{"one-vote-per-term", "election-restriction"}
	f.Lead(4, 7)
	f.View.Servers[3].Raft.Term = 7
	f.View.Verdict = check.Verdict{ExactlyOnce: true, Linearizable: check.Unknown, Violations: []check.Violation{{
		Property: check.ElectionSafety, At: f.View.Now, Event: 900, Server: 4,
		Text: "S4 became leader of term 7, which S2 leads since 9.912 s: S3 voted for both.",
	}}}
	return f
}

// BusyView returns a view for benchmarks: nine servers, full logs and 300 messages in flight.
func BusyView() *Cluster {
	f := ConcurrentView()
	for i := 0; len(f.View.InFlight) < 300; i++ {
		a, b := i%9+1, (i*5+3)%9+1
		if a == b {
			b = b%9 + 1
		}
		from, to := fmt.Sprint("s", a), fmt.Sprint("s", b)
		switch i % 4 {
		case 0:
			f.Send(from, to, i*17%100, &raft.AppendEntries{Term: 4, PrevIndex: 28})
		case 1:
			f.Send(from, to, i*13%100, &raft.AppendEntriesReply{Term: 4, Success: i%3 > 0, Index: 28})
		case 2:
			f.Send(from, to, i*19%100, &raft.AppendEntries{Term: 4, PrevIndex: 28, Entries: f.View.Servers[0].Raft.Log[20:22]})
		default:
			f.Send(from, to, i*7%100, &raft.RequestVote{Term: 5, LastIndex: 30, LastTerm: 4})
		}
	}
	return f
}

// EmptyView returns a run that has just started.
func EmptyView(servers, clients int) *Cluster {
	f := New(servers, clients, 40*Ms)
	for i := range f.View.Servers {
		f.View.Servers[i].Raft.Term = 0
	}
	f.View.Verdict.Progress = check.Unknown
	return f
}

// JointView returns a cluster of nine in joint consensus: S1 and S2 are leaving, S7 and S8 are new voters, S9 is a
// learner, and S3 is not a member.
func JointView() *Cluster {
	f := New(9, 2, 2000*Ms)
	c := raft.Config{Voters: []raft.ID{4, 5, 6, 7, 8}, Outgoing: []raft.ID{1, 2, 4, 5, 6}, Learners: []raft.ID{9}}
	entries := append(Log("1:no-op 1:x=1"),
		raft.Entry{Index: 3, Term: 1, Kind: raft.EntryConfig, Data: (&raft.Config{Voters: c.Outgoing, Learners: c.Learners}).AppendTo(nil)},
		raft.Entry{Index: 4, Term: 1, Kind: raft.EntryConfig, Data: c.AppendTo(nil)})
	for i := 1; i <= 9; i++ {
		f.Log(i, entries, 3)
		f.Server(i).Raft.Config, f.Server(i).Raft.ConfigIndex = c, 4
	}
	f.Lead(1, 1, 2, 3, 4, 5, 6, 7, 8, 9)
	f.View.Config, f.View.Settled = c, false
	for id, s := range map[int]cluster.Standing{1: cluster.Leaving, 2: cluster.Leaving, 3: cluster.Outside, 9: cluster.Learner} {
		f.Server(id).Standing = s
	}
	f.Send("s1", "s7", 40, &raft.AppendEntries{Term: 1, PrevIndex: 3, PrevTerm: 1, Commit: 3, Entries: entries[3:]})
	return f
}

// FoldedView returns a run after a partition has healed. Three servers have compacted eight entries. S4 lacks these
// entries and is receiving a snapshot, of which two fifths have arrived.
func FoldedView() *Cluster {
	f := PartitionView()
	snap := raft.SnapshotStatus{Index: 8, Term: 4, Size: 320}
	for id := 1; id <= 3; id++ {
		r := &f.Server(id).Raft
		r.Snapshot = snap
		r.First = 9
		r.Log = r.Log[8:]
		f.Server(id).KV.LogBytes, f.Server(id).KV.LogLimit = 510, 1000
	}

	f.View.Network.Cuts = nil
	f.View.Lost = nil
	f.View.InFlight = nil
	late := f.Server(4)
	late.InQuorum = true
	late.Raft.Role = raft.Follower
	late.Raft.Term = 7
	late.Raft.Leader = 2
	late.Raft.Votes = nil
	late.Raft.Log = late.Raft.Log[:5]
	late.Raft.Commit = 5
	late.Raft.Applied = 5
	late.Durable = 5
	late.Raft.Incoming, late.Raft.Have = snap, 128
	p := &f.Server(2).Raft.Peers[2]
	*p = raft.PeerStatus{ID: 4, Match: 5, Next: 6, State: raft.PeerSnapshot, Snapshot: snap, Sent: 128, Active: true}
	chunk := &raft.InstallSnapshot{Term: 7, LastIndex: 8, LastTerm: 4, Size: 320, Offset: 128, Data: make([]byte, 64)}
	f.Send("s2", "s4", 45, chunk)
	f.Send("s3", "s2", 45, &raft.InstallSnapshotReply{Term: 7, LastIndex: 8, Offset: 64, Have: 128})
	return f
}

// Split returns a cluster of n servers that was partitioned into sides 100 ms ago.
func Split(n int, sides ...[]int) *Cluster {
	f := New(n, 3, 1000*Ms)
	for i, side := range sides {
		for _, other := range sides[:i] {
			f.Cut(900*Ms, side, other)
		}
		for _, id := range side {
			f.Server(id).Quorum, f.Server(id).InQuorum = 2*len(side) > n, 2*len(side) > n
		}
	}
	return f
}

// Divided returns a cluster partitioned into sides of the given sizes. Client i is on side i%len(sizes), except that
// the last few clients reach every side; shared says how many.
func Divided(clients, shared int, sizes ...int) *Cluster {
	var sides [][]int
	n := 0
	for _, size := range sizes {
		sides = append(sides, nil)
		for range size {
			n++
			sides[len(sides)-1] = append(sides[len(sides)-1], n)
		}
	}

	f := Split(n, sides...)
	f.View.Clients = New(0, clients, 0).View.Clients
	for c := 1; c <= clients; c++ {
		f.Busy(c, AppendOp("x", script.Token(c)), 1, 12, 1)
		f.Client(c).TimedOut = c%2 == 0
		for id := 1; id <= n && c <= clients-shared; id++ {
			if a, b := Endpoint(fmt.Sprint("c", c)), Endpoint(fmt.Sprint("s", id)); !slices.Contains(sides[c%len(sides)], id) {
				f.View.Network.Cuts = append(f.View.Network.Cuts, cluster.CutView{From: a, To: b}, cluster.CutView{From: b, To: a})
			}
		}
	}
	return f
}

// Notes returns sample events for the event log and the timeline, which lead up to PartitionView.
func Notes() []cluster.Note {
	return []cluster.Note{
		{ID: 10, At: 210 * Ms, Kind: cluster.NoteElection, Term: 1, Text: "S1 has not heard from a leader for 210 ms and asks for votes in term 1", Server: 1},
		{ID: 20, At: 230 * Ms, Kind: cluster.NoteLeader, Term: 1, Server: 1, Text: "S1 wins term 1 with S2 and S3"},
		{ID: 30, At: 400 * Ms, Kind: cluster.NoteLeader, Term: 2, Server: 3, Text: "S3 wins term 2 with S1 and S5"},
		{ID: 40, At: 3100 * Ms, Kind: cluster.NoteElection, Term: 4, Server: 4, Text: "S4 asks for votes in term 4"},
		{ID: 41, At: 3150 * Ms, Kind: cluster.NoteLeader, Term: 4, Server: 4, Text: "S4 wins term 4 with S1 and S2"},
		{ID: 42, At: 4150 * Ms, Kind: cluster.NoteLeader, Term: 5, Server: 1, Text: "S1 wins term 5 with S2 and S3"},
		{ID: 43, At: 7880 * Ms, Kind: cluster.NoteLeader, Term: 6, Server: 5, Text: "S5 wins term 6 with S1 and S4"},
		{ID: 44, At: 10201 * Ms, Kind: cluster.NoteLeader, Term: 7, Server: 2, Text: "S2 wins term 7 with S1, S3 and S4"},
		{ID: 45, At: 10580 * Ms, Kind: cluster.NoteAction, Text: "You cut S1 S2 S3 from S4 S5"},
		{ID: 46, At: 11020 * Ms, Kind: cluster.NoteCommit, Term: 7, Text: "S2 commits 16–17", Server: 2},
		{ID: 47, At: 11400 * Ms, Kind: cluster.NoteDuplicate, Text: "C4 had asked twice: the session table swallowed the second x+=6"},
		{ID: 48, At: 12031 * Ms, Kind: cluster.NoteClient, Text: "C3 asks S4, which is no leader; C3 will retry elsewhere"},
		{ID: 49, At: 12398 * Ms, Kind: cluster.NoteClient, Text: "C1 and C2 append to x through S2"},
		{ID: 50, At: 12402 * Ms, Kind: cluster.NoteOther, Text: "S2 sends entries 18–19 to S1 and S3"},
		{ID: 51, At: 12471 * Ms, Kind: cluster.NoteElection, Term: 8, Server: 4, Text: "S4 has not heard from a leader for 180 ms and asks for votes in term 8"},
	}
}

// EventLogLines returns an event log line for each note.
func EventLogLines(notes []cluster.Note) []scene.EventLogLine {
	lines := make([]scene.EventLogLine, len(notes))
	for i := range notes {
		lines[i].Note = notes[i]
	}
	return lines
}
