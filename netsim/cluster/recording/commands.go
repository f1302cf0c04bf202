package recording

import (
	"bytes"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// commands provides the Data of log entries. The tape has only a text for each command, and an entry
// usually gets the label of that text. But if a Propose links the entry to a client's operation, it gets the
// encoded kv.Command of that operation, so that explanations and highlights find it.
//
//	source           text on the tape             Data without a Propose
//	a lab            the printed command          cluster.LabelData of that text
//	a real process   a byte for the kind, data    the data
//
// All logs share these slices, and nobody changes them. Each Propose gets a slice of its own, and two with equal
// bytes may have different texts. So the address of the first byte identifies a command, and its contents do not.
type commands struct {
	labels   map[string][]byte   // by the text on the tape
	proposed map[proposal][]byte // encoded commands; nil if the operation is unknown or ambiguous
	labelOf  map[*byte][]byte    // the label that an encoded command replaces
}

// proposal identifies the entry of a try.
type proposal struct {
	tape.Entry
	index int // or anyIndex
}

// anyIndex is the fallback for a Raft that hides its no-ops, and so has other indexes than its service.
const anyIndex = 0

func (c *commands) addProposal(e tape.Entry, index int, command []byte) {
	c.proposed[proposal{e, index}] = command
	if other, seen := c.proposed[proposal{e, anyIndex}]; seen && !bytes.Equal(other, command) {
		command = nil // several operations have this text and term
	}
	c.proposed[proposal{e, anyIndex}] = command
}

// proposedAt returns the encoded command of an entry, or nil.
func (c *commands) proposedAt(e tape.Entry, index raft.Index) []byte {
	if command, known := c.proposed[proposal{e, int(index)}]; known {
		return command
	}
	return c.proposed[proposal{e, anyIndex}]
}

// hasLabel reports whether the Data of a lab's entry is a label, or replaces it.
func (c *commands) hasLabel(e *raft.Entry, label []byte) bool {
	return bytes.Equal(e.Data, label) || bytes.Equal(c.labelOf[&e.Data[0]], label)
}

// findProposals fills b.proposed. It is a pass of its own, because a Propose follows its entry on the tape.
func (b *builder) findProposals(data []byte) error {
	calls := map[operationID]*tape.Operation{}
	return tape.Scan(data, func(e *tape.Event) error {
		if e.Kind == tape.Call && e.Op.Client < script.MaxClients {
			calls[operationID{e.Op.Client, e.Op.Seq}] = e.Op
		}
		if e.Kind != tape.Propose {
			return nil
		}

		var command []byte
		if call := calls[operationID{e.Op.Client, e.Op.Seq}]; call != nil {
			command = new(commandOf(call)).AppendTo(nil)
			b.playback.Texts[&command[0]] = b.visible(e.Text)
			b.labelOf[&command[0]] = b.label(e.Text)
		}
		b.spend(1, len(command)+len(e.Text))
		if b.exhausted() {
			return errTooLarge
		}
		b.addProposal(tape.Entry{Term: e.Op.Term, Command: e.Text}, e.Op.Index, command)
		return nil
	})
}

// entry returns the entry of a log at an index.
func (b *builder) entry(e tape.Entry, i raft.Index) raft.Entry {
	made := raft.Entry{Term: toTerm(e.Term), Index: i, Data: b.label(e.Command)}
	if b.playback.Real() && len(made.Data) > 0 {
		made.Kind = raft.EntryKind(made.Data[0]) // a real command begins with the kind of its entry
		made.Data = made.Data[1:]
	}
	if command := b.proposedAt(e, i); command != nil {
		made.Data = command
	}
	return made
}

// label returns the shared bytes for a text of the tape, or nil if the budget is used up. Those of a real process
// still begin with the kind of the entry.
func (b *builder) label(command string) []byte {
	b.spend(1, len(command))
	if b.exhausted() {
		return nil
	}
	data, known := b.labels[command]
	if !known {
		if b.playback.Real() {
			data = []byte(command)
		} else {
			data = cluster.LabelData(script.Visible(command))
		}
		b.labels[command] = data
	}
	return data
}
