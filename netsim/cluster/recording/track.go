package recording

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// track has the steps of all servers and their effects, in the order of time. Players only read it.
//
// Ten minutes have about 100,000 steps and as many flights. In the page, an object for each would
// take a second to allocate. So they are rows without pointers, and players make messages and
// sentences on demand.
type track struct {
	steps    table[step] // the last row only ends the effects of the step before it
	states   table[state]
	flights  table[flight] // by the numbers of messages on the tape
	batches  table[[]raft.Entry]
	messages table[raft.Message] // of exact flights
	saves    table[raft.Save]
	applies  table[raft.Apply]
	remarks  table[remark]
	starts   map[start]row // of steps
}

// start identifies a start or restart of a server.
type start struct {
	id raft.ID
	at netsim.Time
}

// step is the reaction of a server to one event. No two steps of a recording have the same time,
// except for the first starts.
type step struct {
	at       netsim.Time
	stateRow row        // in states: the server's state after the step
	next     row        // in steps: the next step of this server, or noStep
	first    effectRows // see track.effectsOf

	timer     raft.TimerKey // its cause, unless it is delivered
	delivered bool          // a message causes it, and not a timer
	edited    bool          // it does not share its state with the step before
}

// noStep follows a server's last step before a crash or the end. Row 0 is a start, so it follows no step.
const noStep row = 0

// effectRows has a row in each table of effects.
type effectRows struct{ flights, saves, applies, remarks row }

// effectsOf returns the rows of a step's effects, from first to before end. They end where those of the
// step in the next row begin, whichever server takes it. If the steps 7, 8 and 9 have the first saves
// 3, 5 and 5, then step 7 has the saves 3 and 4, and step 8 has none.
func (t *track) effectsOf(step row) (first, end effectRows) {
	return t.steps.at(step).first, t.steps.at(step + 1).first
}

// flight is a recorded message, with its latency and whether it arrives. Its fields are those of tape.Message.
type flight struct {
	term, indexTerm raft.Term
	// latency is the planned one if the message does not arrive, and 0 if it is dropped at once.
	latency       time.Duration
	index, commit uint32
	payload       row   // in batches or messages: see exactRPC
	step          row   // in steps: the one that sends it
	rpc           uint8 // a tape.RPC; Other if the stage cannot show the message
	from, to      uint8 // each a raft.ID
	reply, ok     bool
	arrives       bool
	copy          bool // the network has duplicated an earlier message: see tape.Copy
}

// exactRPC is the rpc of a message of a real process (tape.Transmit). The payload of such a flight is the
// whole message. That of a lab's flight is its entries, and row 0 of batches stands for none.
const exactRPC = 0xff

func (t *track) entriesOf(f *flight) []raft.Entry { return *t.batches.at(f.payload) }
func (t *track) messageOf(f *flight) raft.Message { return *t.messages.at(f.payload) }

func (f *flight) is(rpc tape.RPC) bool { return tape.RPC(f.rpc) == rpc }

// remark is an effect of a step that raft.Effects cannot express. Its kind is tape.Print, Evidence, Found,
// Gap, Reply or Synced.
type remark struct {
	kind    tape.Kind
	server  raft.ID          // None for the test
	text    string           // not yet escaped
	failure *check.Violation // only in a Found
	reply   *cluster.Transit // only in a Reply
	synced  raft.SaveSeq     // only in a Synced: the last durable save
}

// row is a position in a table.
type row = uint32

const chunkRows = 512

// table is a list that grows without moving its rows.
type table[T any] struct {
	chunks []*[chunkRows]T
	rows   row
}

func (t *table[T]) at(i row) *T { return &t.chunks[i/chunkRows][i%chunkRows] }

// add appends a zero row.
func (t *table[T]) add() *T {
	if t.rows%chunkRows == 0 {
		t.chunks = append(t.chunks, new([chunkRows]T))
	}
	t.rows++
	return t.at(t.rows - 1)
}

// addStep appends a step, and returns its row. It owns the effects that are added before the next step.
func (t *track) addStep(at netsim.Time) row {
	s := t.steps.add()
	s.timer = cluster.TimerPlayback
	s.at = at
	s.first = effectRows{flights: t.flights.rows, saves: t.saves.rows, applies: t.applies.rows, remarks: t.remarks.rows}
	return t.steps.rows - 1
}

// addSave adds the result of changes.changeLog to the newest step, with the new term and vote, unless nothing has changed.
func (t *track) addSave(save raft.Save, before, after raft.HardState) (added bool) {
	logChanged := save.Snapshot != nil || save.From != 0
	if !logChanged && after == before {
		return false
	}
	save.State = after
	*t.saves.add() = save
	return true
}

// toIndex and toTerm convert a number from the tape, which may be tape.Unknown or out of range.
func toIndex(n int) raft.Index { return raft.Index(min(max(n, 0), 2*tape.MaxEvents)) }
func toTerm(n int) raft.Term   { return raft.Term(max(n, 0)) }
