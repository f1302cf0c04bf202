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

// Playback describes a recording that a world plays back; see package recording. Instead of a Raft node, each server
// runs a [Player], which repeats the recorded steps. Recordings come from MIT 6.5840 lab solutions or from real
// servers.
type Playback struct {
	// Start returns the machine for a server that starts at the given time.
	Start func(raft.ID, netsim.Time) Player
	// Unread lists the fields missing from the recording, by their Figure 2 names.
	Unread []string
	// Texts holds requests and commands as the recorded program formatted them. The key is the *kv.Request for a
	// request, or &entry.Data[0] for an entry. All copies of an entry share its Data, so they have the same key.
	Texts map[any]string
	// Contradiction lists the operations that prove the failure, if the failure is a wrong result.
	Contradiction []kv.Command
	// Unordered says why searching for a linearization would be misleading, or is "".
	Unordered string
	// Founders lists the initial members in a recording of real processes. It is nil for a lab.
	Founders []raft.ID
	// Passed says whether a whole run of real processes kept safety, exactly once and linearizability. It's
	// check.Unknown if the recording doesn't settle that, as after a gap in the records, and "" for a lab.
	Passed check.Answer
	// Outcomes and Absences implement Outcome and Absence.
	Outcomes func(kv.ClientID, uint64) string
	Absences func(raft.ID, netsim.Time) string
}

// Real reports whether p is a recording of real processes. Unlike a lab recording, this includes exact messages, disks
// and service state. p may be nil.
func (p *Playback) Real() bool { return p != nil && p.Founders != nil }

// Lab reports whether p is a recording of a lab solution. p may be nil.
func (p *Playback) Lab() bool { return p != nil && p.Founders == nil }

// Outcome returns the part of an operation's result that a kv.Result cannot express, such as
// " (version 3)", or "". p may be nil.
func (p *Playback) Outcome(c kv.ClientID, seq uint64) string {
	if p == nil || p.Outcomes == nil || p.Outcomes(c, seq) == "" {
		return ""
	}
	return " (" + p.Outcomes(c, seq) + ")"
}

// Absence returns "stopped" or "not recorded" for a server that is down but didn't crash, and otherwise "". p may be
// nil.
func (p *Playback) Absence(id raft.ID, at netsim.Time) string {
	if !p.Real() {
		return ""
	}
	return p.Absences(id, at)
}

// Transition returns the verb phrase, such as "crashes", for a server coming up or going down at the given time. p may
// be nil.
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

// Lacks reports whether p is a recording that is missing the named field. p may be nil.
func (p *Playback) Lacks(field string) bool { return p != nil && slices.Contains(p.Unread, field) }

// Player is a machine that repeats recorded steps. Its clones are Players too.
type Player interface {
	raft.Machine
	// Flight returns what happened to a message sent in the last step. lostAfter is 0 if it arrived.
	Flight(raft.Message) (latency, lostAfter time.Duration)
	// Remarks returns the last step's remarks.
	Remarks() Remarks
}

// Remarks holds the parts of a recorded step that are not effects.
type Remarks struct {
	Notes    []string // lines for the event log
	Evidence []string // evidence for a failure in this or a later step
	Failure  *check.Violation
	Copies   []int // ascending indexes of the Sends that are network duplicates
	Replies  []*Transit
	Synced   raft.SaveSeq // the last save that becomes durable, in a real run
}

// TimerPlayback is the timer that triggers a Player's next step. It stands in for all the recorded program's timers and
// calls.
const TimerPlayback = mark.TimerPlayback

// In a recording of real servers, the timer key identifies what caused the next step.
const (
	// TimerSynced means that a write completed.
	TimerSynced = mark.TimerSynced
	// TimerRecorded is the base of a range of keys. For example, TimerRecorded+raft.TimerHeartbeat is
	// the expiry of the node's heartbeat timer.
	TimerRecorded = mark.TimerRecorded
)

// Recorded is a sentinel value for AppendEntriesReply.Round and InstallSnapshotReply.Offset. It marks a recorded reply,
// which lacks details such as the reason for a refusal.
const Recorded = mark.Recorded

// labelPrefix marks entry data that is just a label. No encoded kv.Command starts with it.
const labelPrefix = "\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff"

// LabelData returns the entry data for a command that is known only by its text.
func LabelData(text string) []byte { return []byte(labelPrefix + text) }

// Label is the inverse of LabelData.
func Label(data []byte) (text string, ok bool) {
	if rest, ok := bytes.CutPrefix(data, []byte(labelPrefix)); ok {
		return string(rest), true
	}
	return "", false
}

// Uninterpreted is the status of a recorded reply whose meaning is unknown. Value holds the reply's fields as text.
const Uninterpreted = mark.Uninterpreted

// ClientPlayer is a client that repeats recorded steps. Its clones are ClientPlayers too.
type ClientPlayer interface {
	kv.Client
	// Played returns the last step, which the world uses instead of effects.
	Played() *ClientStep
}

// ClientStep is a recorded client step. Every field is optional.
type ClientStep struct {
	Call    *kv.Command
	Request *Transit
	Result  *kv.Result    // Expired means that the operation ends without a result
	Wait    time.Duration // time until the next step; 0 if a reply triggers it
}

// Transit is a recorded *kv.Request or *kv.Reply with its latency and loss, as in Player.Flight.
type Transit struct {
	Payload            any
	Server             raft.ID
	Latency, LostAfter time.Duration
}
