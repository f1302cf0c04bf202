package cluster

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/mark"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// stepPlayer steps a node in a recording. As usual, the caller then carries out the effects in out. But the recording,
// not the simulation, decides when messages arrive and writes complete, so stepPlayer handles those effects itself and
// removes them from out.
func (w *World) stepPlayer(s *server, ev raft.Event, out *raft.Effects) {
	switch ev.(type) {
	case *raft.Saved: // resuming reports even quiet saves, which have no recorded step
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
		// The completing write may include this step's saves, so request them first. Otherwise, given Save 7 and Synced
		// 7, the caller would request the save after it had become durable.
		if valid := w.saveAndSetTimers(s, out); !valid {
			return // an invalid save or timer stopped the server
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

// sendRecorded sends messages with their recorded latencies and losses. copies holds the ascending indexes of the
// network duplicates.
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

// reportRemarks passes a recorded step's notes and evidence to the narration, and any failure to the checkers.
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

// stepClientPlayer steps a client in a recording.
func (w *World) stepClientPlayer(c *client, ev kv.ClientEvent) {
	if _, unrecorded := ev.(*kv.SetServers); unrecorded {
		return
	}
	c.machine.Step(ev, &w.clientOut)
	step := c.machine.(ClientPlayer).Played()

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

func (w *World) sendRecordedReply(s *server, t *Transit) {
	r := t.Payload.(*kv.Reply)
	_, isRequest := w.currentEvent.Payload.(*kv.Request)
	answersAtOnce := isRequest && w.currentEvent.Kind == netsim.Delivery
	if r.Duplicate && answersAtOnce {
		w.obs.answeredFromSession(s, r)
	} else if r.By != kv.ReadsByLog {
		w.obs.readServed(s, r)
	}
	w.sim.SendRecorded(s.node, script.ClientNode(r.Client), r, r.Seq, w.event, t.Latency, t.LostAfter)
}
