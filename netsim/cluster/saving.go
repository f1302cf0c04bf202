package cluster

import (
	"errors"
	"fmt"
	"slices"

	"raftarium/raft"
)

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
	s.lastSave = sv.Seq
	s.lastBase = base
	s.lastLog = last
	if sv.From > 0 {
		s.lastLog = sv.From + raft.Index(len(sv.Entries)) - 1
	}
	w.judge.Saving(s.id, sv)

	s.saves = extendByOne(s.saves)
	s.saves[len(s.saves)-1] = *sv
	if !w.code.Playback.Real() { // a recording of real servers says itself when the write ends
		w.sim.Write(s.node, uint64(sv.Seq), w.event)
	}
	return true
}

// checkSave returns an error if a save breaks the contract. Its text follows the name of the server. base and last are
// the results of logAfterSnapshot.
func checkSave(code *Code, s *server, sv *raft.Save, base, last raft.Index) error {
	switch {
	case sv.Seq != s.lastSave+1:
		return fmt.Errorf("numbers a save %d; the next one is %d", sv.Seq, s.lastSave+1)
	case sv.From == 0 && len(sv.Entries) > 0:
		return errors.New("saves entries without saying from where (Save.From is 0)")
	case sv.Snapshot != nil && base == 0 && code.Playback == nil: // a recorded server can lose its snapshot
		return errors.New("saves a snapshot of index 0, but a snapshot covers at least entry 1")
	case base < s.lastBase && sv.From != base+1:
		return fmt.Errorf("saves a snapshot of index %d in place of one of index %d, and leaves a gap behind it", base, s.lastBase)
	case sv.From > last+1:
		return fmt.Errorf("saves entries from %d, but its log ends at %d", sv.From, last)
	case sv.From > 0 && sv.From <= base:
		return fmt.Errorf("saves entries from %d, but its snapshot covers the log up to %d", sv.From, base)
	}

	for i := range sv.Entries {
		if want := sv.From + raft.Index(i); sv.Entries[i].Index != want {
			return fmt.Errorf("saves an entry of index %d in place %d", sv.Entries[i].Index, want)
		}
	}
	return nil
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
		if err := s.saveLoop.count(&w.system, s, uint64(s.lastSave-earlierSave)); err != nil {
			w.fail(s, "%v", err)
		}
	}
}

// releaseEffects carries out the effects whose saves are durable. If one of them stops the server, the
// rest is lost.
//
// A stop empties the three lists of held effects, so each loop must expect that. Nothing is added to them meanwhile,
// because the node makes no step before passToNode.
func (w *World) releaseEffects(s *server) {
	if len(s.heldApplies) > 0 {
		w.releaseApplies(s)
	}
	if len(s.heldAnswers) > 0 {
		w.releaseAnswers(s)
	}

	waiting := 0 // these messages move to the front of the list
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

// releaseApplies applies held entries in their order, up to the first ones that must still wait.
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

// extendByOne extends a list by one element, which the caller must overwrite. Unlike append, it makes no copy, and
// keeps an element that was there before. So a view can reuse the lists inside that element.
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
