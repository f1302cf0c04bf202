package cluster

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/raft"
)

// stepPlayer is the step of a node in a recording. As after any step, the caller then carries out the effects in out.
// But the recording, and not the simulation, decides when a message arrives and when a write ends. So stepPlayer
// carries out these effects itself, and removes them from out.
func (w *World) stepPlayer(s *server, ev raft.Event, out *raft.Effects) {
	switch ev.(type) {
	case *raft.Saved: // the end of a pause reports even quiet saves, and the recording has no step for that
		return
	case *raft.Start:
		s.raft = w.code.Playback.Start(s.id, w.sim.Now())
	}
	player := s.raft.(Player)
	player.Step(ev, out)
	remarks := player.Remarks()

	w.sendRecorded(s, player, out.Sends, remarks.Copies)
	out.Sends = out.Sends[:0]

	if remarks.Synced > s.durable {
		// The write that ends now may include the saves of this step, so they must be requested first. If the
		// step has Save 7 and Synced is 7, the caller would request that save only after it had become durable.
		if valid := w.saveAndSetTimers(s, out); !valid {
			return // the server has been stopped for a save or a timer that breaks the contract
		}
		out.Saves = out.Saves[:0]
		out.Timers = out.Timers[:0]
		w.makeDurable(s, remarks.Synced)
	}

	for _, t := range remarks.Replies {
		w.sendRecordedReply(s, t)
	}
	w.reportRemarks(s, &remarks)
}

// sendRecorded puts messages on the network with their recorded latencies and losses. copies has the positions of
// those that the network has duplicated, in increasing order.
func (w *World) sendRecorded(s *server, player Player, sends []raft.Send, copies []int) {
	for i, snd := range sends {
		to := serverNode(snd.To)
		digest := uint64(snd.Msg.MessageTerm())
		latency, lostAfter := player.Flight(snd.Msg)
		if len(copies) > 0 && copies[0] == i {
			copies = copies[1:]
			w.sim.SendRecordedCopy(s.node, to, snd.Msg, digest, w.event, latency, lostAfter)
		} else {
			w.sim.SendRecorded(s.node, to, snd.Msg, digest, w.event, latency, lostAfter)
		}
	}
}

// reportRemarks passes the texts of a recorded step to the narration, and its failure to the judge.
func (w *World) reportRemarks(s *server, remarks *Remarks) {
	for _, text := range remarks.Notes {
		w.obs.remarked(s.id, text)
	}
	for _, text := range remarks.Evidence {
		w.obs.remarked(s.id, text)
		note := narration.Note{ID: w.event, At: w.sim.Now(), Server: s.id, Line: text}
		w.evidence = append(slices.Clip(w.evidence), publicNote(&note)) // clones share the list
	}
	if remarks.Failure != nil {
		w.judge.Adopt(*remarks.Failure)
		w.judge.AdoptProof(w.code.Playback.Contradiction, remarks.Failure.Text+".")
	}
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
func (w *World) sendRecordedReply(s *server, t *Transit) {
	r := t.Payload.(*kv.Reply)
	_, isRequest := w.currentEvent.Payload.(*kv.Request)
	answersAtOnce := isRequest && w.currentEvent.Kind == netsim.Delivery
	if r.Duplicate && answersAtOnce {
		w.obs.answeredFromSession(s, r)
	} else if r.By != kv.ReadsByLog {
		w.obs.readServed(s, r)
	}
	w.sim.SendRecorded(s.node, clientNode(r.Client), r, r.Seq, w.event, t.Latency, t.LostAfter)
}
