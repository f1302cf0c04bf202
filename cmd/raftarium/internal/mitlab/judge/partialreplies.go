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
	field string // the reply's field that may name a lower index, or "" if only the leader's behaviour suggests one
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
	p := &partialReplies{field: partialField(events), counted: map[*tape.Event]indexTerm{}}
	if p.field == "" && !leadersMayTakeLess(events) {
		return nil
	}

	rises := slices.Collect(matchRises(events))
	p.matchIsNext = slices.ContainsFunc(rises, func(r matchRise) bool {
		return r.match == r.lastIndex+1 && r.lastIndex >= r.firstOwnIndex
	})
	for _, r := range rises {
		index := r.match
		if p.matchIsNext {
			index--
		}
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

// leadersMayTakeLess reports whether no leader ever counts a whole request when its reply arrives. Leaders may wait for
// the next reply, or for another message that says that the entries are saved. Only matchIndex can show that, because many
// ordinary leaders commit some time after a reply.
func leadersMayTakeLess(events []tape.Event) bool {
	if !hasMatchIndex(events) {
		return false
	}
	for r := range matchRises(events) {
		if r.takesWholeRequest {
			return false
		}
	}
	return true
}

func hasMatchIndex(events []tape.Event) bool {
	return slices.ContainsFunc(events, func(e tape.Event) bool { return e.State != nil && e.State.Match != nil })
}

// hasField reports whether a field of the replies may name a lower index. p may be nil.
func (p *partialReplies) hasField() bool { return p != nil && p.field != "" }

// needsMatchIndex reports whether replies have such a field, and matchIndex is unreadable throughout the tape. p may be nil.
func (p *partialReplies) needsMatchIndex(events []tape.Event) bool {
	return p.hasField() && !hasMatchIndex(events)
}

// matchIndexAdvice tells the student what can't be checked without matchIndex.
func (p *partialReplies) matchIndexAdvice() tape.Finding {
	return notJudged(fmt.Sprintf("whether followers keep every entry that they acknowledge. `lab` checked only the copies that a commit needed, "+
		"because the field %s in your successful replies may mean that they acknowledge only part of a request.\n"+
		"  To check the other copies, `lab` needs your matchIndex. If it has another name, add --field matchIndex=NAME.", p.field))
}
