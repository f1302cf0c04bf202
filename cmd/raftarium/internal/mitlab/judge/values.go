package judge

import (
	"math/bits"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file gives names to the tests on a tape's states, logs and messages that many checks need.

// A number on a tape is negative if the probe could not read the student's field, or if eraseDoubtfulFields has erased
// it. The next four functions report whether a field of a state is readable. The state may be nil.

func hasTerm(s *tape.State) bool   { return s != nil && s.Term >= 0 }
func hasRole(s *tape.State) bool   { return s != nil && s.Role >= 0 }
func hasCommit(s *tape.State) bool { return s != nil && s.Commit >= 0 }
func hasLog(s *tape.State) bool    { return s != nil && s.Base >= 0 }

// hasVoted reports whether votedFor is readable and names a server. If it is readable and empty, it is tape.None.
func hasVoted(s *tape.State) bool { return s.Vote >= 0 }

// inTerm reports whether a state, which may be nil, shows that its server is in a term.
func inTerm(s *tape.State, term int) bool { return s != nil && s.Term == term }

// isReadable reports whether the last state of a log has had a readable log.
func isReadable(log *tape.Log) bool { return log.Base >= 0 }

// isEntryTerm reports whether a number can be the term of a real entry. An unreadable term is negative, and a dummy
// entry, an unused slot and a missing entry all have the term 0.
func isEntryTerm(term int) bool { return term > 0 }

// termsDiffer reports whether the terms of two entries are both known, and are different.
func termsDiffer(a, b int) bool { return isEntryTerm(a) && isEntryTerm(b) && a != b }

// commandsDiffer reports whether the commands of two entries are both known, and are different.
func commandsDiffer(a, b string) bool { return a != "" && b != "" && a != b }

// isRequest reports whether a message is a request, and not a reply.
func isRequest(m *tape.Message) bool { return m.Request == tape.None }

// isDropped reports whether the network has lost a message at once.
func isDropped(m *tape.Message) bool { return m.Latency <= 0 }

// hasIndex reports whether the prevLogIndex, lastLogIndex or lastIncludedIndex of a request is readable.
func hasIndex(m *tape.Message) bool { return m.Index >= 0 }

// hasLeaderCommit reports whether the leaderCommit of a request is readable.
func hasLeaderCommit(m *tape.Message) bool { return m.Commit >= 0 }

// lastIndex returns the index up to which a leader's request reaches: that of its last entry, or else its
// prevLogIndex or lastIncludedIndex.
func lastIndex(m *tape.Message) int { return m.Index + m.Count() }

// lastEntry returns the last entry of a request that has entries.
func lastEntry(m *tape.Message) tape.Entry {
	return tape.Entry{Term: m.Terms[len(m.Terms)-2], Command: m.Last} // Terms has pairs of a term and a count
}

// prevEntryConflicts reports whether a log has an entry at a request's prevLogIndex with another term than prevLogTerm.
func prevEntryConflicts(log *tape.Log, m *tape.Message) bool {
	entry, exists := log.At(m.Index)
	return exists && isEntryTerm(m.IndexTerm) && entry.Term != m.IndexTerm
}

// hasLastEntry reports whether a log or its snapshot has the last entry of a request that has entries.
func hasLastEntry(log *tape.Log, m *tape.Message) bool {
	if lastIndex(m) <= log.Base {
		return true
	}
	entry, exists := log.At(lastIndex(m))
	return exists && entry.Term == lastEntry(m).Term
}

// serverSet is a set of servers, with bit 0 for the server 0.
type serverSet uint32

func (s serverSet) has(server int) bool          { return (s>>server)&1 == 1 }
func (s serverSet) with(server int) serverSet    { return s | (1 << server) }
func (s serverSet) without(server int) serverSet { return s &^ (1 << server) }
func (s serverSet) count() int                   { return bits.OnesCount32(uint32(s)) }

// String returns a text like "S1, S3".
func (s serverSet) String() string {
	var names []string
	for server := range tape.MaxServers {
		if s.has(server) {
			names = append(names, job.Name(server))
		}
	}
	return strings.Join(names, ", ")
}

// serverTerm identifies a server in a term.
type serverTerm struct{ server, term int }

// indexTerm is an index with a term, which together identify an entry.
type indexTerm struct{ index, term int }

// carriesEntries reports whether a message is an AppendEntries request with entries. m may be nil.
func carriesEntries(m *tape.Message) bool {
	return m != nil && m.RPC == tape.AppendEntries && isRequest(m) && m.Count() > 0
}

// isLockedRemark reports whether an event announces a state that was read behind a held lock.
func isLockedRemark(e *tape.Event) bool {
	return e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.LockedRemark)
}
