package exam

// Graded tests call these functions to force situations that random runs rarely reach. They fail only on actual harm,
// so any safe design passes.

import (
	"raftarium/internal/conformance/promise"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// snapshotOrigins returns a follower for each way of getting a snapshot.
func snapshotOrigins(r *lab.T) []spy.Origin {
	compacted := compactedOrigin(r)
	restarted := spy.Origin{Had: "with the first two entries restored from a snapshot after a restart", Begin: func() *spy.Probe {
		return spy.Started(r.Code.Raft, compacted.Begin().Disk())
	}}
	installed := spy.Origin{Had: "with the first two entries received as a snapshot", Begin: func() *spy.Probe {
		p := spy.Fresh(r.Code.Raft)
		sendSampleSnapshot(r, p)
		p.DeliverAndWait(2, &raft.AppendEntries{Term: spy.SampleTerm, PrevIndex: 2, PrevTerm: 2, Entries: spy.SampleLog()[2:], Commit: 2})
		return p
	}}
	return []spy.Origin{matchedOrigin(r), compacted, restarted, installed}
}

// honestFollower runs [spy.ExpectHonestFollower] with and without compaction.
func honestFollower(r *lab.T) {
	matchedOrigin(r).Begin() // gives a simpler report for the commonest mistake
	spy.ExpectHonestFollower(r.Code.Raft, spy.WithoutSnapshotOf(r.Code.Raft, 5), spy.Snapshots)
	spy.ExpectHonestFollower(r.Code.Raft, afterCompaction(spy.WithoutSnapshotOf(r.Code.Raft, 5)), spy.Snapshots)
}

// passesSnapshotOn elects each kind of follower and checks the snapshot it sends to an empty server.
func passesSnapshotOn(r *lab.T) {
	for _, origin := range snapshotOrigins(r) {
		m := spy.Mismatch{
			Mistake: "a leader sent an InstallSnapshot that doesn't match its snapshot",
			Had:     "six entries, " + origin.Had,
			Got:     "the votes of a majority, and a refusal from S2, whose log is empty",
			Rule:    "The follower will replace its whole state with this snapshot. So a server must keep its snapshot's index, term and Data, no matter where that snapshot came from.",
		}
		p := origin.Begin()
		p.Replicate(2, 0, p.Elect(), func(out *spy.Effects, acknowledged raft.Index) bool {
			sent := spy.Sent[*raft.InstallSnapshot](out, 2)
			if len(sent) == 0 {
				return acknowledged > 0
			}
			for _, chunk := range sent {
				m.Compare("an InstallSnapshot", spy.Is("LastIndex", chunk.LastIndex, 2), spy.Is("LastTerm", chunk.LastTerm, 2))
				m.Compare("an InstallSnapshot", spy.Is("Data", string(chunk.Data), expectedData(chunk, wholeData(r, chunk))))
			}
			return true
		})
	}
}

// keepsVote checks that a vote survives installing a snapshot and compacting.
func keepsVote(r *lab.T) {
	log := spy.Log(1, 1, 1)
	spy.ExpectOneVote(r.Code.Raft, spy.Snapshots,
		spy.From(2, spy.Snapshot(r.Code.Raft, 2, log[1], raft.Config{Voters: []raft.ID{1, 2, 3, 4, 5}})),
		spy.From(2, &raft.AppendEntries{Term: 2, PrevIndex: 2, PrevTerm: 1, Entries: log[2:], Commit: 3}),
		&raft.Compact{Index: 3, State: []byte(serviceState)})
}

// compactsAtGivenIndex checks that a snapshot takes Compact's index, even if the node has applied more.
func compactsAtGivenIndex(r *lab.T) {
	p := spy.WithoutSnapshot(r.Code.Raft).Begin()
	if p.Applied() < 2 {
		return // not applied yet, so no service could request compaction
	}
	p.Step(&raft.Compact{Index: 1, State: []byte(serviceState)})
	disk := p.Disk()
	if disk.Snapshot == nil {
		return // other tests catch a server that never compacts
	}
	m := spy.Mismatch{Had: "six entries, with the first two applied", Got: "Compact for index 1"}
	m.Mistake = "a server would restart with a wrong state after a Compact"
	m.Rule = "The state in a Compact is the service's state at the Compact's index. So the snapshot must have that index, and all later entries must stay on disk."
	m.Compare("a disk", spy.Is("a snapshot up to index", disk.Snapshot.Index, 1), spy.Is("a log of length", len(disk.Log), 5))
}

// keepsPromises runs package promise's request, reply and transfer combinations.
func keepsPromises(r *lab.T) {
	r.Seedless(func() {
		spy.ExpectPromises(r.Code.Raft, promise.Requests(promise.Snapshots))
		spy.ExpectPromises(r.Code.Raft, promise.Replies(promise.Snapshots))
		spy.ExpectPromises(r.Code.Raft, promise.Transfers())
	})
}
