package recording

import (
	"bytes"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// commands makes log entries from those of the tape, which have only a text for their command.
//
//	the entry                                     its Data
//	of a real process                             the text without its first byte, which is the Kind
//	of a lab                                      a label, which only displays the text
//	of a lab, with the Propose of an operation    the encoded kv.Command, so that explanations find the operation
//
// All logs share these slices, and nobody changes them.
type commands struct {
	playback *cluster.Playback
	budget   *budget

	labels    map[string][]byte // by the text on the tape
	proposals proposals
	replaced  map[commandID][]byte // the label that each encoded command replaces
}

// commandID is the address of the first byte of an encoded command. Each Propose gets a slice of its own, because
// two with equal bytes may have different texts. playback.Texts uses the same key.
type commandID = *byte

func newCommands(p *cluster.Playback, b *budget) *commands {
	return &commands{playback: p, budget: b, labels: map[string][]byte{}, proposals: proposals{}, replaced: map[commandID][]byte{}}
}

// entry returns the entry of a log at an index.
func (c *commands) entry(e tape.Entry, index raft.Index) raft.Entry {
	made := raft.Entry{Term: toTerm(e.Term), Index: index, Data: c.label(e.Command)}
	if c.playback.Real() && len(made.Data) > 0 {
		made.Kind = raft.EntryKind(made.Data[0])
		made.Data = made.Data[1:]
	}
	if command := c.proposals.find(e, index); command != nil {
		made.Data = command
	}
	return made
}

// label returns the shared bytes for a text of the tape. The text of a real process needs no conversion.
func (c *commands) label(text string) []byte {
	c.budget.spend(1 + textWork(len(text)))
	if c.budget.exhausted() {
		return nil // the file will be refused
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

// labelOf returns the label of a lab's entry, even if its Data is an encoded command.
func (c *commands) labelOf(e *raft.Entry) []byte {
	if label, isEncoded := c.replaced[&e.Data[0]]; isEncoded {
		return label
	}
	return e.Data
}

// findProposals reads a whole tape before any entry is made, because a Propose follows its entry.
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

// addProposal handles a Propose. call is nil if the tape lacks its operation.
func (c *commands) addProposal(e *tape.Event, call *tape.Operation) {
	var command []byte
	if call != nil {
		command = new(commandOf(call)).AppendTo(nil)
		c.playback.Texts[&command[0]] = c.budget.visible(e.Text)
		c.replaced[&command[0]] = c.label(e.Text)
	}
	c.budget.spend(1 + textWork(len(command)+len(e.Text)))
	c.proposals.add(tape.Entry{Term: e.Op.Term, Command: e.Text}, e.Op.Index, command)
}

// proposals has the encoded commands of entries. A nil command means that the entry keeps its label.
//
// A Raft that hides its no-ops has other indexes than its service, so each command is also stored under anyIndex.
// If "x" is proposed at index 1, an entry "x" of that term gets this command at any index. If another operation
// proposes "x" at index 2 in the same term, only the indexes 1 and 2 get a command.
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
