package cluster

import (
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// heldApply is a raft.Apply that waits for a save.
type heldApply struct {
	after    raft.SaveSeq
	snapshot *raft.Snapshot
	entries  []raft.Entry
}

// heldSend is a message that waits for a save, with the event in which the node sent it.
type heldSend struct {
	raft.Send
	cause netsim.EventID
}

// carryOut carries out the effects of a node's step, and reads its new status. An effect that breaks the
// contract stops the server, and the remaining effects are lost.
//
// The parts of carryOut are not inlined. In Go's WebAssembly output, the cost of a jump grows
// with the size of its function, and engines optimise large functions late. The module has no
// profile for the compiler, because it would inline the rare cases again.
func (w *World) carryOut(s *server) {
	out := &w.raftOut
	if len(out.Saves)+len(out.Timers) > 0 && !w.saveAndSetTimers(s, out) {
		return
	}
	if len(out.Applies)+len(out.Answers) > 0 && !w.passToService(s, out) {
		return
	}
	if len(out.Sends) > 0 && !w.sendAll(s, out) {
		return
	}
	if s.up {
		w.inspect(s)
	}
}

// saveAndSetTimers asks for the saves and sets the timers of a step. It reports false if one
// of them is impossible and the server was stopped for it.
//
//go:noinline
func (w *World) saveAndSetTimers(s *server, out *raft.Effects) bool {
	for i := range out.Saves {
		if !w.save(s, &out.Saves[i]) {
			return false
		}
	}
	for i := range out.Timers {
		if !w.setTimer(s, &out.Timers[i]) {
			return false
		}
	}
	return true
}

// minTimer is the shortest timeout. Timers of length 0 could fire forever at one instant.
const minTimer = time.Microsecond

// isValidTimeout reports whether a machine may ask for a timer within this range.
func isValidTimeout(r netsim.Range) bool { return r.Min >= 0 && r.Max >= r.Min && r.Max >= minTimer }

// setTimer sets or cancels a timer. It reports false if that is impossible and
// the server was stopped for it.
func (w *World) setTimer(s *server, t *raft.Timer) bool {
	if t.Cancel {
		w.sim.CancelTimer(s.node, int(t.Key))
		return true
	}
	timeout := netsim.Range{Min: t.Min, Max: t.Max}
	if !isValidTimeout(timeout) {
		w.refuseTimer(s, t)
		return false
	}
	w.sim.SetTimer(s.node, int(t.Key), timeout, w.event)
	return true
}

// refuseTimer stops a server that requested an invalid timer.
//
//go:noinline
func (w *World) refuseTimer(s *server, t *raft.Timer) {
	w.fail(s, "asks for the timer %s within %v..%v: the minimum must not be negative, and the maximum must be at least the minimum and at least %v",
		t.Key, t.Min, t.Max, minTimer)
}

// passToService passes committed entries and answers to the service, or holds them until their save is
// durable. It returns false if the server has stopped.
//
//go:noinline
func (w *World) passToService(s *server, out *raft.Effects) bool {
	applies := out.Applies
	if len(applies) > 1 && s.sharesLog && s.canApplyTogether(&applies[0], &applies[1]) {
		w.applyTogether(s, applies[0].Entries, applies[1].Entries)
		applies = applies[2:]
	}
	for i := range applies {
		a := &applies[i]
		// Entries must not overtake those that wait already.
		if s.up && a.After <= s.durable && len(s.heldApplies) == 0 {
			w.apply(s, a.Snapshot, a.Entries)
			continue
		}
		if !w.checkSaveRequested(s, a.After) {
			return false
		}
		s.heldApplies = append(s.heldApplies, heldApply{a.After, a.Snapshot, a.Entries})
	}

	for i := range out.Answers {
		a := &out.Answers[i]
		if s.up && a.After <= s.durable {
			w.answer(s, a)
			continue
		}
		if !w.checkSaveRequested(s, a.After) {
			return false
		}
		s.heldAnswers = append(s.heldAnswers, *a)
	}
	return true
}

// checkSaveRequested stops a server whose effect waits for a save that it never requested. It reports
// whether the server is up.
func (w *World) checkSaveRequested(s *server, after raft.SaveSeq) bool {
	if s.up && after > s.lastSave {
		w.fail(s, "waits for save %d, which it never asked for; the last one is %d", after, s.lastSave)
	}
	return s.up
}

// sendAll sends the messages of a step, at once or when their save is durable. It
// reports false if one of them cannot be sent, and the server was stopped for it or is
// down already.
//
//go:noinline
func (w *World) sendAll(s *server, out *raft.Effects) bool {
	for i := range out.Sends {
		snd := &out.Sends[i]
		wellFormed := snd.Msg != nil && snd.To != s.id && w.servers.has(snd.To)
		if !wellFormed || !s.up || snd.After > s.lastSave {
			w.refuseSend(s, snd)
			return false
		}
		if snd.After <= s.durable {
			w.send(s, snd.To, snd.Msg, w.event)
			continue
		}

		s.heldSends = extendByOne(s.heldSends)
		held := &s.heldSends[len(s.heldSends)-1]
		held.Send = *snd
		held.cause = w.event
	}
	return true
}

// refuseSend stops a server for a message that cannot be sent, if it is not down
// already.
func (w *World) refuseSend(s *server, snd *raft.Send) {
	if !w.checkSaveRequested(s, snd.After) {
		return
	}
	if snd.Msg == nil {
		w.fail(s, "sends no message (Send.Msg is nil) to %s", snd.To)
		return
	}
	w.fail(s, "sends a %s to %s, which is not another server of the cluster", snd.Msg.Kind(), snd.To)
}

// send shows a node's message to the judge, and puts it on the network.
func (w *World) send(s *server, to raft.ID, m raft.Message, cause netsim.EventID) {
	if w.sim.Pending() > crowdedEvents && !w.limitFlood(s) {
		return
	}
	w.judge.Sent(s.id, to, m)
	if w.cfg.Bandwidth != 0 {
		w.sendLimited(s, to, m, cause)
		return
	}
	w.sim.Send(s.node, serverNode(to), m, w.digests.toSend(m), cause)
}
