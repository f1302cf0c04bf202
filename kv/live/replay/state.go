package replay

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// stateWriter writes the states of one process to the tape, each as a difference from the one before.
type stateWriter struct {
	out *writer
	id  raft.ID

	// The process as the tape has it so far.
	state      tape.State  // of the last Change
	detail     tape.Detail // of the last Details
	base, last raft.Index  // the last indexes of the snapshot and of the log; base <= last
	changes    int         // the number of Changes since the Boot
}

// writeSave writes the state after a save as one Change.
func (w *stateWriter) writeSave(st *raft.Status, save *raft.Save) {
	if save.Snapshot != nil {
		w.base = save.Snapshot.Index
	}
	if replacesEntries := save.From > 0; replacesEntries {
		w.writeChange(st, save.From-1, save.Entries)
	} else {
		w.writeChange(st, max(w.last, w.base), nil)
	}
}

// writeUnsaved writes those changes of a step that had no save. added has the entries after w.last: a
// leader may save them only when it sends them.
func (w *stateWriter) writeUnsaved(st *raft.Status, added []raft.Entry) {
	if len(added) > 0 || !sameVolatileState(w.state, stateOnTape(st)) {
		w.writeChange(st, w.last, added)
	} else {
		w.writeDetails(st)
	}
}

// writeChange writes a state whose log is unchanged up to lastKept, and continues with added. If the snapshot
// ends at index 10 and added replaces the entries from 14 on, then lastKept is 13, Base is 10 and Keep is 3.
func (w *stateWriter) writeChange(st *raft.Status, lastKept raft.Index, added []raft.Entry) {
	state := stateOnTape(st)
	state.Base = int(w.base)
	state.Keep = int(lastKept - w.base)
	for _, e := range added {
		taped := entryOnTape(e)
		state.Entries = append(state.Entries, taped)
		w.out.count(taped.Command)
	}

	w.writeDetails(st)
	w.out.emit(w.id, tape.Event{Kind: tape.Change, State: &state})
	w.state = state
	w.last = lastKept + raft.Index(len(added))
	w.changes++
}

// writeDetails writes the details of a server if they have changed.
func (w *stateWriter) writeDetails(st *raft.Status) {
	detail := tape.Detail{
		Leader: tapeNumber(st.Leader), Votes: serverSet(st.Votes), PreVotes: serverSet(st.PreVotes),
		Voters: serverSet(st.Config.Voters), Outgoing: serverSet(st.Config.Outgoing), Learners: serverSet(st.Config.Learners),
		ConfigIndex: int(st.ConfigIndex), Base: int(st.Snapshot.Index), BaseTerm: int(st.Snapshot.Term),
	}
	if detail != w.detail {
		w.detail = detail
		w.out.emit(w.id, tape.Event{Kind: tape.Details, Detail: &detail})
	}
}

func serverSet(ids []raft.ID) (bits int) {
	for _, id := range ids {
		bits |= 1 << (id - 1) // its tapeNumber
	}
	return bits
}

// stateOnTape converts a status, without its log.
func stateOnTape(st *raft.Status) tape.State {
	state := tape.State{Term: int(st.Term), Vote: tapeNumber(st.Vote), Role: int(st.Role), Commit: int(st.Commit)}
	for _, p := range st.Peers {
		for len(state.Next) < int(p.ID) {
			state.Next = append(state.Next, 0)
			state.Match = append(state.Match, 0)
		}
		state.Next[tapeNumber(p.ID)] = int(p.Next)
		state.Match[tapeNumber(p.ID)] = int(p.Match)
	}
	return state
}

func sameVolatileState(a, b tape.State) bool {
	return a.Role == b.Role && a.Commit == b.Commit && slices.Equal(a.Next, b.Next) && slices.Equal(a.Match, b.Match)
}

// entryOnTape converts a translated entry. Its Command is the kind in one byte, and then the data.
func entryOnTape(e raft.Entry) tape.Entry {
	if _, labelled := cluster.Label(e.Data); labelled { // it is a no-op only for the judge
		e.Kind = raft.EntryCommand
	}
	return tape.Entry{Term: int(e.Term), Command: string(append([]byte{byte(e.Kind)}, e.Data...))}
}

// messageOnTape encodes a message without its entries, because a reader of the tape finds them in the sender's log.
func messageOnTape(to raft.ID, msg raft.Message) (envelope *tape.Message, text string) {
	envelope = &tape.Message{To: tapeNumber(to), Request: tape.None}
	if a, ok := msg.(*raft.AppendEntries); ok {
		envelope.Index = int(a.PrevIndex)
		envelope.Terms = termRuns(a.Entries)
		withoutEntries := *a
		withoutEntries.Entries = nil
		msg = &withoutEntries
	}
	return envelope, string(msg.AppendTo(nil))
}

// termRuns returns pairs of a term and a number of entries. The terms 4, 4, 4, 7 become 4, 3, 7, 1.
func termRuns(entries []raft.Entry) (runs []int) {
	for i, e := range entries {
		if i == 0 || e.Term != entries[i-1].Term {
			runs = append(runs, int(e.Term), 0)
		}
		runs[len(runs)-1]++
	}
	return runs
}
