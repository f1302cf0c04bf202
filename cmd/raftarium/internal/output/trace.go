package output

import (
	"bufio"
	"cmp"
	"encoding/json"
	"io"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Trace writes events as JSON lines, in the format of `run --trace`.
type Trace struct {
	buf *bufio.Writer
	enc *json.Encoder
	err error // the first error
}

// NewTrace returns a Trace that writes to w. Call Flush at the end.
func NewTrace(w io.Writer) *Trace {
	b := bufio.NewWriterSize(w, 1<<16)
	enc := json.NewEncoder(b)
	enc.SetEscapeHTML(false)
	return &Trace{buf: b, enc: enc}
}

// traceLine is one event in a trace file.
type traceLine struct {
	ID    netsim.EventID `json:"id"`
	Cause netsim.EventID `json:"cause,omitempty"`
	// At is the virtual time in nanoseconds. Sent is the time at which a message was sent.
	At   netsim.Time `json:"at"`
	Kind string      `json:"kind"`
	Node string      `json:"node,omitempty"`
	Peer string      `json:"peer,omitempty"`
	Sent netsim.Time `json:"sent,omitempty"`
	// Message is the message number, as used by the "drop" action.
	Message netsim.EventID `json:"message,omitempty"`
	Text    string         `json:"text"`
}

// Write writes one event. Any error is deferred until Flush.
func (t *Trace) Write(r *netsim.Record) {
	if t.err != nil {
		return
	}
	t.err = t.enc.Encode(traceLine{
		ID: r.ID, Cause: r.Cause, At: r.At, Kind: kindName(r.Kind),
		Node: nodeName(r.Node), Peer: nodeName(r.Peer),
		Sent: r.Sent, Message: r.Number, Text: cluster.Describe(r),
	})
}

// Flush writes the buffered events and returns the first error encountered.
func (t *Trace) Flush() error { return cmp.Or(t.err, t.buf.Flush()) }

func kindName(k netsim.Kind) string {
	switch k {
	case cluster.KindStart:
		return "start"
	case cluster.KindAction:
		return "action"
	}
	return k.String()
}

// nodeName returns the name of the server or client at a network node, or "" for node 0.
func nodeName(n netsim.NodeID) string {
	if n == 0 {
		return ""
	}
	return script.EndpointAt(n).String()
}
