package cluster

import (
	"slices"

	"raftarium/raft"
)

// A node asks for a durable write with a raft.Save, and marks the effects that must wait for it. For example,
// a follower saves new entries, and its reply waits for that save. The world checks the save and starts the
// write. When the disk is done, makeDurable stores the save, and releaseEffects sends the reply. A crash
// before that loses both.

// save starts a durable write. If the save is invalid, it stops the server and returns false.
func (w *World) save(s *server, sv *raft.Save) bool {
	base, last := s.lastBase, s.lastLog
	onlyWritesEntries := sv.Seq == s.lastSave+1 && sv.Snapshot == nil && sv.From > base && sv.From <= last+1
	if !onlyWritesEntries {
		var ok bool
		base, last, ok = w.checkSave(s, sv)
		if !ok {
			return false
		}
	}
	for i := range sv.Entries {
		if want := sv.From + raft.Index(i); sv.Entries[i].Index != want {
			w.fail(s, "saves an entry of index %d in place %d", sv.Entries[i].Index, want)
			return false
		}
	}

	w.obs.saving(s, sv)
	s.lastSave = sv.Seq
	s.lastBase = base
	s.lastLog = last
	if sv.From > 0 {
		s.lastLog = sv.From + raft.Index(len(sv.Entries)) - 1
	}
	w.judge.Saving(s.id, sv)

	s.saves = extendByOne(s.saves)
	s.saves[len(s.saves)-1] = *sv
	if !w.code.Playback.Real() { // see Remarks.Synced
		w.sim.Write(s.node, uint64(sv.Seq), w.event)
	}
	return true
}

// checkSave validates a save that is not a plain write of entries. It returns the new snapshot
// index, and the last log index before sv.Entries are added. If the save is invalid, it stops
// the server and returns false.
func (w *World) checkSave(s *server, sv *raft.Save) (base, last raft.Index, ok bool) {
	switch {
	case sv.Seq != s.lastSave+1:
		w.fail(s, "numbers a save %d; the next one is %d", sv.Seq, s.lastSave+1)
		return 0, 0, false
	case sv.From == 0 && len(sv.Entries) > 0:
		w.fail(s, "saves entries without saying from where (Save.From is 0)")
		return 0, 0, false
	case sv.Snapshot != nil && sv.Snapshot.Index == 0 && w.code.Playback == nil: // a recorded server can lose its snapshot
		w.fail(s, "saves a snapshot of index 0, but a snapshot covers at least entry 1")
		return 0, 0, false
	}

	base, last = s.lastBase, s.lastLog
	if sv.Snapshot != nil {
		i := sv.Snapshot.Index
		if i < base && sv.From != i+1 {
			w.fail(s, "saves a snapshot of index %d in place of one of index %d, and leaves a gap behind it", i, base)
			return 0, 0, false
		}
		base = i
		last = max(last, i)
		if i < s.lastBase { // an older snapshot replaces the whole log
			last = i
		}
	}

	switch {
	case sv.From > last+1:
		w.fail(s, "saves entries from %d, but its log ends at %d", sv.From, last)
		return 0, 0, false
	case sv.From > 0 && sv.From <= base:
		w.fail(s, "saves entries from %d, but its snapshot covers the log up to %d", sv.From, base)
		return 0, 0, false
	}
	return base, last, true
}

// makeDurable makes saves durable, up to seq.
func (w *World) makeDurable(s *server, seq raft.SaveSeq) {
	n := 0
	quiet := true // the node needs no event Saved for any of these saves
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

// reportSaved releases the effects that waited for the disk, and informs the node. The caller must
// recover from a panic of the machine.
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
		w.limitSaveLoop(s, uint64(s.lastSave-earlierSave))
	}
}

// releaseEffects carries out the effects whose saves are durable. If one of them stops the server, the
// rest is lost.
func (w *World) releaseEffects(s *server) {
	if len(s.heldApplies) > 0 {
		n := 0
		for ; s.up && n < len(s.heldApplies) && s.heldApplies[n].after <= s.durable; n++ {
			w.apply(s, s.heldApplies[n].snapshot, s.heldApplies[n].entries)
		}
		if s.up {
			s.heldApplies = dropFirst(s.heldApplies, n)
		}
	}
	if len(s.heldAnswers) > 0 {
		w.releaseAnswers(s)
	}

	n := 0 // number of messages that still wait
	for i := 0; s.up && i < len(s.heldSends); i++ {
		if h := &s.heldSends[i]; h.After <= s.durable {
			w.send(s, h.To, h.Msg, h.cause)
		} else {
			s.heldSends[n] = *h
			n++
		}
	}
	if s.up {
		s.heldSends = s.heldSends[:n]
	}
	w.passToNode(s)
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

// extendByOne extends a list by one element, which the caller must overwrite. This avoids the copy
// that append makes.
func extendByOne[T any](list []T) []T {
	if n := len(list); n < cap(list) {
		return list[:n+1]
	}
	var zero T
	return append(list, zero)
}

// dropFirst returns a list without its first n elements.
func dropFirst[T any](list []T, n int) []T {
	if n == len(list) {
		return list[:0] // the common case
	}
	return list[:copy(list, list[n:])]
}
