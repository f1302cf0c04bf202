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

// player replays a server's steps from one start until the next crash.
type player struct {
	track     *track // nil in the placeholder used before the server starts, which is never stepped
	id        raft.ID
	servers   int           // cluster size
	current   row           // the latest step taken, in track.steps
	saved     raft.SaveSeq  // sequence number of the latest save
	sent      []sentMessage // messages sent in the current step
	lastFound int           // index in sent of Flight's last match
}

type sentMessage struct {
	message raft.Message
	*flight
}

// Step replays the next step's effects. It can ignore the event's contents, because the world delivers exactly the
// recorded messages and timers, in order.
func (p *player) Step(ev raft.Event, out *raft.Effects) {
	if _, starts := ev.(*raft.Start); !starts {
		p.current = p.track.steps.at(p.current).next
	}

	first, end := p.track.effectsOf(p.current)
	for i := first.saves; i < end.saves; i++ {
		p.saved++
		save := *p.track.saves.at(i)
		save.Seq = p.saved
		save.Quiet = true
		out.Saves = append(out.Saves, save)
	}
	for i := first.applies; i < end.applies; i++ {
		out.Applies = append(out.Applies, *p.track.applies.at(i))
	}

	p.sent = p.sent[:0]
	p.lastFound = 0
	for i := first.flights; i < end.flights; i++ {
		if f := p.track.flights.at(i); !f.is(tape.Other) { // the visualizer cannot show other RPCs
			m := p.message(f)
			p.sent = append(p.sent, sentMessage{m, f})
			out.Send(raft.ID(f.to), 0, m)
		}
	}

	p.scheduleNext(out)
}

// scheduleNext sets a timer for the server's next step, unless a message triggers that step.
func (p *player) scheduleNext(out *raft.Effects) {
	s := p.track.steps.at(p.current)
	if s.next == noStep {
		return
	}
	if next := p.track.steps.at(s.next); !next.delivered {
		d := next.at.Sub(s.at)
		out.Timers = append(out.Timers, raft.Timer{Key: next.timer, Min: d, Max: d})
	}
}

// message builds the Raft message for f. cluster.Recorded marks fields that lab replies don't have.
func (p *player) message(f *flight) raft.Message {
	switch i := raft.Index(f.index); {
	case f.rpc == exactRPC:
		return p.track.messageOf(f)
	case f.is(tape.AppendEntries) && f.reply:
		return &raft.AppendEntriesReply{Term: f.term, Success: f.ok, Index: i, Round: cluster.Recorded}
	case f.is(tape.AppendEntries):
		return &raft.AppendEntries{Term: f.term, PrevIndex: i, PrevTerm: f.indexTerm, Commit: raft.Index(f.commit), Entries: p.track.entriesOf(f)}
	case f.is(tape.RequestVote) && f.reply:
		return &raft.RequestVoteReply{Term: f.term, Granted: f.ok}
	case f.is(tape.RequestVote):
		return &raft.RequestVote{Term: f.term, LastIndex: i, LastTerm: f.indexTerm}
	case f.is(tape.InstallSnapshot) && f.reply:
		return &raft.InstallSnapshotReply{Term: f.term, LastIndex: i, Offset: cluster.Recorded}
	default: // an InstallSnapshot request, since Step skips tape.Other
		return &raft.InstallSnapshot{Term: f.term, LastIndex: i, LastTerm: f.indexTerm}
	}
}

// lostLatency is the default latency for a lost message, which vanishes halfway.
const lostLatency = time.Millisecond

// Flight returns the recorded latency of a message sent in the current step. lostAfter is 0 if it arrives.
func (p *player) Flight(m raft.Message) (latency, lostAfter time.Duration) {
	p.lastFound = p.findSent(m, p.lastFound)
	switch f := p.sent[p.lastFound]; {
	case f.arrives:
		return f.latency, 0
	case f.latency > 0: // travels for the planned time, but is never delivered
		return f.latency, f.latency
	default: // the network dropped it immediately
		return lostLatency, lostLatency / 2
	}
}

// findSent returns m's index in p.sent, searching from the given index and wrapping around. The world asks about
// messages in the order they were sent, so this is fast even in a flood.
func (p *player) findSent(m raft.Message, from int) int {
	for distance := range p.sent {
		if i := (from + distance) % len(p.sent); p.sent[i].message == m {
			return i
		}
	}
	return from
}

// Remarks returns the effects of the current step that raft.Effects cannot express.
func (p *player) Remarks() (all cluster.Remarks) {
	first, end := p.track.effectsOf(p.current)
	for i := first.remarks; i < end.remarks; i++ {
		switch r := p.track.remarks.at(i); {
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
		if p.sent[i].duplicate {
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
	return binary.AppendVarint(b, int64(p.track.steps.at(p.current).at))
}

func (p *player) Inspect(st *raft.Status) {
	st.Reset()
	if p.track == nil {
		return
	}
	s := p.track.states.at(p.track.steps.at(p.current).stateRow)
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
	isReal := s.detail != nil
	if d := s.detail; isReal {
		st.Config, st.ConfigIndex = d.config, d.configIndex
		st.Quorum = raft.Quorum(len(d.config.Voters))
		st.PreVotes = append(st.PreVotes, d.preVotes...)
	}
	for i := range p.servers {
		id := serverID(i)
		if s.role == raft.Candidate && (id == p.id || s.votes.Has(id)) {
			st.Votes = append(st.Votes, id)
		}
		listed := i < min(len(s.next), len(s.match))     // a lab's lists may be unreadable
		isMember := listed && (!isReal || s.next[i] > 0) // a real leader reports 0 for non-members
		if s.role == raft.Leader && id != p.id && isMember {
			st.Peers = append(st.Peers, raft.PeerStatus{ID: id, Next: toIndex(s.next[i]), Match: toIndex(s.match[i]), Active: true, State: raft.PeerReplicate})
		}
	}
}
