package judge

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// partialReplies describes a Raft whose successful AppendEntries replies may acknowledge less than the request, for
// example because a follower saves in the background. Such a reply promises only what the leader takes from it, and we
// learn that from the leader's state; see [matchRise].
type partialReplies struct {
	field string // the reply's field that may name a lower index, or "" if the leaders may wait for a later message
	// isEvident is false if there's no such field, and the run ends before any leader counts a copy.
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
	rises := slices.Collect(matchRises(events))
	matchIsNext := slices.ContainsFunc(rises, func(r matchRise) bool {
		return r.match == r.lastIndex+1 && r.lastIndex >= r.firstOwnIndex
	})
	matchOffset := 0
	if matchIsNext {
		matchOffset = 1
	}

	habits := findCountingHabits(events, matchOffset)
	field := partialField(events, habits)
	if field == "" && habits.trustsFirstReply {
		return nil
	}

	p := &partialReplies{field: field, isEvident: field != "" || habits.seen, counted: map[*tape.Event]indexTerm{}, matchIsNext: matchIsNext}
	for _, r := range rises {
		index := r.match - matchOffset
		exceedsRequest := r.request != nil && index > lastIndex(r.request)
		if r.promise != nil && index >= r.firstOwnIndex && !exceedsRequest {
			p.counted[r.promise] = indexTerm{index, r.term}
		}
	}
	return p
}

// otherMeaning matches the names of reply fields that usually hold a server, a hint for backing up, or the progress of
// committing.
var otherMeaning = regexp.MustCompile(`(Id|ID)$|^(To|From|Server|Peer|XIndex|XLen)$|Conflict|Commit|Applied`)

// partialField returns a field of a success reply that may name a lower index, or "". A name rules a field out only if
// the leaders count every accepted request.
func partialField(events []tape.Event, habits countingHabits) (found string) {
	for i := range events {
		field, ok := strings.CutPrefix(events[i].Text, job.PartialRemark)
		switch {
		case !ok || events[i].Kind != tape.Remark:
		case !otherMeaning.MatchString(field):
			return field
		case habits.holdsBack:
			found = field
		}
	}
	return found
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
	reason := "your leader seems to wait for a later message before it counts a follower's copy"
	if p.hasField() {
		reason = fmt.Sprintf("the field %s in your successful replies may mean that they acknowledge only part of a request", p.field)
	}
	return notJudged(fmt.Sprintf("whether followers keep every entry that they acknowledge. `lab` checked only the copies that a commit needed, "+
		"because %s.\n  To check the other copies, `lab` needs your matchIndex. If it has another name, add --field matchIndex=NAME.", reason))
}
