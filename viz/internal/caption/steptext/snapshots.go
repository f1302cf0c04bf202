package steptext

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// This file tells the transfer of a snapshot (§7).

func tellSnapshot(s *serverStep, m *raft.InstallSnapshot) {
	s.notInFigure2 = "snapshots"
	isWhole := uint64(len(m.Data)) == m.Size
	s.setBold("%s gets %s%s's snapshot", s.name, words.Either(isWhole, "", "part of "), s.peer)
	tellLeader(s, m.Term)

	d, replied := s.decision()
	if replied {
		s.showDecision(&d)
	}
	st := &s.now.Raft
	switch {
	case replied && !d.Yes:
		s.setAnswer("refuses")
		s.tellOldTerm(&d)
	case s.installsSnapshot():
		tellInstallation(s, m)
	case s.was.commit >= m.LastIndex && st.Incoming.Index != m.LastIndex:
		s.becauseIt(fmt.Sprint("has already committed entry ", m.LastIndex), "doesn't need the snapshot")
	case st.Incoming.Index == m.LastIndex:
		s.does(fmt.Sprintf("has the first %d of %d bytes", st.Have, st.Incoming.Size))
	}
}

// tellInstallation tells that a server replaces its state with the snapshot whose last part has arrived.
func tellInstallation(s *serverStep, m *raft.InstallSnapshot) {
	if s.spellsOut { // the other account may have the arrival alone
		s.addOutcome(and, "installs the snapshot")
	} else {
		s.bold = line{subject: s.name}
		s.bold.does("installs " + s.peer + "'s snapshot")
	}
	s.does(fmt.Sprintf("takes its state up to entry %d from the snapshot", m.LastIndex))

	switch {
	case s.was.commit >= m.LastIndex:
		s.forbid(outdatedSnapshot)
	case s.firstDeleted != 0 && s.was.termAt(m.LastIndex) == m.LastTerm:
		s.does(s.untold.take(onLog)...)
		s.forbid(deletionAfterSnapshot)
	}
}

func tellSnapshotReply(s *serverStep, m *raft.InstallSnapshotReply) {
	s.notInFigure2 = "snapshots"
	if m.RefusesTerm() {
		s.setBold("%s gets a refusal from %s", s.name, s.peer)
	} else {
		s.setBold("%s hears that %s has the first %d bytes of the snapshot", s.name, s.peer, m.Have)
	}
	if tellOutdatedReply(s, m.Term) || m.RefusesTerm() {
		return
	}

	switch follower := facts.Peer(s.now, s.sender().Server); {
	case follower == nil:
	case follower.State == raft.PeerSnapshot && follower.Snapshot.Index == m.LastIndex:
		s.does(fmt.Sprintf("still needs a confirmation for %d of its %d bytes", follower.Snapshot.Size-follower.Sent, follower.Snapshot.Size))
	case follower.Match >= m.LastIndex:
		s.ignoresAs(fmt.Sprintf("has since heard that %s has entry %d", s.peer, m.LastIndex))
		s.routine = true
	}
}
