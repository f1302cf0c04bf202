package origin

import (
	"slices"

	"raftarium/raft"
)

// tree has all logs that a server can have during a run. By Log Matching they form a tree, in which the
// parent of a log is its prefix. The surviving logs come first, and then the overwritten ones.
//
// A surviving log is a prefix of a log in the picture. An overwritten log ends with entries that the
// picture does not have. It stands for all logs with the same surviving prefix and the same last term.
// If the picture has only the log "1", and the current term is 2, the tree is:
//
//	logID  log    overwritten  survivingPrefix  also stands for
//	0      empty  no           0
//	1      1      no           1
//	2      1 1    yes          1                1 1 1
//	3      2      yes          0                2 2
//	4      1 2    yes          1                1 2 2, 1 1 2
type tree []treeLog

// logID is a position in a tree. A set of logs has one bit for each logID.
type logID = int

const (
	emptyLog logID = 0
	noLog    logID = -1
)

// treeLog is a node of a tree. tree.relate computes its sets, once the tree is complete.
type treeLog struct {
	log             []raft.Term
	overwritten     bool
	survivingPrefix logID // the longest one; a surviving log has its own ID here

	prefixes   logSet // including itself
	extensions logSet // the logs that have it as a prefix, including itself
	voterLogs  logSet // the logs that are not more up-to-date, so that their servers can vote for it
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

// findOverwritten returns the ID of the overwritten log with a surviving prefix and a last term, or noLog.
func (t tree) findOverwritten(prefix logID, term raft.Term) logID {
	return slices.IndexFunc(t, func(l treeLog) bool {
		return l.overwritten && l.survivingPrefix == prefix && l.lastTerm() == term
	})
}

// addSurviving adds a log, unless the tree has it already.
func (t *tree) addSurviving(log []raft.Term) {
	if t.findSurviving(log) == noLog {
		*t = append(*t, treeLog{log: log, survivingPrefix: len(*t)})
	}
}

// addOverwritten adds the log that consists of a surviving prefix and one entry of a term.
func (t *tree) addOverwritten(prefix logID, term raft.Term) {
	log := append(slices.Clone((*t)[prefix].log), term)
	*t = append(*t, treeLog{log: log, overwritten: true, survivingPrefix: prefix})
}

// longestEndingIn returns the longest log with a last term, or emptyLog if there is none.
func (t tree) longestEndingIn(term raft.Term) logID {
	longest := emptyLog
	for id, l := range t {
		if l.lastTerm() == term && len(l.log) > len(t[longest].log) {
			longest = id
		}
	}
	return longest
}

// leavesOf returns those of some logs that are no prefix of another one of them.
func (t tree) leavesOf(logs []logID) (leaves logSet) {
	for _, id := range logs {
		extendsIt := func(other logID) bool { return other != id && t[id].extensions.has(other) }
		if !slices.ContainsFunc(logs, extendsIt) {
			leaves |= singleton(id)
		}
	}
	return leaves
}

// receive returns the logs that a follower can have after AppendEntries. Before, it has one of logs, and
// the leader can send each log in sent. It may receive nothing, so it keeps its choices. It never gets a
// prefix of its own log, because it truncates only at a conflict (Figure 2, receiver rule 3).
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

// relate computes the sets of each log. The tree must have at most setCapacity logs.
func (t tree) relate() {
	for i := range t {
		a := &t[i]
		for k := range t {
			b := &t[k]
			if isPrefix(b.log, a.log) {
				a.prefixes |= singleton(k)
				b.extensions |= singleton(i)
			}
			// An overwritten log has any length, so it can be as long as each log of its last term.
			mayBeLonger := a.overwritten && a.lastTerm() == b.lastTerm()
			if mayVote(b.log, a.log) || mayBeLonger {
				a.voterLogs |= singleton(k)
			}
		}
	}
}
