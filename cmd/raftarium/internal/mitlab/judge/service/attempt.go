package service

import (
	"fmt"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// attempt is a single RPC that a clerk sends for an operation. Reports call it a "try". Events that didn't happen are
// nil.
type attempt struct {
	request      *tape.Event // the clerk sends it
	arrival      *tape.Event // its handler begins
	start        *tape.Event // the handler appends an entry with Start; the Text is the command
	reply        *tape.Event // the handler returns
	replyArrived bool        // the clerk received the reply

	// Some of our tests stall the handler after Start, so that its entry is applied before it starts waiting.
	stallBegin, stallEnd *tape.Event

	incarnation *incarnation // the server that received it, or nil
	nthArrival  int          // its rank among the attempts that reached that incarnation
	nthStart    int          // its rank among those that reached Start there

	// auxiliary marks a request that is sent during a write but doesn't carry it, such as a version lookup or a reply
	// acknowledgement.
	auxiliary   bool
	replyErrors replyErrors // zero without a reply
	parsed      *arguments  // cached by the arguments method
}

// String formats the attempt like "C1's try 2".
func (a *attempt) String() string {
	return fmt.Sprintf("C%d's try %d", a.request.Op.Client+1, a.request.Op.Attempt)
}

// arguments returns the request's fields. It parses them lazily, because most runs pass and never need them.
func (a *attempt) arguments() *arguments {
	if a.parsed == nil {
		a.parsed = parseArguments(a.request.Text)
	}
	return a.parsed
}

// index returns the index that Start returned for the attempt.
func (a *attempt) index() int { return a.start.Op.Index }

// indexIn returns the attempt's index if its entry is in the log of inc's group, or 0. The receiver may be nil.
func (a *attempt) indexIn(inc *incarnation) int {
	if a == nil || a.incarnation.groupLog != inc.groupLog {
		return 0
	}
	return a.index()
}

// inGroupOf reports whether the attempt's entry is in the log of inc's group.
func (a *attempt) inGroupOf(inc *incarnation) bool { return a.indexIn(inc) > 0 }

// order returns the groupLog.order of the attempt's entry, which must be committed.
func (a *attempt) order() int { return a.incarnation.order(a.index()) }

// isCommitted reports whether any server applied the attempt's command at the index that Start returned. That is the
// only way the service checks learn of a commit.
func (a *attempt) isCommitted() bool {
	if a.start == nil {
		return false
	}
	apply := a.firstApply()
	return apply != nil && apply.Text == a.start.Text
}

// firstApply returns the first Apply of the attempt's index anywhere in its group, or nil. It may be for a different
// command.
func (a *attempt) firstApply() *tape.Event { return a.incarnation.firstInGroup[a.index()] }

// localApply returns the Apply of the attempt's index on its own server, or nil. It may be for a different command.
func (a *attempt) localApply() *tape.Event { return a.incarnation.ownApplies[a.index()] }

// refused reports whether the reply says that the attempt's Put had no effect.
func (a *attempt) refused() bool { return a.replyErrors.errVersion || a.replyErrors.errNoKey }

// wrongGroup reports whether the attempt got ErrWrongGroup, which can happen even after it commits.
func (a *attempt) wrongGroup() bool { return a.replyErrors.errWrongGroup }

// appliedDuringStall reports whether the server applied the attempt's index while the test was stalling the handler.
func (a *attempt) appliedDuringStall() bool {
	return a.stallEnd != nil && a.localApply() != nil && a.localApply().At < a.stallEnd.At
}

// repliedPromptly reports whether the reply came right after the attempt's index was applied, and so wasn't a timeout.
func (a *attempt) repliedPromptly() bool {
	const longestPoll = 25 * time.Millisecond // some handlers poll for their result
	if a.start == nil || a.reply == nil || a.localApply() == nil {
		return false
	}
	return a.reply.At-a.localApply().At <= longestPoll && !a.appliedDuringStall()
}

// mayHaveResultOf reports whether the attempt's handler may have mistaken old's committed entry for its own.
func (a *attempt) mayHaveResultOf(old *attempt) bool {
	beforeRestart := old.start.Server == a.start.Server && old.incarnation != a.incarnation
	sameNumber := old.nthArrival == a.nthArrival || old.nthStart == a.nthStart
	apply := a.incarnation.ownApplies[old.indexIn(a.incarnation)]
	appliedWhileWaiting := apply != nil && a.start.At <= apply.At && apply.At <= a.reply.At
	sameReply := old.reply != nil && old.reply.Text == a.reply.Text
	return beforeRestart && sameNumber && appliedWhileWaiting && sameReply
}
