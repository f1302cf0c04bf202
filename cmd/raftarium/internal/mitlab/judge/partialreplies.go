package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// partialReplies describes a Raft whose successful AppendEntries replies may acknowledge less than the request, for
// example because a follower saves in the background. Such a reply promises only what the leader takes from it, and we
// learn that from the leader's state; see [matchRise].
type partialReplies struct {
	field string // the reply's field that may name a lower index, or "" if only the leaders' habits suggest partial replies
	// isEvident means that there's such a field, or the leaders always wait. Otherwise this may be an ordinary Raft, whose
	// leader drops a late reply, or whose run ends early.
	isEvident bool
	// counted maps a follower's Send to the highest matchIndex that its leader took from that message.
	counted map[*tape.Event]indexTerm
	// matchIsNext means that matchIndex seems to hold the index after the last matching entry. counted allows for that.
	matchIsNext bool
}

// findPartialReplies returns nil if every success reply on the tape acknowledges its whole request. It looks ahead,
// because a follower can crash before its leader handles the reply.
//
// A leader may queue replies, so a higher matchIndex counts for the latest message that has arrived from that follower. If
// it really came from an earlier one, the promise was already in force. Only an entry of the leader's own term is a
// promise, because a leader counts no other copies (§5.4.2).
func findPartialReplies(events []tape.Event) *partialReplies {
	rises := slices.Collect(matchRises(events, true))
	matchIsNext := slices.ContainsFunc(rises, func(r matchRise) bool {
		return r.match == r.lastIndex+1 && r.lastIndex >= r.firstOwnIndex
	})
	matchOffset := 0
	if matchIsNext {
		matchOffset = 1
	}

	habits := findCountingHabits(events, matchOffset)
	field := partialField(events)
	if field == "" && habits.takesWholeRequests() {
		return nil
	}
	if habits.ignoresMatchIndex() {
		rises = slices.Collect(matchRises(events, false))
		matchOffset = 0
	}

	p := &partialReplies{field: field, isEvident: field != "" || habits.alwaysWaits(), counted: map[*tape.Event]indexTerm{}, matchIsNext: matchIsNext}
	for _, r := range rises {
		index := r.match - matchOffset
		exceedsRequest := r.request != nil && index > lastIndex(r.request)
		if r.promise != nil && index >= r.firstOwnIndex && !exceedsRequest {
			p.counted[r.promise] = indexTerm{index, r.term}
		}
	}
	return p
}

// partialField returns the first field of a success reply that may name a lower index, or "".
func partialField(events []tape.Event) string {
	for i := range events {
		if field, ok := strings.CutPrefix(events[i].Text, job.PartialRemark); ok && events[i].Kind == tape.Remark {
			return field
		}
	}
	return ""
}

func hasMatchIndex(events []tape.Event) bool {
	return slices.ContainsFunc(events, func(e tape.Event) bool { return e.State != nil && e.State.Match != nil })
}

// hasField reports whether a field of the replies may name a lower index. p may be nil.
func (p *partialReplies) hasField() bool { return p != nil && p.field != "" }

// areEvident reports whether a field or the leaders' habits show that replies may be partial. p may be nil.
func (p *partialReplies) areEvident() bool { return p != nil && p.isEvident }

// needsMatchIndex reports whether partial replies are evident, and matchIndex is unreadable throughout the tape. p may be nil.
func (p *partialReplies) needsMatchIndex(events []tape.Event) bool {
	return p.areEvident() && !hasMatchIndex(events)
}

// matchIndexAdvice tells the student what can't be checked without matchIndex.
func (p *partialReplies) matchIndexAdvice() tape.Finding {
	reason := "your leader seems to count a follower's entries only after a later message"
	if p.hasField() {
		reason = fmt.Sprintf("the field %s in your successful replies may mean that they acknowledge only part of a request", p.field)
	}
	return notJudged(fmt.Sprintf("whether followers keep every entry that they acknowledge, because %s.\n"+
		"  To see what the leader counts, `lab` needs your matchIndex. If it has another name, add --field matchIndex=NAME.", reason))
}
