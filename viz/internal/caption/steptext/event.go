package steptext

import (
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/caption/entrytext"
)

// event is the latest event, with the state around it.
type event struct {
	*netsim.Record
	view   *cluster.View // after the event
	before *Before
	notes  []cluster.Note

	entryIsAskedLater bool // see In
	spellsOut         bool // the clauses are for an Account, so each must make sense alone
}

// isForRunningServer reports whether the event is a message, a timer or a finished write at a server that still runs.
func (e *event) isForRunningServer() bool {
	if e.Kind == cluster.KindAction || e.Kind == netsim.Lost {
		return false
	}
	server := e.view.Server(e.owner().Server)
	return server != nil && server.Up && server.Failed == ""
}

// owner returns the server or client that the event happens to. For a message, that's the receiver.
func (e *event) owner() script.Endpoint { return script.EndpointAt(e.Node) }

// sender returns the sender of the event's message.
func (e *event) sender() script.Endpoint { return script.EndpointAt(e.Peer) }

// message returns the message that arrives or is lost.
func (e *event) message() *cluster.MessageView {
	return &cluster.MessageView{ID: e.Number, From: e.sender(), To: e.owner(), Cause: e.Cause, Payload: e.Payload}
}

// icon returns the icon of the event's message, or the zero value if it has none.
func (e *event) icon() entrytext.Icon {
	if e.Kind != netsim.Delivery && e.Kind != netsim.Lost {
		return entrytext.Icon{}
	}
	return entrytext.DescribeMessage(entrytext.In{View: e.view, AtQuestion: true}, e.message()).Icon
}

// sentBy returns the messages that a server or client sent in this event, without the network's duplicates.
func (e *event) sentBy(sender script.Endpoint) (sent []*cluster.MessageView) {
	for i := range e.view.InFlight {
		m := &e.view.InFlight[i]
		if m.ID > e.before.messages && m.From == sender && !m.Copy {
			sent = append(sent, m)
		}
	}
	return sent
}

// note returns the event's first note with the given statement, or nil.
func (e *event) note(says cluster.Statement) *cluster.Note {
	if i := slices.IndexFunc(e.notes, func(n cluster.Note) bool { return n.Says == says }); i >= 0 {
		return &e.notes[i]
	}
	return nil
}

// remarks returns the narration of what the state alone doesn't show: a membership change's progress, a torn write,
// and a machine that broke its contract.
func (e *event) remarks() string {
	var sentences []string
	for i := range e.notes {
		switch n := &e.notes[i]; n.Says {
		case cluster.SaysMembershipChange, cluster.SaysTransferRefused, cluster.SaysTornWrite, cluster.SaysMachineStopped:
			sentences = append(sentences, n.Text+".")
		}
	}
	return strings.Join(sentences, " ")
}
