package replay

import (
	"fmt"
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// Limits of a recording. They keep it within those of the stage.
const (
	maxSize      = 10 << 20 // estimated bytes before compression
	eventSize    = 16       // without texts
	maxLength    = 12 * time.Hour
	gapsInFeed   = 1000
	remarksShown = 5 // of gaps, and of notes
)

// stillRunning is the time before the end of the run within which the end of a record does not
// show that its process has ended.
const stillRunning = time.Second

// writer collects the events of the recording.
type writer struct {
	events   []*tape.Event
	complete int // number of the events before the current input
	size     int
	values   map[string]bool // the tape has each text once
	messages int
	highest  raft.ID
	full     bool
}

// emit adds an event of a server, or of none, unless the recording has ended.
func (m *merger) emit(s *server, e tape.Event) *tape.Event {
	e.At = m.Length.Truncate(time.Microsecond)
	e.Server = tape.None
	if s != nil {
		e.Server = int(s.id - 1)
	}
	if m.full {
		return &e
	}
	m.events, m.size = append(m.events, &e), m.size+eventSize
	if m.count(e.Text); e.Op != nil {
		m.count(e.Op.Key)
		m.count(e.Op.Value)
		m.count(e.Op.Old)
	}
	if m.size > maxSize || m.Length > maxLength {
		m.dropInput()
	}
	return &e
}

// count adds the size of a text. A repetition still costs the reader some work.
func (w *writer) count(text string) {
	w.size += len(text) / 8
	if !w.values[text] {
		w.values[text] = true
		w.size += len(text)
	}
}

// dropInput ends the recording before the current input, because a part of it would be a false state.
func (m *merger) dropInput() {
	if !m.full {
		m.events = m.events[:m.complete]
		m.endTape("it reaches the size limit of the visualizer")
	}
}

func (m *merger) endTape(reason string) {
	if !m.full {
		m.full, m.values = true, nil
		m.Notes = slices.Insert(m.Notes, 0, fmt.Sprintf("The recording ends at %s: %s.", seconds(m.Length), reason))
		m.omitOpenFates()
	}
}

func (m *merger) note(format string, args ...any) {
	m.Notes = append(m.Notes, fmt.Sprintf(format, args...))
}

func set(ids []raft.ID) (bits int) {
	for _, id := range ids {
		bits |= 1 << (id - 1)
	}
	return bits
}

// writeState writes a server's state with a save. Without one, it writes only a new state.
func (m *merger) writeState(s *server, save *raft.Save) {
	st, disk := &s.status, s.disks[len(s.disks)-1]
	if disk.last > tape.MaxEvents {
		m.dropInput()
	}
	if m.full {
		return
	}
	detail := tape.Detail{
		Leader: int(st.Leader) - 1, Votes: set(st.Votes), PreVotes: set(st.PreVotes),
		Voters: set(st.Config.Voters), Outgoing: set(st.Config.Outgoing), Learners: set(st.Config.Learners),
		ConfigIndex: int(st.ConfigIndex), Base: int(st.Snapshot.Index), BaseTerm: int(st.Snapshot.Term),
	}
	state := tape.State{
		Term: int(st.Term), Vote: int(st.Vote) - 1, Role: int(st.Role), Commit: int(st.Commit), Base: int(disk.base),
	}
	for _, p := range st.Peers {
		for len(state.Next) < int(p.ID) {
			state.Next, state.Match = append(state.Next, 0), append(state.Match, 0)
		}
		state.Next[p.ID-1], state.Match[p.ID-1] = int(p.Next), int(p.Match)
	}
	var added []raft.Entry
	s.last = max(s.last, disk.base)
	if save == nil {
		added = m.translate(s.unsaved())
	} else if save.From > 0 {
		s.last, added = save.From-1, save.Entries
	}
	state.Keep, s.last = int(s.last-disk.base), s.last+raft.Index(len(added))
	for _, e := range added {
		if _, labelled := cluster.Label(e.Data); labelled {
			e.Kind = raft.EntryCommand
		}
		command := string(append([]byte{byte(e.Kind)}, e.Data...))
		state.Entries, m.size = append(state.Entries, tape.Entry{Term: int(e.Term), Command: command}), m.size+eventSize
		m.count(command)
	}
	if detail != s.detail {
		s.detail = detail
		m.emit(s, tape.Event{Kind: tape.Details, Detail: &detail})
	}
	if old := &s.state; save != nil || len(added) > 0 || old.Role != state.Role || old.Commit != state.Commit ||
		!slices.Equal(old.Next, state.Next) || !slices.Equal(old.Match, state.Match) {
		s.state = state
		s.changes++
		m.emit(s, tape.Event{Kind: tape.Change, State: &state})
	}
}

// unsaved returns the entries that the tape lacks. A leader may save new ones only when it sends them.
func (s *server) unsaved() (entries []raft.Entry) {
	for _, piece := range s.process.node.AppendLog(nil) {
		if n := len(piece); n > 0 && piece[n-1].Index > s.last {
			entries = append(entries, piece[max(n-int(piece[n-1].Index-s.last), 0):]...)
		}
	}
	return entries
}

// writeMessage returns the number of the message.
func (m *merger) writeMessage(from *server, to raft.ID, msg raft.Message) int {
	if m.full {
		return 0
	}
	envelope := &tape.Message{To: int(to - 1), Request: tape.None}
	if a, ok := msg.(*raft.AppendEntries); ok { // the log of the sender has its entries
		envelope.Index = int(a.PrevIndex)
		for i, e := range a.Entries {
			if i == 0 || e.Term != a.Entries[i-1].Term {
				envelope.Terms = append(envelope.Terms, int(e.Term), 0)
			}
			envelope.Terms[len(envelope.Terms)-1]++
		}
		a = new(*a)
		a.Entries, msg = nil, a
	}
	receiver := &m.servers[to-1]
	e := m.emit(from, tape.Event{Kind: tape.Transmit, N: m.messages, Message: envelope, Text: string(msg.AppendTo(nil))})
	receiver.unheard, m.highest = append(receiver.unheard, e), max(m.highest, to)
	m.messages++
	return e.N
}

// omitUnheard omits the messages to a server without a record. The stage would show them as lost.
func (s *server) omitUnheard() {
	for _, e := range s.unheard {
		e.Text = ""
	}
}

// omitOpenFates omits the crashes and the losses that only the end of the recording suggests.
func (m *merger) omitOpenFates() {
	for i := range m.servers {
		s := &m.servers[i]
		if e := s.ending; e != nil && e.N == tape.Killed && len(s.files) == 0 && m.Length-e.At < stillRunning {
			m.events, s.ending = slices.DeleteFunc(m.events, func(other *tape.Event) bool { return other == e }), nil
		}
		if s.ending == nil || s.inGap {
			s.omitUnheard()
		}
	}
}

func (m *merger) encode() []byte {
	if !m.full {
		m.omitOpenFates()
	}
	var events []tape.Event
	add := func(kind tape.Kind, texts ...string) {
		for _, text := range texts {
			events = append(events, tape.Event{Kind: kind, Server: tape.None, Text: text})
		}
	}
	add(tape.Remark, "Real run")
	if len(m.Gaps) > 0 {
		add(tape.Remark, fmt.Sprintf("Gaps in the records: %d. The checkers stop at %s.", len(m.Gaps), seconds(m.Checked)))
		add(tape.Unordered, "The records have gaps, so operations may be missing.")
	}
	for _, p := range m.Verdict.Judged {
		if len(m.Gaps) == 0 && (p != check.Linearizability || m.Verdict.Linearizable != check.Unknown) {
			add(tape.Judged, string(p))
		}
	}
	add(tape.Remark, m.Gaps[:min(len(m.Gaps), remarksShown)]...)
	add(tape.Remark, m.Notes[:min(len(m.Notes), remarksShown)]...)
	add(tape.Remark,
		"Only servers have records. A request appears when it arrives, and a reply may not have reached its client.",
		"Sessions and Gets take turns as C1, C2 and so on, and their requests are renumbered.",
		"A process ends at its last recorded step. Pauses and partitions appear only as late or lost messages.")
	m.events[0].Server = int(m.highest - 1) // Founders
	for _, e := range m.events {
		events = append(events, *e)
	}
	return recording.Encode(events)
}
