package recording

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// track stores every server's steps and their effects in chronological order. Players treat it as read-only.
//
// A ten-minute run has about 100,000 steps and as many messages, and allocating an object for each would take a second
// in the browser. They're therefore stored as pointer-free table rows, from which players build messages and text on
// demand.
type track struct {
	steps    table[step] // ends with a sentinel; see effectsOf
	states   table[state]
	flights  table[flight] // indexed by the tape's message numbers
	batches  table[[]raft.Entry]
	messages table[raft.Message] // payloads for exactRPC flights
	saves    table[raft.Save]
	applies  table[raft.Apply]
	remarks  table[remark]
	starts   map[start]row // the first step after each start
}

// start identifies a start or restart of a server.
type start struct {
	id raft.ID
	at netsim.Time
}

// step is a server's reaction to one event. Apart from the initial starts, every step in a recording has a unique time.
type step struct {
	at       netsim.Time
	stateRow row        // the resulting state, in track.states
	next     row        // this server's next step in track.steps, or noStep
	first    effectRows // see track.effectsOf

	timer     raft.TimerKey // the timer that triggers the step, unless delivered is set
	delivered bool          // triggered by a message rather than a timer
	edited    bool          // the step has its own copy of the state
}

// noStep marks the end of a process's steps. Row 0 is safe to use because it's a start, and so never follows another
// step.
const noStep row = 0

// effectRows holds an index into each effect table.
type effectRows struct{ flights, saves, applies, remarks row }

// effectsOf returns the half-open ranges of rows that hold a step's effects. They end where the following step's
// effects begin, whichever server takes that step. For example, if the saves for steps 7, 8 and 9 begin at rows 3, 5
// and 5, then step 7 owns saves 3 and 4, and step 8 has none.
func (t *track) effectsOf(step row) (first, end effectRows) {
	return t.steps.at(step).first, t.steps.at(step + 1).first
}

// flight is a recorded message and its fate. Most fields mirror tape.Message.
type flight struct {
	term, indexTerm raft.Term
	// If the message never arrives, latency is the planned latency, or 0 if it was dropped immediately.
	latency       time.Duration
	index, commit uint32
	payload       row   // row in batches or messages; see exactRPC
	step          row   // the sending step
	rpc           uint8 // a tape.RPC; Other if the visualizer cannot show the message
	from, to      uint8 // raft.IDs
	reply, ok     bool
	arrives       bool
	duplicate     bool // a duplicate made by the network; see tape.Copy
}

// exactRPC is the flight.rpc value for messages from real processes (tape.Transmit), whose payload is the complete
// message. In a lab run the payload is just a batch of entries, with row 0 meaning none.
const exactRPC = 0xff

func (t *track) entriesOf(f *flight) []raft.Entry { return *t.batches.at(f.payload) }
func (t *track) messageOf(f *flight) raft.Message { return *t.messages.at(f.payload) }

func (f *flight) is(rpc tape.RPC) bool { return tape.RPC(f.rpc) == rpc }

// remark is an effect that raft.Effects cannot express. Its kind is tape.Print, Evidence, Found, Gap, Reply or Synced.
type remark struct {
	kind    tape.Kind
	server  raft.ID          // None for the test itself
	text    string           // not yet escaped
	failure *check.Violation // Found only
	reply   *cluster.Transit // Reply only
	synced  raft.SaveSeq     // Synced only: the last durable save
}

// row is an index into a table.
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

// addStep appends a step and returns its row. Effects belong to this step until the next one is added.
func (t *track) addStep(at netsim.Time) row {
	s := t.steps.add()
	s.timer = cluster.TimerPlayback
	s.at = at
	s.first = effectRows{flights: t.flights.rows, saves: t.saves.rows, applies: t.applies.rows, remarks: t.remarks.rows}
	return t.steps.rows - 1
}

// addSave adds a save from stateDiffer.changeLog to the newest step, along with the new term and vote. It skips the
// save if nothing changed.
func (t *track) addSave(save raft.Save, before, after raft.HardState) (added bool) {
	logChanged := save.Snapshot != nil || save.From != 0
	if !logChanged && after == before {
		return false
	}
	save.State = after
	*t.saves.add() = save
	return true
}

// toIndex and toTerm clamp a number from the tape, which may be tape.Unknown or out of range.
func toIndex(n int) raft.Index { return raft.Index(min(max(n, 0), 2*tape.MaxEvents)) }
func toTerm(n int) raft.Term   { return raft.Term(max(n, 0)) }
