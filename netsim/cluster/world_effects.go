package cluster

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/raft"
)

// carryOutEffects carries out the effects of a node's step, then reads its new status. An effect that breaks the
// contract stops the server and discards the remaining effects.
//
// The helpers are deliberately not inlined. In Go's WebAssembly output, jumps cost more in larger functions, and
// engines optimise large functions late. The module doesn't use profile-guided optimisation, which would inline the
// rare cases again.
func (w *World) carryOutEffects(s *server) {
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

// saveAndSetTimers starts a step's saves and sets its timers. If one is invalid, it stops the server and returns false.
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

// minTimer is the lowest allowed maximum for a timer's range. Zero-length timers could fire forever without time
// advancing.
const minTimer = time.Microsecond

// isValidTimeout reports whether a machine may ask for a timer within this range.
func isValidTimeout(r netsim.Range) bool { return r.Min >= 0 && r.Max >= r.Min && r.Max >= minTimer }

// setTimer sets or cancels a timer. If t is invalid, it stops the server and returns false.
func (w *World) setTimer(s *server, t *raft.Timer) bool {
	if t.Key == raft.TimerElection {
		w.progress.noteElectionTimer(&w.system, s, t)
	}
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
	w.fail(s, "set the timer %q to %v..%v, but the minimum must not be negative, and the maximum must be at least the minimum and at least %v",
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
		// Entries must not overtake those already waiting.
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
		w.fail(s, "waited for save %d, which it never asked for; its last save is %d", after, s.lastSave)
	}
	return s.up
}

// sendAll sends a step's messages, or holds them until their save is durable. It returns false if the server is down or
// has to be stopped for an invalid message.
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

// refuseSend stops a server for sending an invalid message, unless it is already down.
func (w *World) refuseSend(s *server, snd *raft.Send) {
	if !w.checkSaveRequested(s, snd.After) {
		return
	}
	if snd.Msg == nil {
		w.fail(s, "sent a nil message (Send.Msg) to %s", snd.To)
		return
	}
	if snd.To == raft.None {
		w.fail(s, "sent %s to 0, which isn't a server: IDs start at 1", snd.Msg.Kind())
		return
	}
	w.fail(s, "sent %s to %s, which is not another server in the cluster", snd.Msg.Kind(), snd.To)
}

// send reports a node's message to the checkers and puts it on the network.
func (w *World) send(s *server, to raft.ID, m raft.Message, cause netsim.EventID) {
	if w.sim.Pending() > floodWatchThreshold && !w.limitFlood(s) {
		return
	}
	w.judge.Sent(s.id, to, m)
	if w.cfg.Bandwidth != 0 {
		w.sendLimited(s, to, m, cause)
		return
	}
	w.sim.Send(s.node, serverNode(to), m, w.digests.ofMessageCached(m), cause)
}

// sendLimited queues a message on a bandwidth-limited link.
func (w *World) sendLimited(s *server, to raft.ID, m raft.Message, cause netsim.EventID) {
	digest := w.digests.ofMessageCached(m)
	oldMaxLatency := w.sim.MaxLatency()
	size := len(w.digests.encode(m))
	w.sim.SendSized(s.node, serverNode(to), m, digest, size, cause)
	if w.sim.MaxLatency() != oldMaxLatency { // the timing requirement depends on the largest message
		w.progress.update(&w.system)
	}
}

// limitFlood counts a message that a node sends into a crowded network, and stops a node that
// exceeds maxFloodMessages. It returns false if the node was stopped or the network is full.
//
//go:noinline
func (w *World) limitFlood(s *server) bool {
	window := min(max(w.cfg.Timing.Heartbeat, time.Millisecond), 100*time.Millisecond)
	if sent := s.flood.count(w.sim.Now(), window); sent > maxFloodMessages {
		w.fail(s, "flooded the network: it sent more than %d messages within %v%s", maxFloodMessages, window, describeFlood(w.sim, s))
		return false
	}
	if w.sim.Pending() <= networkCapacity {
		return true
	}

	w.obs.messageDiscarded()
	if !w.progress.networkFull {
		w.progress.networkFull = true
		w.obs.networkOverflowed()
		w.progress.update(&w.system) // progress is no longer required
	}
	return false
}

// A node asks for a durable write with a raft.Save, and marks the effects that must wait for it. For example,
// a follower saves new entries, and its reply waits for that save. The world checks the save and starts the
// write. When the disk is done, makeDurable stores the save, and releaseEffects sends the reply. A crash
// before that loses both.

// save starts a durable write. If the save is invalid, it stops the server and returns false.
func (w *World) save(s *server, sv *raft.Save) bool {
	base, last := s.logAfterSnapshot(sv.Snapshot)
	if err := checkSave(&w.code, s, sv, base, last); err != nil {
		w.fail(s, "%v", err)
		return false
	}

	w.obs.saving(s, sv)
	if sv.Snapshot != nil {
		w.requests.act(nodeSnapshot)
	}
	s.lastSave = sv.Seq
	s.lastBase = base
	s.lastLog = last
	if sv.From > 0 {
		s.lastLog = sv.From + raft.Index(len(sv.Entries)) - 1
	}
	w.judge.Saving(s.id, sv)

	s.saves = extendByOne(s.saves)
	s.saves[len(s.saves)-1] = *sv
	if !w.code.Playback.Real() { // in a real recording, the recording says when the write ends
		w.sim.Write(s.node, uint64(sv.Seq), w.event)
	}
	return true
}

// checkSave returns an error, worded to follow the server's name, if sv breaks the contract. base and last come from
// logAfterSnapshot.
func checkSave(code *Code, s *server, sv *raft.Save, base, last raft.Index) error {
	switch {
	case sv.Seq != s.lastSave+1:
		return fmt.Errorf("gave a save the number %d, but the next number must be %d", sv.Seq, s.lastSave+1)
	case sv.From == 0 && len(sv.Entries) > 0:
		return errors.New("saved entries with Save.From set to 0, but From must be the first entry's index")
	case sv.Snapshot != nil && base == 0 && code.Playback == nil: // a recorded server can lose its snapshot
		return errors.New("saved a snapshot at index 0, but a snapshot must cover at least entry 1")
	case base < s.lastBase && sv.From != base+1:
		return fmt.Errorf("saved a snapshot at index %d to replace one at index %d, which leaves a gap in its log", base, s.lastBase)
	case sv.From > last+1:
		return fmt.Errorf("saved entries from index %d on, but its log ends at %d", sv.From, last)
	case sv.From > 0 && sv.From <= base:
		return fmt.Errorf("saved entries from index %d on, but its snapshot covers the log up to %d", sv.From, base)
	}

	for i := range sv.Entries {
		if want := sv.From + raft.Index(i); sv.Entries[i].Index != want {
			return fmt.Errorf("saved an entry with Index %d at position %d in its log", sv.Entries[i].Index, want)
		}
	}
	return nil
}

// makeDurable completes the pending saves up to and including seq.
func (w *World) makeDurable(s *server, seq raft.SaveSeq) {
	n := 0
	quiet := true // none of these saves needs a Saved event
	for n < len(s.saves) && s.saves[n].Seq <= seq {
		w.store(s, &s.saves[n])
		quiet = quiet && s.saves[n].Quiet
		n++
	}
	s.saves = dropFirst(s.saves, n)
	s.durable = seq
	w.judge.Saved(s.id, seq)

	switch {
	case w.sim.Paused(s.node):
		// The node learns of the saves when it resumes.
	case quiet:
		s.reportedSave = seq
		w.releaseEffects(s)
	default:
		w.reportSaved(s)
	}
}

// store carries out a save and adds it to the digest. It omits the entries' data, which the message digests cover.
//
// Each shift packs two small numbers into one word, to save a Fold. Stored runs depend on the digest, so this formula
// must not change.
func (w *World) store(s *server, sv *raft.Save) {
	h := netsim.Fold(w.digest, uint64(sv.State.Term)<<8^uint64(sv.State.Vote))
	if n := len(sv.Entries); n > 0 {
		h = netsim.Fold(h, uint64(sv.Entries[n-1].Term)<<16^uint64(n))
	}
	if sv.Snapshot != nil {
		h = netsim.Fold(netsim.Fold(h, uint64(sv.Snapshot.Index)), netsim.Digest(sv.Snapshot.Data))
	}
	w.digest = netsim.Fold(h, uint64(sv.From)<<8^uint64(s.id))

	w.obs.storing(s, sv)
	s.disk.store(w.chunkPool, sv)
}

// reportSaved releases the effects that waited for the disk, and informs the node. The caller must recover if the
// machine panics.
func (w *World) reportSaved(s *server) {
	s.reportedSave = s.durable
	w.releaseEffects(s)
	if !s.up {
		return
	}

	earlierSave := s.lastSave
	w.evSaved.Seq = s.reportedSave
	w.driveRaft(s, &w.evSaved)
	if s.lastSave > earlierSave && s.up {
		if err := s.saveLoop.count(&w.system, s, uint64(s.lastSave-earlierSave)); err != nil {
			w.fail(s, "%v", err)
		}
	}
}

// releaseEffects carries out the held effects whose saves are now durable. If one stops the server, the rest are
// discarded.
//
// Stopping the server empties all three lists of held effects, so each loop must allow for that. The lists can't grow
// in the meantime, because the node doesn't step until passToNode.
func (w *World) releaseEffects(s *server) {
	if len(s.heldApplies) > 0 {
		w.releaseApplies(s)
	}
	if len(s.heldAnswers) > 0 {
		w.releaseAnswers(s)
	}

	waiting := 0 // messages still held, compacted to the front
	for i := 0; s.up && i < len(s.heldSends); i++ {
		if held := &s.heldSends[i]; held.After <= s.durable {
			w.send(s, held.To, held.Msg, held.cause)
		} else {
			s.heldSends[waiting] = *held
			waiting++
		}
	}
	if s.up {
		s.heldSends = s.heldSends[:waiting]
	}
	w.passToNode(s)
}

// releaseApplies applies held entries in order, stopping at the first batch that must still wait.
func (w *World) releaseApplies(s *server) {
	released := 0
	for _, held := range s.heldApplies {
		if held.after > s.durable {
			break
		}
		w.apply(s, held.snapshot, held.entries)
		if !s.up {
			return
		}
		released++
	}
	s.heldApplies = dropFirst(s.heldApplies, released)
}

// releaseAnswers passes on the answers whose saves are durable. It removes each one first, because passing
// it on may stop the server, which empties the list.
func (w *World) releaseAnswers(s *server) {
	for i := 0; i < len(s.heldAnswers); {
		a := s.heldAnswers[i]
		if a.After > s.durable {
			i++
			continue
		}
		s.heldAnswers = slices.Delete(s.heldAnswers, i, i+1)
		w.answer(s, &a)
	}
}
