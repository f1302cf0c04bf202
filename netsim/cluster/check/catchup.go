package check

import "raftarium/raft"

// A follower that is far behind may need any time to catch up, so each of its steps restarts a bound (see
// followers.go). A step must take the follower further than it has been in the same repair. It is not enough
// to compare with the last message, because a repair can run in a circle. Example: S3 refuses at the indices
// 500, 499 and so on down to 490. A bug then sends the leader back to 500. Only the first round has steps.
//
// These are the steps:
//
//   - The follower enters a new term.
//   - It refuses an AppendEntries at a lower index than all earlier ones.
//   - It has more bytes of a snapshot than before, or the first ones of a later snapshot.
//   - It stores entries up to a higher index than before. A Save that leaves its log as it is does not count.
//
// A correct leader may have to repeat such steps, so a new repair begins with a new term, with a fault, or
// when the follower has stored more. Example: S3 refuses down to index 100, and then stores the entries up to
// 500. It misses the next ones, so the same leader goes back from 900 to 500.

// catchUp counts the steps of a follower.
type catchUp struct {
	stores     uint64 // number of steps in which it has stored entries
	otherSteps uint64

	term   raft.Term // the latest one in its Saves and replies
	logEnd uint64    // chain hash of its log at the last call of recordLog
	// stored and acknowledged are the highest indices since the last new term or fault. An unfinished Raft
	// saves nothing, so only its replies show that it has stored more.
	stored, acknowledged raft.Index

	// The other fields describe the present repair. Its first refusal sets refused, and its first chunk the
	// position in a snapshot.
	hasRefused, hasChunk bool
	refused              raft.Index // the lowest
	snapshotIndex        raft.Index
	snapshotBytes        uint64
}

// restart forgets how far the follower has got, after a new term or a fault.
func (c *catchUp) restart() {
	c.stored = 0
	c.acknowledged = 0
	c.beginRepair()
}

func (c *catchUp) beginRepair() {
	c.hasRefused = false
	c.hasChunk = false
}

// recordTerm records the follower's term.
func (c *catchUp) recordTerm(term raft.Term) {
	if term > c.term {
		c.term = term
		c.otherSteps++
		c.restart()
	}
}

// recordAcknowledgement records that the follower accepts an AppendEntries.
func (c *catchUp) recordAcknowledgement(m *raft.AppendEntriesReply) {
	c.recordTerm(m.Term)
	if m.Term == c.term && m.Index > c.acknowledged {
		c.acknowledged = m.Index
		c.beginRepair()
	}
}

// recordRefusal records that the follower refuses an AppendEntries.
func (c *catchUp) recordRefusal(m *raft.AppendEntriesReply) {
	c.recordTerm(m.Term)
	isLowest := !c.hasRefused || m.Index < c.refused
	if m.Term == c.term && !m.RefusesTerm() && isLowest {
		c.hasRefused = true
		c.refused = m.Index
		c.otherSteps++
	}
}

// recordChunk records the follower's reply to a chunk of a snapshot.
func (c *catchUp) recordChunk(m *raft.InstallSnapshotReply) {
	c.recordTerm(m.Term)
	isLater := !c.hasChunk || m.LastIndex > c.snapshotIndex
	hasMore := m.LastIndex == c.snapshotIndex && m.Have > c.snapshotBytes
	if m.Term == c.term && (isLater || hasMore) {
		c.hasChunk = true
		c.snapshotIndex = m.LastIndex
		c.snapshotBytes = m.Have
		c.otherSteps++
	}
}

// recordLog records whether a server has stored more since the last call. A shorter log can be a step too,
// because the first entry of a new leader may replace many old ones.
func (j *Judge) recordLog(s *server) {
	c := &s.catchUp
	c.recordTerm(s.term)
	last := s.requested.len()
	end := j.chain(&s.requested, last)
	if end != c.logEnd && raft.Index(last) > c.stored {
		c.stored = raft.Index(last)
		c.stores++
		c.beginRepair()
	}
	c.logEnd = end
}
