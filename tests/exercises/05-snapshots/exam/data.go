package exam

// A snapshot's bytes on disk and in messages are the student's choice. Only the service must get the plain state.

import (
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

const serviceState = spy.ServiceState

func threeVoters() raft.Config { return raft.Config{Voters: []raft.ID{1, 2, 3}} }

// snapshotRequest returns a single-chunk request whose last entry is from term 1.
func snapshotRequest(r *lab.T, term raft.Term, last raft.Index) *raft.InstallSnapshot {
	return spy.Snapshot(r.Code.Raft, term, raft.Entry{Index: last, Term: 1}, threeVoters())
}

// onDisk returns a saved snapshot that covers the entries up to last.
func onDisk(r *lab.T, last raft.Entry) *raft.Snapshot {
	return spy.SavedSnapshot(r.Code.Raft, last, threeVoters())
}

// isSavedForm reports whether saved equals want, or gives the service want's Data after a restart.
func isSavedForm(r *lab.T, saved, want *raft.Snapshot) bool {
	if saved == nil || saved.Index != want.Index || saved.Term != want.Term {
		return false
	}
	return sameSnapshot(saved, want) || spy.Format(r.Code.Raft).Restores(*saved, want.Data)
}

// reportedSize checks the size of a snapshot up to last, which may be that of the state or of its saved form.
func reportedSize(r *lab.T, st *raft.Status, last raft.Entry) spy.Field {
	want := len(serviceState)
	if st.Snapshot.Size != want {
		want = len(onDisk(r, last).Data)
	}
	return spy.Is("st.Snapshot.Size", st.Snapshot.Size, want)
}

// wholeData returns the bytes that m should carry, in whole or in part, to give a follower serviceState.
func wholeData(r *lab.T, m *raft.InstallSnapshot) string {
	if spy.Format(r.Code.Raft).Installs(m, []byte(serviceState)) {
		return string(m.Data)
	}
	return string(spy.WithData(r.Code.Raft, *m).Data)
}

// expectedData returns the part of whole that belongs at m's offset. Without the right Size, m can't be a chunk, so it
// must carry everything.
func expectedData(m *raft.InstallSnapshot, whole string) string {
	if m.Size != uint64(len(whole)) {
		return whole
	}
	rest := whole[min(m.Offset, m.Size):]
	return rest[:min(len(m.Data), len(rest))]
}
