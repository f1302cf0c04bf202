package cluster

import (
	"bytes"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/raft"
)

// Playback describes a recording that a world plays back: see package recording. In place of a Raft node,
// each server then has a [Player], which repeats the recorded steps. A recording comes from a solution of a
// lab of MIT 6.5840, or from real servers.
type Playback struct {
	// Start returns the machine of a server that starts at a time.
	Start func(raft.ID, netsim.Time) Player
	// Unread has the names of the fields that the recording lacks, as in Figure 2.
	Unread []string
	// Texts has requests and commands as the recorded program wrote them. The key is the *kv.Request for a request,
	// and &entry.Data[0] for an entry. All copies of an entry share its Data, so they find the same text.
	Texts map[any]string
	// Contradiction has the operations that prove the failure, if it is a wrong result.
	Contradiction []kv.Command
	// Unordered is the reason why a search for a linearization would mislead, or "".
	Unordered string
	// Founders has the first members of a run of real processes, and is nil for a lab.
	Founders []raft.ID
	// Outcomes and Absences implement Outcome and Absence.
	Outcomes func(kv.ClientID, uint64) string
	Absences func(raft.ID, netsim.Time) string
}

// Real reports whether p is a run of real processes. It has exact messages, disks and the state of
// the service, which a lab lacks. p may be nil.
func (p *Playback) Real() bool { return p != nil && p.Founders != nil }

// Lab reports whether p is a run of a lab. p may be nil.
func (p *Playback) Lab() bool { return p != nil && p.Founders == nil }

// Outcome returns the part of an operation's result that a kv.Result cannot express, such as
// " (version 3)", or "". p may be nil.
func (p *Playback) Outcome(c kv.ClientID, seq uint64) string {
	if p == nil || p.Outcomes == nil || p.Outcomes(c, seq) == "" {
		return ""
	}
	return " (" + p.Outcomes(c, seq) + ")"
}

// Absence returns "stopped" or "not recorded" for a server that is down without a crash, and
// otherwise "". p may be nil.
func (p *Playback) Absence(id raft.ID, at netsim.Time) string {
	if !p.Real() {
		return ""
	}
	return p.Absences(id, at)
}

// Transition returns the words after a server's name for its start or its end at a time. p may be nil.
func (p *Playback) Transition(id raft.ID, at netsim.Time, up bool) string {
	switch absence := p.Absence(id, at); {
	case up && absence == "":
		return "restarts"
	case up:
		return "starts"
	case absence == "":
		return "crashes"
	default:
		return "is " + absence + " from here on"
	}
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
	Replies  []*Transit
	Synced   raft.SaveSeq // the last save that becomes durable, in a real run
}

// TimerPlayback is the timer of a Player's next step, which stands for all timers and calls of
// the recorded program.
const TimerPlayback = mark.TimerPlayback

// In a recording of real servers, the key of the timer for the next step names the cause of that step.
const (
	// TimerSynced is the end of a write.
	TimerSynced = mark.TimerSynced
	// TimerRecorded is the base of a range of keys. For example, TimerRecorded+raft.TimerHeartbeat is
	// the expiry of the node's heartbeat timer.
	TimerRecorded = mark.TimerRecorded
)

// Recorded marks a recorded reply, which has no details such as the reason for a refusal. It is a
// sentinel for the Round of an AppendEntriesReply, and for the Offset of an InstallSnapshotReply.
const Recorded = mark.Recorded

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

// Uninterpreted is the status of a recorded reply whose meaning is unknown. Its Value has the
// fields of the reply as a text.
const Uninterpreted = mark.Uninterpreted

// ClientPlayer is a client that repeats recorded steps. Its clones are ClientPlayers too.
type ClientPlayer interface {
	kv.Client
	// Played returns the last step. It replaces the effects.
	Played() *ClientStep
}

// ClientStep is a recorded step of a client. Each part is optional.
type ClientStep struct {
	Call    *kv.Command
	Request *Transit
	Result  *kv.Result    // Expired means that the operation ends without a result
	Wait    time.Duration // until the next step; 0 if a reply causes it
}

// Transit is a recorded *kv.Request or *kv.Reply with its fate, as in Player.Flight.
type Transit struct {
	Payload            any
	Server             raft.ID
	Latency, LostAfter time.Duration
}
