package recording

import (
	"bytes"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// commands converts tape entries, whose commands are just strings, into Raft log entries:
//
//	source of the entry            resulting Data
//	real run                       the string minus its first byte, which gives the Kind
//	lab run                        a label that just displays the string
//	lab run, matching a Propose    the encoded kv.Command, so that explanations can find the operation
//
// The Data slices are shared by all logs, and must not be modified.
type commands struct {
	playback *cluster.Playback
	budget   *budget

	labels    map[string][]byte // keyed by the string on the tape
	proposals proposals
	replaced  map[commandID][]byte // the label that each encoded command replaces
}

// commandID identifies an encoded command by the address of its first byte. Each Propose gets its own slice, because
// commands with identical bytes may be displayed differently. playback.Texts uses the same key.
type commandID = *byte

func newCommands(p *cluster.Playback, b *budget) *commands {
	return &commands{playback: p, budget: b, labels: map[string][]byte{}, proposals: proposals{}, replaced: map[commandID][]byte{}}
}

func (c *commands) entry(e tape.Entry, index raft.Index) raft.Entry {
	result := raft.Entry{Term: toTerm(e.Term), Index: index, Data: c.label(e.Command)}
	if c.playback.Real() && len(result.Data) > 0 {
		result.Kind = raft.EntryKind(result.Data[0])
		result.Data = result.Data[1:]
	}
	if command := c.proposals.find(e, index); command != nil {
		result.Data = command
	}
	return result
}

// label interns a command string from the tape. In a real run the bytes are used unchanged.
func (c *commands) label(text string) []byte {
	c.budget.spend(1 + textWork(len(text)))
	if c.budget.exhausted() {
		return nil // the file will be rejected
	}
	data, known := c.labels[text]
	if !known {
		if c.playback.Real() {
			data = []byte(text)
		} else {
			data = cluster.LabelData(script.Visible(text))
		}
		c.labels[text] = data
	}
	return data
}

// labelOf returns the label for a lab entry, even if its Data is an encoded command.
func (c *commands) labelOf(e *raft.Entry) []byte {
	if label, isEncoded := c.replaced[&e.Data[0]]; isEncoded {
		return label
	}
	return e.Data
}

// findProposals makes a first pass over the tape before any entries are built, because a Propose comes after its entry.
func (c *commands) findProposals(data []byte) error {
	calls := map[operationID]*tape.Operation{}
	return tape.Scan(data, func(e *tape.Event) error {
		if e.Kind == tape.Call && e.Op.Client < script.MaxClients {
			calls[idOf(e.Op)] = e.Op
		} else if e.Kind == tape.Propose {
			c.addProposal(e, calls[idOf(e.Op)])
		}
		if c.budget.exhausted() {
			return errTooLarge
		}
		return nil
	})
}

// addProposal handles a Propose event. call is nil if the operation is missing from the tape.
func (c *commands) addProposal(e *tape.Event, call *tape.Operation) {
	var command []byte
	if call != nil {
		command = new(commandOf(call)).AppendTo(nil)
		c.playback.Texts[&command[0]] = c.budget.escape(e.Text)
		c.replaced[&command[0]] = c.label(e.Text)
	}
	c.budget.spend(1 + textWork(len(command)+len(e.Text)))
	c.proposals.add(tape.Entry{Term: e.Op.Term, Command: e.Text}, e.Op.Index, command)
}

// proposals maps entries to their encoded commands. A nil command means that the entry keeps its label.
//
// If a Raft hides its no-ops, its indexes differ from its service's, so each command is also stored under anyIndex. If
// "x" is proposed at index 1, an entry "x" from that term matches at any index. But if another operation proposes "x"
// at index 2 in the same term, only indexes 1 and 2 match.
type proposals map[proposal][]byte

type proposal struct {
	tape.Entry
	index int
}

const anyIndex = 0

func (p proposals) add(e tape.Entry, index int, command []byte) {
	p[proposal{e, index}] = command
	if other, seen := p[proposal{e, anyIndex}]; seen && !bytes.Equal(other, command) {
		command = nil
	}
	p[proposal{e, anyIndex}] = command
}

func (p proposals) find(e tape.Entry, index raft.Index) []byte {
	if command, known := p[proposal{e, int(index)}]; known {
		return command
	}
	return p[proposal{e, anyIndex}]
}
