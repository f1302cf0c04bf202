package check

import (
	"raftarium/kv"
	"raftarium/raft"
)

// Some checkers depend on a field that a machine can leave empty and still work. Such a checker never finds anything,
// so the verdict must say that it had nothing to check.
//
// An empty field proves nothing by itself: a commit index of 0 is correct until an entry is applied. So an input becomes
// due when a machine must have had something to put there, and it's omitted if it's due and no server has supplied it in
// the whole run.
//
// The other checkers read Saves, Sends and Applies, without which a Raft can't commit anything.

// Omission is a field that a checker needs, and that the code under test never filled in.
type Omission struct {
	Property Property `json:"property"` // the property that isn't checked in full
	Field    string   `json:"field"`    // such as "kv.ServerEffects.Performed"
	// Text names the missing check and the field, in words that follow "not checked:".
	Text string `json:"text"`
}

// Ignored is a request that the code under test received, and never acted on.
type Ignored struct {
	// Request is a setting that the service ignored, "snapshot" or "reads", or an event that the Raft ignored: "Compact",
	// "Read", "TransferLeadership" or "ChangeMembership".
	Request string `json:"request"`
	// Text names the request and what the code didn't do, in words that follow "ignored:".
	Text string `json:"text"`
}

// inputSet is a bitmask of the checkers' inputs.
type inputSet uint16

const (
	inputRole inputSet = 1 << iota
	inputTerm
	inputCommit
	inputMatch
	inputConfig
	inputCommand // a single unknown command spoils the model, so this input never counts as supplied
	inputPerformed
	inputApplied
	inputKeys

	// No checker needs these two, but the visualizer shows them. See Judge.Unreported.
	inputVote
	inputSessions
)

// omissions describes each input for the user.
var omissions = [...]struct {
	input inputSet
	Omission
}{
	{inputRole, Omission{LeaderTruth, "raft.Status.Role",
		"a leader's match indexes, and faults aimed at the leader, because the Raft's Inspect never sets Role to raft.Leader"}},
	{inputTerm, Omission{LeaderTruth, "raft.Status.Term",
		"a leader's match indexes, because the Raft's Inspect never sets Term"}},
	{inputCommit, Omission{CommitMonotonic, "raft.Status.Commit",
		"whether a commit index goes back, because the Raft's Inspect never sets Commit"}},
	{inputMatch, Omission{LeaderTruth, "raft.Status.Peers",
		"a leader's match indexes, because the Raft's Inspect never lists a follower's ID and Match in Peers"}},
	{inputConfig, Omission{Contract, "raft.Status.Config",
		"whether a server uses its latest configuration, because the Raft's Inspect never sets Config"}},
	{inputCommand, Omission{ExactlyOnce, "raft.Proposal.Data",
		"the servers' values and lost writes, because the Data of a proposal isn't a client's kv.Command, encoded with AppendTo"}},
	{inputPerformed, Omission{ExactlyOnce, "kv.ServerEffects.Performed",
		"whether a server executes a write twice, because the server's Step never reports a client's write in out.Performed"}},
	{inputApplied, Omission{ExactlyOnce, "kv.ServerStatus.Applied",
		"the servers' final values, because the server's Inspect doesn't set Applied to the last index that it applied"}},
	{inputKeys, Omission{ExactlyOnce, "kv.ServerStatus.Keys",
		"the servers' values, because the server's Inspect never lists any in Keys"}},
}

// maxSamples limits the extra calls of a service's Inspect, each of which lists its whole store.
const maxSamples = 8

// inputs tracks which of the checkers' inputs the machines have supplied.
type inputs struct {
	due, supplied inputSet
	samples       int // see Judge.Sample
}

func (in *inputs) require(input inputSet) { in.due |= input }
func (in *inputs) supply(input inputSet)  { in.supplied |= input }

// note records whether an input is due now, and whether a machine supplies it now.
func (in *inputs) note(input inputSet, due, supplied bool) {
	if due {
		in.require(input)
	}
	if supplied {
		in.supply(input)
	}
}

func (in *inputs) has(set inputSet) bool { return in.supplied&set == set }

func (in *inputs) omits(input inputSet) bool { return in.due&^in.supplied&input != 0 }

// needsStatus reports whether noteStatus could still learn something from server s.
func (in *inputs) needsStatus(s *server) bool {
	awaitsConfig := len(s.configs) > 1 && !in.has(inputConfig)
	return awaitsConfig || !in.has(inputRole|inputTerm|inputCommit|inputMatch|inputVote)
}

// noteStatus records the inputs in a node's status.
func (in *inputs) noteStatus(f *findings, rec *clusterRecord, s *server, st *raft.Status) {
	hasApplied := s.applied > 0 // so the cluster has had a leader, a term and a commit
	in.note(inputRole, hasApplied, st.Role == raft.Leader)
	in.note(inputTerm, hasApplied, st.Term > 0)
	in.note(inputCommit, hasApplied, st.Commit > 0)
	in.note(inputVote, st.Role != raft.Follower, st.Vote != raft.None) // a candidate votes for itself

	appliedChange := len(s.configs) > 1 && s.applied >= raft.Index(s.latestConfig().index)
	in.note(inputConfig, appliedChange, len(st.Config.Voters) > 0)

	if st.Role != raft.Leader {
		return
	}
	hasMatch := false
	for i := range st.Peers {
		hasMatch = hasMatch || (st.Peers[i].ID != raft.None && st.Peers[i].ID != s.id && st.Peers[i].Match > 0)
	}
	in.note(inputMatch, !f.unsafe && neededFollower(rec, s), hasMatch)
}

// neededFollower reports whether leader s has applied an entry of its own term that it couldn't commit alone.
func neededFollower(rec *clusterRecord, s *server) bool {
	last := rec.committed.lastIndex()
	if last == 0 || s.applied != raft.Index(last) || rec.committed.firstApplier(last).term != s.term {
		return false
	}
	return len(s.configs) == 1 && !s.latestConfig().isQuorum(bit(s.id))
}

// needsSample reports whether to inspect server s's service, because noteStore would learn something.
func (in *inputs) needsSample(m *model, s *server) bool {
	return in.samples < maxSamples && !in.has(inputPerformed|inputApplied|inputKeys) && mustHoldValues(m, s)
}

func (in *inputs) countSample() { in.samples++ }

// noteStore records the inputs in a service's status.
func (in *inputs) noteStore(f *findings, m *model, s *server, st *kv.ServerStatus) {
	hasWritten := mustHoldValues(m, s)
	in.note(inputPerformed, hasWritten, false)
	in.note(inputApplied, hasWritten, s.applied > 0 && st.Applied == s.applied)
	in.note(inputSessions, hasWritten, len(st.Sessions) > 0)

	// After a violation, the store may really be empty.
	in.note(inputKeys, hasWritten && len(f.violations) == 0, len(st.Keys) > 0)
}

// mustHoldValues reports whether server s has applied the whole committed log, which has left a value in the store.
func mustHoldValues(m *model, s *server) bool {
	return m.digest != 0 && m.accuracy == exact && s.applied == m.lastIndex()
}

// omitted returns the omissions that affect a judged property, or nil.
func (in *inputs) omitted(f *findings) (list []Omission) {
	if in.due&^in.supplied == 0 {
		return nil
	}
	for _, o := range omissions {
		if in.omits(o.input) && f.judges(o.Property) {
			list = append(list, o.Omission)
		}
	}
	return list
}
