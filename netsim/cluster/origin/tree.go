package origin

import (
	"slices"

	"raftarium/raft"
)

// tree lists every log that a server can hold during a run. By Log Matching the logs form a tree, in which each log's
// parent is its prefix. Surviving logs come first, followed by overwritten logs.
//
// A surviving log is a prefix of a target log. An overwritten log ends with entries that aren't in the target, and
// represents all logs with the same surviving prefix and last term. If the only target log is "1" and the current term
// is 2, the tree is:
//
//	logID  log    overwritten  survivingPrefix  also represents
//	0      empty  no           0
//	1      1      no           1
//	2      1 1    yes          1                1 1 1
//	3      2      yes          0                2 2
//	4      1 2    yes          1                1 2 2, 1 1 2
type tree []treeLog

// logID is an index into a tree.
type logID = int

const (
	emptyLog logID = 0
	noLog    logID = -1
)

// treeLog is a tree node. computeRelations fills in its sets once the tree is complete.
type treeLog struct {
	log             []raft.Term
	overwritten     bool
	survivingPrefix logID // longest surviving prefix, which may be the log itself

	prefixes   logSet // including itself
	extensions logSet // the logs that have it as a prefix, including itself
	voterLogs  logSet // logs that are no more up-to-date, whose holders can vote for it
}

func (l *treeLog) lastTerm() raft.Term { return lastTerm(l.log) }

func lastTerm(log []raft.Term) raft.Term {
	if len(log) == 0 {
		return 0
	}
	return log[len(log)-1]
}

// mayVote reports whether the election restriction allows a vote (§5.4.1).
func mayVote(voter, candidate []raft.Term) bool {
	voterTerm, candidateTerm := lastTerm(voter), lastTerm(candidate)
	if voterTerm != candidateTerm {
		return voterTerm < candidateTerm
	}
	return len(voter) <= len(candidate)
}

func isPrefix(prefix, log []raft.Term) bool {
	return len(prefix) <= len(log) && slices.Equal(prefix, log[:len(prefix)])
}

// findSurviving returns the ID of a surviving log, or noLog.
func (t tree) findSurviving(log []raft.Term) logID {
	return slices.IndexFunc(t, func(l treeLog) bool { return !l.overwritten && slices.Equal(l.log, log) })
}

// findOverwritten returns the ID of the overwritten log with the given surviving prefix and last term, or noLog.
func (t tree) findOverwritten(prefix logID, term raft.Term) logID {
	return slices.IndexFunc(t, func(l treeLog) bool {
		return l.overwritten && l.survivingPrefix == prefix && l.lastTerm() == term
	})
}

// addSurviving adds log if it isn't already in the tree.
func (t *tree) addSurviving(log []raft.Term) {
	if t.findSurviving(log) == noLog {
		*t = append(*t, treeLog{log: log, survivingPrefix: len(*t)})
	}
}

// addOverwritten adds the log formed by appending one entry from term to a surviving prefix.
func (t *tree) addOverwritten(prefix logID, term raft.Term) {
	log := append(slices.Clone((*t)[prefix].log), term)
	*t = append(*t, treeLog{log: log, overwritten: true, survivingPrefix: prefix})
}

// longestEndingIn returns the longest log that ends in term, or emptyLog if there is none.
func (t tree) longestEndingIn(term raft.Term) logID {
	longest := emptyLog
	for id, l := range t {
		if l.lastTerm() == term && len(l.log) > len(t[longest].log) {
			longest = id
		}
	}
	return longest
}

// leavesOf returns the members of logs that aren't a prefix of another member.
func (t tree) leavesOf(logs []logID) (leaves logSet) {
	for _, id := range logs {
		extendsIt := func(other logID) bool { return other != id && t[id].extensions.has(other) }
		if !slices.ContainsFunc(logs, extendsIt) {
			leaves |= singleton(id)
		}
	}
	return leaves
}

// receive returns a follower's possible logs after AppendEntries, if it starts with one of logs and the leader can send
// any log in sent. It may receive nothing, so its old logs remain possible. It never shrinks to a prefix of its own
// log, because it only truncates on a conflict (Figure 2, receiver rule 3).
//
// If logs is {"1 1"} and sent is {empty, "1", "1 2"}, the result is {"1 1", "1 2"}.
func (t tree) receive(logs, sent logSet) logSet {
	if logs == 0 {
		return 0
	}
	prefixOfAll := everything
	for id := range logs.all() {
		prefixOfAll &= t[t[id].survivingPrefix].prefixes
	}
	return logs | (sent &^ prefixOfAll)
}

// computeRelations fills in each node's sets. The tree must have at most setCapacity logs.
func (t tree) computeRelations() {
	for i := range t {
		a := &t[i]
		for k := range t {
			b := &t[k]
			if isPrefix(b.log, a.log) {
				a.prefixes |= singleton(k)
				b.extensions |= singleton(i)
			}
			// An overwritten log's length is arbitrary, so it can match any log with the same last term.
			mayBeLonger := a.overwritten && a.lastTerm() == b.lastTerm()
			if mayVote(b.log, a.log) || mayBeLonger {
				a.voterLogs |= singleton(k)
			}
		}
	}
}
