package cluster

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/raft"
)

// Uninterpreted is the status of a recorded reply whose meaning is unknown. Its Value has the
// fields of the reply as a text.
const Uninterpreted = mark.Uninterpreted

// ClientPlayer is a client that repeats recorded steps. Its clones are ClientPlayers too.
type ClientPlayer interface {
	kv.Client
	// Played returns the last step. It replaces the effects.
	Played() *ClientStep
}

// ClientStep is a recorded step of a client. Each part is optional.
type ClientStep struct {
	Call    *kv.Command
	Request *Transit
	Result  *kv.Result    // Expired means that the operation ends without a result
	Wait    time.Duration // until the next step; 0 if a reply causes it
}

// Transit is a recorded *kv.Request or *kv.Reply with its fate, as in Player.Flight.
type Transit struct {
	Payload            any
	Server             raft.ID
	Latency, LostAfter time.Duration
}

// stepClientPlayer is the step of a client in a recording.
func (w *World) stepClientPlayer(c *client, ev kv.ClientEvent) {
	if _, unrecorded := ev.(*kv.SetServers); unrecorded {
		return
	}
	c.m.Step(ev, &w.clientOut)
	step := c.m.(ClientPlayer).Played()

	if call := step.Call; call != nil {
		c.outstanding = append(c.outstanding, operation{op: call.Op, seq: call.Seq, since: w.sim.Now()})
		w.judge.Invoked(c.id, call.Op)
		w.judge.Requested(c.id, raft.None, &kv.Request{Command: *call})
	}
	if t := step.Request; t != nil {
		r := t.Payload.(*kv.Request)
		w.obs.requested(c, &kv.ClientSend{To: t.Server, Req: r})
		w.sim.SendRecorded(c.node, serverNode(t.Server), r, r.Seq, w.event, t.Latency, t.LostAfter)
	}
	if r := step.Result; r != nil && r.Expired {
		c.takeFinished(r.Seq, w.window())
		c.recordGiveUp()
		w.judge.Abandoned(c.id, r.Seq)
	} else if r != nil {
		w.finishOperation(c, r)
	}
	if step.Wait > 0 {
		w.sim.SetTimer(c.node, mark.TimerClientPlayback, netsim.Range{Min: step.Wait, Max: step.Wait}, w.event)
	}
}

// sendRecordedReply sends a reply of a server in a recording.
func sendRecordedReply(sys *system, obs *observer, s *server, t *Transit) {
	r := t.Payload.(*kv.Reply)
	_, isRequest := sys.currentEvent.Payload.(*kv.Request)
	answersAtOnce := isRequest && sys.currentEvent.Kind == netsim.Delivery
	if r.Duplicate && answersAtOnce {
		obs.answeredFromSession(s, r)
	} else if r.By != kv.ReadsByLog {
		obs.readServed(s, r)
	}
	sys.sim.SendRecorded(s.node, clientNode(r.Client), r, r.Seq, sys.event, t.Latency, t.LostAfter)
}
