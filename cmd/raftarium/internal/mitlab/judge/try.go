package judge

import (
	"fmt"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// try is one attempt at an operation: a single RPC from a clerk. Events that didn't happen are nil.
type try struct {
	request      *tape.Event // the clerk sends it
	arrival      *tape.Event // its handler begins
	start        *tape.Event // the handler appends an entry with Start; the Text is the command
	reply        *tape.Event // the handler returns
	replyArrived bool        // the clerk received the reply

	// Some of our tests stall the handler after Start, so that its entry is applied before it starts waiting.
	delayBegin, delayEnd *tape.Event

	incarnation *incarnation // the server that received it, or nil
	nthArrival  int          // its rank among the attempts that reached that incarnation
	nthStart    int          // its rank among those that reached Start there

	// auxiliary marks a request that is sent during a write but doesn't carry it, such as a version lookup or a reply
	// acknowledgement.
	auxiliary   bool
	replyErrors replyErrors // zero without a reply
	parsed      *arguments  // cached by the arguments method
}

// String formats t like "C1's try 2".
func (t *try) String() string {
	return fmt.Sprintf("C%d's try %d", t.request.Op.Client+1, t.request.Op.Try)
}

// arguments returns the request's fields. It parses them lazily, because most runs pass and never need them.
func (t *try) arguments() *arguments {
	if t.parsed == nil {
		t.parsed = parseArguments(t.request.Text)
	}
	return t.parsed
}

// index returns the index that Start returned for t.
func (t *try) index() int { return t.start.Op.Index }

// indexIn returns t's index if its entry is in the log of inc's group, or 0. t may be nil.
func (t *try) indexIn(inc *incarnation) int {
	if t == nil || t.incarnation.groupLog != inc.groupLog {
		return 0
	}
	return t.index()
}

// inGroupOf reports whether t's entry is in the log of inc's group.
func (t *try) inGroupOf(inc *incarnation) bool { return t.indexIn(inc) > 0 }

// order returns the groupLog.order of t's entry, which must be committed.
func (t *try) order() int { return t.incarnation.order(t.index()) }

// isCommitted reports whether any server applied t's command at the index that Start returned. That is the only way the
// service checks learn of a commit.
func (t *try) isCommitted() bool {
	if t.start == nil {
		return false
	}
	apply := t.firstApply()
	return apply != nil && apply.Text == t.start.Text
}

// firstApply returns the first Apply of t's index anywhere in its group, or nil. It may be for a different command.
func (t *try) firstApply() *tape.Event { return t.incarnation.firstInGroup[t.index()] }

// localApply returns the Apply of t's index on t's own server, or nil. It may be for a different command.
func (t *try) localApply() *tape.Event { return t.incarnation.ownApplies[t.index()] }

// refused reports whether the reply says that t's Put had no effect.
func (t *try) refused() bool { return t.replyErrors.errVersion || t.replyErrors.errNoKey }

// wrongGroup reports whether t got ErrWrongGroup, which can happen even after it commits.
func (t *try) wrongGroup() bool { return t.replyErrors.errWrongGroup }

// appliedDuringDelay reports whether the server applied t's index while the test was stalling the handler.
func (t *try) appliedDuringDelay() bool {
	return t.delayEnd != nil && t.localApply() != nil && t.localApply().At < t.delayEnd.At
}

// repliedPromptly reports whether the reply came right after t's index was applied, and so wasn't a timeout.
func (t *try) repliedPromptly() bool {
	const longestPoll = 25 * time.Millisecond // some handlers poll for their result
	if t.start == nil || t.reply == nil || t.localApply() == nil {
		return false
	}
	return t.reply.At-t.localApply().At <= longestPoll && !t.appliedDuringDelay()
}

// mayHaveResultOf reports whether t's handler may have mistaken old's committed entry for its own.
func (t *try) mayHaveResultOf(old *try) bool {
	beforeRestart := old.start.Server == t.start.Server && old.incarnation != t.incarnation
	sameNumber := old.nthArrival == t.nthArrival || old.nthStart == t.nthStart
	apply := t.incarnation.ownApplies[old.indexIn(t.incarnation)]
	appliedWhileWaiting := apply != nil && t.start.At <= apply.At && apply.At <= t.reply.At
	sameReply := old.reply != nil && old.reply.Text == t.reply.Text
	return beforeRestart && sameNumber && appliedWhileWaiting && sameReply
}
