package replay

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// stateWriter writes one process's states to the tape, each as a delta from the previous state.
type stateWriter struct {
	out *tapeWriter
	id  raft.ID

	// What has been written so far.
	state      tape.State  // from the last Change
	detail     tape.Detail // from the last Details
	base, last raft.Index  // the snapshot's and the log's last indexes; base <= last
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

// writeUnsaved writes any changes from a step that no save covered. added holds the entries after w.last, which a
// leader may delay saving until it sends them.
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
		w.out.addSize(taped.Command)
	}

	w.writeDetails(st)
	w.out.emit(w.id, tape.Event{Kind: tape.Change, State: &state})
	w.state = state
	w.last = lastKept + raft.Index(len(added))
	w.changes++
}

// writeDetails writes a Details event if anything in it has changed.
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
		bits |= 1 << (id - 1) // the bit position is tapeNumber(id)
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

// entryOnTape converts a translated entry. Command holds a kind byte followed by the data.
func entryOnTape(e raft.Entry) tape.Entry {
	if _, labelled := cluster.Label(e.Data); labelled { // only the checkers treat it as a no-op
		e.Kind = raft.EntryCommand
	}
	return tape.Entry{Term: int(e.Term), Command: string(append([]byte{byte(e.Kind)}, e.Data...))}
}

// messageOnTape encodes a message without its entries, which tape readers look up in the sender's log.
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

// termRuns run-length encodes the entries' terms as (term, count) pairs, so 4, 4, 4, 7 becomes 4, 3, 7, 1.
func termRuns(entries []raft.Entry) (runs []int) {
	for i, e := range entries {
		if i == 0 || e.Term != entries[i-1].Term {
			runs = append(runs, int(e.Term), 0)
		}
		runs[len(runs)-1]++
	}
	return runs
}
