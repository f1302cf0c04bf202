package cluster

import (
	"bytes"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// Playback describes a recording that a world plays back: see package recording.
type Playback struct {
	// Start returns the machine of a server that starts at a time.
	Start func(raft.ID, netsim.Time) Player
	// Unread has the names of the fields that the recording lacks, as in Figure 2.
	Unread []string
}

// Lacks reports whether p is a recording without a field. p may be nil.
func (p *Playback) Lacks(field string) bool { return p != nil && slices.Contains(p.Unread, field) }

// Player is a machine that repeats recorded steps. Its clones are Players too.
type Player interface {
	raft.Machine
	// Flight returns the fate of a message of the last step. lostAfter is 0 if it arrives.
	Flight(raft.Message) (latency, lostAfter time.Duration)
	// Remarks returns the remarks of the last step.
	Remarks() Remarks
}

// Remarks has the parts of a recorded step that are not effects.
type Remarks struct {
	Notes    []string // for the feed
	Evidence []string // for the failure of this step or a later one
	Failure  *check.Violation
	Copies   []int // positions of the Sends that are duplicates of the network, ascending
}

// Evidence returns the evidence for the failure of a recording so far. The slice is read-only.
func (w *World) Evidence() []Note { return w.evidence }

// TimerPlayback is the timer of a Player's next step, which stands for all timers and calls of
// the recorded program.
const TimerPlayback = raft.TimerLeaseB + 1

// Recorded marks a recorded reply, which has no details such as the reason for a refusal. It is
// the Round of an AppendEntriesReply, and the Offset of an InstallSnapshotReply.
const Recorded = 1<<64 - 1

// labelMark begins the data of an entry that is only a text. No kv.Command begins with it.
const labelMark = "\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"

// LabelData returns the data of an entry whose command is known only as a text.
func LabelData(text string) []byte { return []byte(labelMark + text) }

// Label is the inverse of LabelData.
func Label(data []byte) (text string, ok bool) {
	if rest, ok := bytes.CutPrefix(data, []byte(labelMark)); ok {
		return string(rest), true
	}
	return "", false
}

// stepPlayer is the step of a node in a recording.
func (w *World) stepPlayer(s *server, ev raft.Event, out *raft.Effects) {
	switch ev.(type) {
	case *raft.Saved: // the end of a pause reports even quiet saves
		return
	case *raft.Start:
		s.raft = w.code.Playback.Start(s.id, w.sim.Now())
	}
	p := s.raft.(Player)
	p.Step(ev, out)
	r := p.Remarks()
	for i, snd := range out.Sends {
		send := (*netsim.Sim).SendRecorded
		if len(r.Copies) > 0 && r.Copies[0] == i {
			send, r.Copies = (*netsim.Sim).SendRecordedCopy, r.Copies[1:]
		}
		latency, lostAfter := p.Flight(snd.Msg)
		send(w.sim, s.node, serverNode(snd.To), snd.Msg, uint64(snd.Msg.MessageTerm()), w.event, latency, lostAfter)
	}
	out.Sends = out.Sends[:0]
	for _, text := range r.Evidence {
		w.evidence = append(slices.Clip(w.evidence), Note{ID: w.event, At: w.sim.Now(), Server: s.id, Text: text})
	}
	if n := w.obs.narrator; n != nil {
		for _, text := range slices.Concat(r.Notes, r.Evidence) {
			n.add(NoteOther, s.id, 0, "%s", text)
		}
	}
	if r.Failure != nil {
		w.judge.Adopt(*r.Failure)
	}
}

// noteRecordedRole narrates a new role. A recording does not reveal the reason for it.
func (n *narrator) noteRecordedRole(s *server, role raft.Role, term raft.Term) {
	switch st := &s.status; {
	case st.Role == role && (st.Term == term || role == raft.Follower):
	case st.Role == raft.Candidate:
		n.add(NoteElection, s.id, st.Term, "%s is a candidate in term %d", name(s.id), st.Term)
	case st.Role == raft.Leader:
		n.add(NoteLeader, s.id, st.Term, "%s becomes leader of term %d", name(s.id), st.Term)
	default:
		n.add(NoteStepDown, s.id, st.Term, "%s steps down and is a follower in term %d", name(s.id), st.Term)
	}
}
