package recording

import (
	"encoding/binary"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// life has the steps of a server from a start to its crash. The first step is the start.
type life []*step

// step is the reaction of a server to one event. No two steps of a recording have the same time,
// except for the first starts.
type step struct {
	at        netsim.Time
	delivered bool // a message causes it, and not a timer
	edited    bool // it does not share its state with the step before
	state     *state
	sends     []*flight
	*extras   // nil in most steps
}

type extras struct {
	saves   []raft.Save
	applies []raft.Apply
	cluster.Remarks
}

func (s *step) more() *extras {
	if s.extras == nil {
		s.extras = new(extras)
	}
	return s.extras
}

// state is the part of a raft.Status that a recording has.
type state struct {
	role            raft.Role
	vote, leader    raft.ID
	votes           uint32 // a set, by ID
	term            raft.Term
	commit, applied raft.Index
	snapshot        *raft.Snapshot // never nil
	log             []raft.Entry
	next, match     []int
}

func (s *state) last() raft.Index { return s.snapshot.Index + raft.Index(len(s.log)) }

type flight struct {
	from, to     raft.ID
	message      raft.Message  // nil if the stage cannot show it
	sent, arrive netsim.Time   // arrive is 0 for a lost message
	planned      time.Duration // its latency, if it was not dropped at once
}

// player repeats a life.
type player struct {
	id      raft.ID
	servers int
	life    life
	current int
	saves   raft.SaveSeq
}

func (p *player) Step(ev raft.Event, out *raft.Effects) {
	if _, starts := ev.(*raft.Start); !starts {
		p.current++
	}
	s := p.life[p.current]
	if s.extras != nil {
		for _, save := range s.saves {
			p.saves++
			save.Seq, save.Quiet = p.saves, true
			out.Saves = append(out.Saves, save)
		}
		out.Applies = append(out.Applies, s.applies...)
	}
	for _, f := range s.sends {
		out.Send(f.to, 0, f.message)
	}
	if next := p.current + 1; next < len(p.life) && !p.life[next].delivered {
		d := p.life[next].at.Sub(s.at)
		out.Timers = append(out.Timers, raft.Timer{Key: cluster.TimerPlayback, Min: d, Max: d})
	}
}

func (p *player) Flight(m raft.Message) (latency, lostAfter time.Duration) {
	sends := p.life[p.current].sends
	if f := sends[slices.IndexFunc(sends, func(f *flight) bool { return f.message == m })]; f.arrive > 0 {
		return f.arrive.Sub(f.sent), 0
	} else if f.planned > 0 {
		return f.planned, f.planned
	}
	return time.Millisecond, time.Millisecond / 2
}

func (p *player) Remarks() cluster.Remarks {
	if s := p.life[p.current]; s.extras != nil {
		return s.Remarks
	}
	return cluster.Remarks{}
}

func (p *player) Clone() raft.Machine { return new(*p) }

func (p *player) AppendState(b []byte) []byte {
	if p.life == nil {
		return b
	}
	return binary.AppendVarint(b, int64(p.life[p.current].at))
}

func (p *player) Inspect(st *raft.Status) {
	if st.Reset(); p.life == nil {
		return
	}
	s := p.life[p.current].state
	st.ID, st.Role, st.Term, st.Vote, st.Leader = p.id, s.role, s.term, s.vote, s.leader
	st.Commit, st.Applied, st.Log, st.First = s.commit, s.applied, s.log, s.snapshot.Index+1
	st.Snapshot = raft.SnapshotStatus{Index: s.snapshot.Index, Term: s.snapshot.Term}
	st.Quorum, st.LastSave, st.DurableSave = raft.Quorum(p.servers), p.saves, p.saves
	for i := range p.servers {
		id := raft.ID(i + 1)
		if s.role == raft.Candidate && (id == p.id || s.votes>>id&1 == 1) {
			st.Votes = append(st.Votes, id)
		}
		if s.role == raft.Leader && id != p.id && i < min(len(s.next), len(s.match)) {
			st.Peers = append(st.Peers, raft.PeerStatus{ID: id, Next: index(s.next[i]), Match: index(s.match[i]), Active: true, State: raft.PeerReplicate})
		}
	}
}

// noService stands for the service, which a recording does not contain.
type noService struct{}

func (noService) Step(kv.ServerEvent, *kv.ServerEffects) {}
func (noService) Clone() kv.Server                       { return noService{} }
func (noService) AppendState(b []byte) []byte            { return b }
func (noService) Inspect(st *kv.ServerStatus)            { st.Reset() }
