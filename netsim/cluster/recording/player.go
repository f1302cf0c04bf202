package recording

import (
	"encoding/binary"
	"slices"
	"strconv"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// player repeats the steps of a server from a start to its crash.
type player struct {
	*track    // nil before the start
	id        raft.ID
	servers   int
	current   row           // of its last step
	saved     raft.SaveSeq  // number of its last save
	sent      []sentMessage // in the current step
	lastFound int           // position in sent of the last message that Flight found
}

type sentMessage struct {
	message raft.Message
	*flight
}

// Step repeats the effects of the next step. It need not look at the event, because the world gives the
// player exactly the recorded messages and timers, in their order.
func (p *player) Step(ev raft.Event, out *raft.Effects) {
	if _, starts := ev.(*raft.Start); !starts {
		p.current = p.steps.at(p.current).next
	}

	s, end := p.steps.at(p.current), p.steps.at(p.current+1)
	for i := s.saves; i < end.saves; i++ {
		p.saved++
		save := *p.saves.at(i)
		save.Seq = p.saved
		save.Quiet = true
		out.Saves = append(out.Saves, save)
	}
	for i := s.applies; i < end.applies; i++ {
		out.Applies = append(out.Applies, *p.applies.at(i))
	}

	p.sent = p.sent[:0]
	p.lastFound = 0
	for i := s.flights; i < end.flights; i++ {
		if f := p.flights.at(i); !f.is(tape.Other) {
			m := p.message(f)
			p.sent = append(p.sent, sentMessage{m, f})
			out.Send(raft.ID(f.to), 0, m)
		}
	}

	// If no message causes the next step, a timer must.
	if next := p.steps.at(s.next); s.next != 0 && !next.delivered {
		d := next.at.Sub(s.at)
		out.Timers = append(out.Timers, raft.Timer{Key: next.timer, Min: d, Max: d})
	}
}

// message makes the Raft message of a flight.
func (p *player) message(f *flight) raft.Message {
	switch i := raft.Index(f.index); {
	case f.rpc == exactRPC:
		return *p.messages.at(f.batch)
	case f.is(tape.AppendEntries) && f.reply:
		return &raft.AppendEntriesReply{Term: f.term, Success: f.ok, Index: i, Round: cluster.Recorded}
	case f.is(tape.AppendEntries):
		return &raft.AppendEntries{Term: f.term, PrevIndex: i, PrevTerm: f.indexTerm, Commit: raft.Index(f.commit), Entries: *p.batches.at(f.batch)}
	case f.is(tape.RequestVote) && f.reply:
		return &raft.RequestVoteReply{Term: f.term, Granted: f.ok}
	case f.is(tape.RequestVote):
		return &raft.RequestVote{Term: f.term, LastIndex: i, LastTerm: f.indexTerm}
	case f.reply:
		return &raft.InstallSnapshotReply{Term: f.term, LastIndex: i, Offset: cluster.Recorded}
	default:
		return &raft.InstallSnapshot{Term: f.term, LastIndex: i, LastTerm: f.indexTerm}
	}
}

// Flight returns the recorded latency of a message of the current step. lostAfter is 0 if it arrives.
func (p *player) Flight(m raft.Message) (latency, lostAfter time.Duration) {
	// The world asks in the order of sending, so the search is short even in a flood of messages.
	for n := len(p.sent); n > 0 && p.sent[p.lastFound].message != m; n-- {
		p.lastFound = (p.lastFound + 1) % len(p.sent)
	}
	switch f := p.sent[p.lastFound]; {
	case f.arrives:
		return f.latency, 0
	case f.latency > 0:
		return f.latency, f.latency
	}
	return time.Millisecond, time.Millisecond / 2
}

// Remarks returns the remarks of the current step.
func (p *player) Remarks() (all cluster.Remarks) {
	s, end := p.steps.at(p.current), p.steps.at(p.current+1)
	for i := s.remarks; i < end.remarks; i++ {
		switch r := p.remarks.at(i); {
		case r.kind == tape.Found:
			all.Failure = r.failure
		case r.kind == tape.Reply:
			all.Replies = append(all.Replies, r.reply)
		case r.kind == tape.Synced:
			all.Synced = r.synced
		case r.kind == tape.Gap:
			all.Notes = append(all.Notes, script.Visible(r.text))
		case r.kind == tape.Evidence:
			all.Evidence = append(all.Evidence, script.Visible(r.text))
		case r.server == raft.None:
			all.Notes = append(all.Notes, "The test prints: "+script.Visible(r.text))
		default:
			all.Notes = append(all.Notes, "S"+strconv.Itoa(int(r.server))+" prints: "+script.Visible(r.text))
		}
	}
	for i := range p.sent {
		if p.sent[i].copy {
			all.Copies = append(all.Copies, i)
		}
	}
	return all
}

func (p *player) Clone() raft.Machine {
	c := *p
	c.sent = slices.Clone(p.sent)
	return &c
}

func (p *player) AppendState(b []byte) []byte {
	if p.track == nil {
		return b
	}
	return binary.AppendVarint(b, int64(p.steps.at(p.current).at))
}

func (p *player) Inspect(st *raft.Status) {
	st.Reset()
	if p.track == nil {
		return
	}
	s := p.states.at(p.steps.at(p.current).state)
	st.ID = p.id
	st.Role = s.role
	st.Term = s.term
	st.Vote = s.vote
	st.Leader = s.leader

	st.Commit = s.commit
	st.Applied = s.applied
	st.Log = s.log
	st.First = s.snapshot.Index + 1
	st.Snapshot = raft.SnapshotStatus{Index: s.snapshot.Index, Term: s.snapshot.Term}
	st.LastSave, st.DurableSave = p.saved, p.saved

	st.Quorum = raft.Quorum(p.servers)
	if d := s.detail; d != nil {
		st.Config, st.ConfigIndex = d.config, d.configIndex
		st.Quorum = raft.Quorum(len(d.config.Voters))
		st.PreVotes = append(st.PreVotes, d.preVotes...)
	}
	for i := range p.servers {
		id := raft.ID(i + 1)
		if s.role == raft.Candidate && (id == p.id || s.votes>>id&1 == 1) {
			st.Votes = append(st.Votes, id)
		}
		hasIndexes := i < min(len(s.next), len(s.match)) && (s.detail == nil || s.next[i] > 0)
		if s.role == raft.Leader && id != p.id && hasIndexes {
			st.Peers = append(st.Peers, raft.PeerStatus{ID: id, Next: toIndex(s.next[i]), Match: toIndex(s.match[i]), Active: true, State: raft.PeerReplicate})
		}
	}
}
