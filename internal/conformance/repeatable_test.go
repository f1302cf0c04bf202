package conformance_test

import (
	"bytes"
	"slices"
	"testing"

	"raftarium/internal/conformance"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/reference/node"
)

// entriesOf returns the entries that ev delivers.
func entriesOf(ev raft.Event) []raft.Entry {
	if delivery, ok := ev.(*raft.Deliver); ok {
		if m, ok := delivery.Msg.(*raft.AppendEntries); ok {
			return m.Entries
		}
	}
	return nil
}

// asserts panics at a command that is invalid, or that violates Log Matching.
var asserts = altered{step: func(m raft.Machine, ev raft.Event, out *raft.Effects) {
	var st raft.Status
	m.Inspect(&st)
	for _, e := range entriesOf(ev) {
		if _, err := kv.DecodeCommand(e.Data); err != nil && e.Kind == raft.EntryCommand {
			panic(err)
		}
		if own := st.Entry(e.Index); own != nil && own.Term == e.Term && !bytes.Equal(own.Data, e.Data) {
			panic("same index and term, but different commands")
		}
	}
	m.Step(ev, out)
}}

func TestATrueAssertionPasses(t *testing.T) {
	expectResult(t, run(t, "TestRepeatable", alter(second(), asserts)), conformance.Passed)
}

// sharer keeps the entries that it receives in a slice whose spare capacity its clones share.
type sharer struct {
	raft.Machine
	received []raft.Entry
}

func (s *sharer) Step(ev raft.Event, out *raft.Effects) {
	s.received = append(s.received, entriesOf(ev)...)
	s.Machine.Step(ev, out)
}

func (s *sharer) Clone() raft.Machine { return &sharer{s.Machine.Clone(), s.received} }

func (s *sharer) AppendState(b []byte) []byte {
	for _, e := range s.received {
		b = append(b, e.Data...)
	}
	return s.Machine.AppendState(b)
}

// wrapNodes returns code whose nodes are wrapped by wrap.
func wrapNodes(code cluster.Code, wrap func(raft.Machine) raft.Machine) cluster.Code {
	newNode := code.Raft.New
	code.Raft.New = func() raft.Machine { return wrap(newNode()) }
	return code
}

func TestAnAssertionDoesNotHideASharedLog(t *testing.T) {
	share := func(m raft.Machine) raft.Machine { return &sharer{Machine: m} }
	for name, code := range map[string]cluster.Code{
		"no assertion":          wrapNodes(second(), share),
		"before it appends":     alter(wrapNodes(second(), share), asserts),
		"after it has appended": wrapNodes(alter(second(), asserts), share),
	} {
		t.Run(name, func(t *testing.T) {
			expectResult(t, run(t, "TestRepeatable", code), conformance.Failed, "it also changed the original")
		})
	}
}

// heartbeater puts its own slice into each heartbeat.
type heartbeater struct {
	raft.Machine
	entries []raft.Entry
}

func (h heartbeater) Step(ev raft.Event, out *raft.Effects) {
	h.Machine.Step(ev, out)
	for _, send := range out.Sends {
		if m, ok := send.Msg.(*raft.AppendEntries); ok && len(m.Entries) == 0 {
			m.Entries = h.entries
		}
	}
}

// Clone turns an empty slice into nil.
func (h heartbeater) Clone() raft.Machine {
	return heartbeater{h.Machine.Clone(), append([]raft.Entry(nil), h.entries...)}
}

func TestNilAndEmptySlicesAreEqual(t *testing.T) {
	code := wrapNodes(second(), func(m raft.Machine) raft.Machine { return heartbeater{m, []raft.Entry{}} })
	expectResult(t, run(t, "TestRepeatable", code), conformance.Passed)
}

// garbler's clones send other commands than their original.
type garbler struct {
	raft.Machine
	isClone bool
}

func (g garbler) Clone() raft.Machine { return garbler{g.Machine.Clone(), true} }

func (g garbler) Step(ev raft.Event, out *raft.Effects) {
	g.Machine.Step(ev, out)
	for _, send := range out.Sends {
		if m, ok := send.Msg.(*raft.AppendEntries); ok && g.isClone && len(m.Entries) > 0 {
			m.Entries = slices.Clone(m.Entries)
			m.Entries[0].Data = make([]byte, len(m.Entries[0].Data))
		}
	}
}

func TestADifferenceDeepInAMessageIsFound(t *testing.T) {
	code := wrapNodes(second(), func(m raft.Machine) raft.Machine { return garbler{Machine: m} })
	expectResult(t, run(t, "TestRepeatable", code), conformance.Failed, "the results differed in Sends")
}

func TestAnOverwrittenMessageIsFoundDespiteSnapshots(t *testing.T) {
	code := second()
	code.Raft = node.Node()
	code.Features = []raft.Feature{raft.NeedsSnapshots}
	expectResult(t, run(t, "TestRepeatable", code), conformance.Passed)
	expectResult(t, run(t, "TestRepeatable", alter(code, overwritesEntries)), conformance.Failed, "Clip")
}

func TestAViolationInARepeatableRunFails(t *testing.T) {
	expectResult(t, run(t, "TestRepeatable", without("majority-to-commit")), conformance.Failed, "a short run violated")
}
