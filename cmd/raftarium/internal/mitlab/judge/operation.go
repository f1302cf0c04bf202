package judge

import (
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// operation is one call of a Clerk's Get, Put or Append.
type operation struct {
	call   *tape.Event
	result *tape.Event // nil until it returns
	// The positions of these two events on the tape. Unlike times, they also order the events of one instant.
	callPos, returnPos int

	tries       []*try // in the order of their requests
	answeredTry *try   // the last try whose reply has reached the clerk before the result, or nil

	shard           int    // of its key, or None
	returnsOldValue bool   // it is an Append of the single server, which returns the value before it
	resultIgnored   bool   // the search for an order ignores its result; see ignoreResultsFrom
	lockSite        string // the line of the student's Lock that has called it; only readLockHistory sets it
}

// String returns a text like `C1's Put("k", "x")`.
func (op *operation) String() string { return job.Describe(op.call.Op) }

// writes reports whether the operation is a Put or an Append.
func (op *operation) writes() bool { return op.call.Op.Method != tape.Get }

// is reports whether the operation has the client and the sequence number of other, which may be nil.
func (op *operation) is(other *tape.Operation) bool {
	return other != nil && other.Client == op.call.Op.Client && other.Seq == op.call.Op.Seq
}

// returned reports whether the operation has returned with a status. In a lab without the type Err, each result is OK.
func (op *operation) returned(s tape.Status) bool {
	return op.result != nil && op.result.Op.Status == s
}

// returnsValue reports whether a successful result of the operation contains a value.
func (op *operation) returnsValue() bool { return !op.writes() || op.returnsOldValue }

// hasVersionedResult reports whether an operation that has returned is from a lab with versions and the type Err.
func (op *operation) hasVersionedResult() bool { return op.result.Text != "" }

// lastTry returns the last try of an operation that has one.
func (op *operation) lastTry() *try { return op.tries[len(op.tries)-1] }

// gotOK reports whether a server has replied OK to a try of the operation, even if the reply was lost.
func (op *operation) gotOK() bool {
	return slices.ContainsFunc(op.tries, func(t *try) bool { return !t.auxiliary && t.replyErrors.ok })
}

// committedTries returns the tries whose entries are committed, one for each entry, in the order of the log.
// A correct service can have several, but lets only the first take effect.
func (op *operation) committedTries() (tries []*try) {
	// If two tries have got the same index, the later entry has replaced the earlier one. So the later try comes first.
	for _, t := range slices.Backward(op.tries) {
		if t.isCommitted() && !t.auxiliary {
			tries = append(tries, t)
		}
	}
	slices.SortStableFunc(tries, func(a, b *try) int { return a.order() - b.order() })
	return slices.CompactFunc(tries, func(a, b *try) bool { return a.order() == b.order() })
}

// hasEntry reports whether the operation has a committed entry.
func (op *operation) hasEntry() bool { return len(op.committedTries()) > 0 }

// acceptedTries is committedTries without the entries that a group has refused with ErrWrongGroup. If the groups
// have refused all entries, it returns them all.
func (op *operation) acceptedTries() []*try {
	committed := op.committedTries()
	if accepted := slices.DeleteFunc(slices.Clone(committed), (*try).wrongGroup); len(accepted) > 0 {
		return accepted
	}
	return committed
}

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

// index returns the index that Start has returned for a try.
func (t *try) index() int { return t.start.Op.Index }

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
