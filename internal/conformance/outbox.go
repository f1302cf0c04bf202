package conformance

import (
	"bytes"
	"fmt"

	"raftarium/internal/conformance/describe"
	"raftarium/internal/conformance/promise"
	"raftarium/raft"
)

// messageRule explains the usual way in which a message changes.
const messageRule = "A machine must never change a message after sending it, or the entries and bytes that it refers to, because the message may still be in flight. " +
	"The usual cause is to truncate the log with log[:n] and then append, which overwrites entries that an earlier AppendEntries shares. Use slices.Clip(log[:n])."

// outbox wraps a node, and checks after each step that its recent messages are unchanged. The world only checks messages
// that arrive, but a node usually overwrites the entries that nobody received. Clones aren't wrapped.
type outbox struct {
	raft.Machine
	sent  []sentMessage
	found *Result // shared by all nodes; receives the first failure
}

type sentMessage struct {
	raft.Send
	encoded []byte // when it was sent
}

// maxSent is the number of messages that an outbox keeps.
const maxSent = 200

// Step steps the node, and then checks its earlier messages.
func (o *outbox) Step(ev raft.Event, out *raft.Effects) {
	o.Machine.Step(ev, out)
	if o.found.Outcome == Failed {
		return
	}

	var now []byte
	for _, m := range o.sent {
		if now = m.Msg.AppendTo(now[:0]); !bytes.Equal(now, m.encoded) {
			*o.found = changedMessage(m, ev)
			return
		}
	}
	for _, send := range out.Sends {
		if send.Msg != nil {
			o.sent = append(o.sent, sentMessage{send, send.Msg.AppendTo(nil)})
		}
	}
	o.sent = o.sent[max(len(o.sent)-maxSent, 0):]
}

func changedMessage(m sentMessage, ev raft.Event) Result {
	sent := fmt.Sprintf("it sent %v to %s", m.Msg.Kind(), describe.Server(m.To))
	if original, err := raft.DecodeMessage(m.encoded); err == nil {
		sent += ": " + describe.Fields(original)
	}
	return mistake{
		summary: "a server changed a message after sending it",
		situation: []promise.Line{
			{Text: "This happened to one server in a short run:"},
			{Numbered: true, Text: sent},
			{Numbered: true, Text: "later it handled " + describe.Event(ev)},
		},
		expected: "that the sent message stays the same",
		found:    "that it now has " + describe.Fields(m.Msg),
		why:      messageRule,
	}.result()
}
