package judge

import (
	"math/bits"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file holds the predicates on states, logs and messages that many checks share.

// The next four functions report whether a field of s, which may be nil, is readable. A field is negative if the probe
// couldn't read it or eraseDoubtfulFields erased it.

func hasTerm(s *tape.State) bool   { return s != nil && s.Term >= 0 }
func hasRole(s *tape.State) bool   { return s != nil && s.Role >= 0 }
func hasCommit(s *tape.State) bool { return s != nil && s.Commit >= 0 }
func hasLog(s *tape.State) bool    { return s != nil && s.Base >= 0 }

// hasVoted reports whether votedFor is readable and names a server. If it is readable and empty, it is tape.None.
func hasVoted(s *tape.State) bool { return s.Vote >= 0 }

// inTerm reports whether s, which may be nil, is in the given term.
func inTerm(s *tape.State, term int) bool { return s != nil && s.Term == term }

// isReadable reports whether log was readable in the last state applied to it.
func isReadable(log *tape.Log) bool { return log.Base >= 0 }

// isEntryTerm reports whether term is valid for a real entry. An unreadable term is negative, while dummy entries,
// unused slots and missing entries have term 0.
func isEntryTerm(term int) bool { return term > 0 }

// termsDiffer reports whether two entry terms are both known and differ.
func termsDiffer(a, b int) bool { return isEntryTerm(a) && isEntryTerm(b) && a != b }

// commandsDiffer reports whether two commands are both known and differ.
func commandsDiffer(a, b string) bool { return a != "" && b != "" && a != b }

// IsRequest reports whether m is a request rather than a reply.
func IsRequest(m *tape.Message) bool { return m.Request == tape.None }

// isVote reports whether m is a reply that grants a vote.
func isVote(m *tape.Message) bool { return m.RPC == tape.RequestVote && m.OK }

// isDropped reports whether the network dropped m as it was sent.
func isDropped(m *tape.Message) bool { return m.Latency <= 0 }

// hasIndex reports whether m's prevLogIndex, lastLogIndex or lastIncludedIndex is readable.
func hasIndex(m *tape.Message) bool { return m.Index >= 0 }

// HasLeaderCommit reports whether m's leaderCommit is readable.
func HasLeaderCommit(m *tape.Message) bool { return m.Commit >= 0 }

// lastIndex returns the highest index that a leader's request covers: its last entry's, or else its prevLogIndex or
// lastIncludedIndex.
func lastIndex(m *tape.Message) int { return m.Index + m.Count() }

// lastEntry returns m's last entry. m must have entries.
func lastEntry(m *tape.Message) tape.Entry {
	return tape.Entry{Term: m.Terms[len(m.Terms)-2], Command: m.Last} // Terms holds (term, count) pairs
}

// prevEntryConflicts reports whether log has an entry at m's prevLogIndex whose term differs from prevLogTerm.
func prevEntryConflicts(log *tape.Log, m *tape.Message) bool {
	entry, exists := log.At(m.Index)
	return exists && isEntryTerm(m.IndexTerm) && entry.Term != m.IndexTerm
}

// hasLastEntry reports whether log or its snapshot contains m's last entry. m must have entries.
func hasLastEntry(log *tape.Log, m *tape.Message) bool {
	return hasEntry(log, indexTerm{lastIndex(m), lastEntry(m).Term})
}

// hasEntry reports whether log or its snapshot contains an entry.
func hasEntry(log *tape.Log, wanted indexTerm) bool {
	if wanted.index <= log.Base {
		return true
	}
	entry, exists := log.At(wanted.index)
	return exists && entry.Term == wanted.term
}

// serverSet is a bitmask of servers, with server 0 as bit 0.
type serverSet uint32

func (s serverSet) has(server int) bool          { return (s>>server)&1 == 1 }
func (s serverSet) with(server int) serverSet    { return s | (1 << server) }
func (s serverSet) without(server int) serverSet { return s &^ (1 << server) }
func (s serverSet) count() int                   { return bits.OnesCount32(uint32(s)) }

// members lists the servers in ascending order.
func (s serverSet) members() (servers []int) {
	for server := range tape.MaxServers {
		if s.has(server) {
			servers = append(servers, server)
		}
	}
	return servers
}

// String formats s like "S1, S3".
func (s serverSet) String() string {
	var names []string
	for _, server := range s.members() {
		names = append(names, job.Name(server))
	}
	return strings.Join(names, ", ")
}

// serverTerm identifies a server in a term.
type serverTerm struct{ server, term int }

// indexTerm identifies an entry.
type indexTerm struct{ index, term int }

// isBefore orders entries by term, and then by index.
func (a indexTerm) isBefore(b indexTerm) bool {
	if a.term != b.term {
		return a.term < b.term
	}
	return a.index < b.index
}

// carriesEntries reports whether a message is an AppendEntries request with entries. m may be nil.
func carriesEntries(m *tape.Message) bool {
	return m != nil && m.RPC == tape.AppendEntries && IsRequest(m) && m.Count() > 0
}

// isLockedRemark reports whether e announces a state that was read under a held lock.
func isLockedRemark(e *tape.Event) bool {
	return e.Kind == tape.Remark && strings.HasPrefix(e.Text, job.LockedRemark)
}
