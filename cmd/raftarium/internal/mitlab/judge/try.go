package judge

import (
	"fmt"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// try is one RPC that a clerk has sent for an operation. An event is nil if it has not happened.
type try struct {
	request      *tape.Event // the clerk sends it
	arrival      *tape.Event // its handler begins
	start        *tape.Event // the handler appends an entry with Start; the Text is the command
	reply        *tape.Event // the handler returns
	replyArrived bool        // the clerk has got the reply

	// Some of our tests delay the handler after Start, so that its entry is applied before it waits for that.
	delayBegin, delayEnd *tape.Event

	incarnation *incarnation // the server at which it has arrived, or nil
	nthArrival  int          // its number among the tries that have arrived at that incarnation
	nthStart    int          // its number among those that have reached Start there

	// auxiliary marks a request that a clerk sends during a write, but that does not carry the write. Examples are a
	// read of the version, and the acknowledgement of a reply.
	auxiliary   bool
	replyErrors replyErrors // zero without a reply
	parsed      *arguments  // the cache of the method arguments
}

// String returns a text like "C1's try 2".
func (t *try) String() string {
	return fmt.Sprintf("C%d's try %d", t.request.Op.Client+1, t.request.Op.Try)
}

// arguments returns the fields of a try's request. It reads them only on demand, because most runs pass and never
// need them.
func (t *try) arguments() *arguments {
	if t.parsed == nil {
		t.parsed = parseArguments(t.request.Text)
	}
	return t.parsed
}

// index returns the index that Start has returned for a try.
func (t *try) index() int { return t.start.Op.Index }

// indexIn returns the index of a try's entry if that is in the log of a server's group, and otherwise 0. t may be nil.
func (t *try) indexIn(inc *incarnation) int {
	if t == nil || t.incarnation.groupLog != inc.groupLog {
		return 0
	}
	return t.index()
}

// inGroupOf reports whether a try's entry is in the log of a server's group.
func (t *try) inGroupOf(inc *incarnation) bool { return t.indexIn(inc) > 0 }

// order returns the groupLog.order of a committed try's entry.
func (t *try) order() int { return t.incarnation.order(t.index()) }

// isCommitted reports whether any server has applied the try's command at the index that Start has returned. The
// judge of a service learns of a commit only in this way.
func (t *try) isCommitted() bool {
	if t.start == nil {
		return false
	}
	apply := t.firstApply()
	return apply != nil && apply.Text == t.start.Text
}

// firstApply returns the first Apply of the try's index on any server of its group, or nil. It may have another
// command.
func (t *try) firstApply() *tape.Event { return t.incarnation.firstInGroup[t.index()] }

// localApply returns the Apply of the try's index on the server of its handler, or nil. It may have another command.
func (t *try) localApply() *tape.Event { return t.incarnation.ownApplies[t.index()] }

// refused reports whether the reply says that the try's Put has had no effect.
func (t *try) refused() bool { return t.replyErrors.errVersion || t.replyErrors.errNoKey }

// wrongGroup reports whether a group of a sharded service has refused the try, which it may do even after the commit.
func (t *try) wrongGroup() bool { return t.replyErrors.errWrongGroup }

// appliedDuringDelay reports whether the server has applied the try's index while the test delayed the handler.
func (t *try) appliedDuringDelay() bool {
	return t.delayEnd != nil && t.localApply() != nil && t.localApply().At < t.delayEnd.At
}

// repliedPromptly reports whether the reply directly follows the apply of the try's index, and so is no timeout.
func (t *try) repliedPromptly() bool {
	const longestPoll = 25 * time.Millisecond // some handlers poll for their result
	if t.start == nil || t.reply == nil || t.localApply() == nil {
		return false
	}
	return t.reply.At-t.localApply().At <= longestPoll && !t.appliedDuringDelay()
}

// mayHaveResultOf reports whether the handler of t may have mistaken the entry of the committed try old for its own.
func (t *try) mayHaveResultOf(old *try) bool {
	beforeRestart := old.start.Server == t.start.Server && old.incarnation != t.incarnation
	sameNumber := old.nthArrival == t.nthArrival || old.nthStart == t.nthStart
	apply := t.incarnation.ownApplies[old.indexIn(t.incarnation)]
	appliedWhileWaiting := apply != nil && t.start.At <= apply.At && apply.At <= t.reply.At
	sameReply := old.reply != nil && old.reply.Text == t.reply.Text
	return beforeRestart && sameNumber && appliedWhileWaiting && sameReply
}
