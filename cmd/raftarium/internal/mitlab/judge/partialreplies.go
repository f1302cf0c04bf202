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
	field string // the reply's field that may name a lower index
	// counted maps a reply's Send to the highest matchIndex that its leader took from it.
	counted map[*tape.Event]indexTerm
	// matchIsNext means that matchIndex seems to hold the index after the last matching entry. counted allows for that.
	matchIsNext bool
}

// findPartialReplies returns nil if every success reply on the tape acknowledges its whole request. It looks ahead,
// because a follower can crash before its leader handles the reply.
//
// A leader may queue replies, so a higher matchIndex counts for the latest reply that has arrived from that follower. If
// it really came from an earlier one, the promise was already in force. Only an entry of the leader's own term is a
// promise, because a leader counts no other copies (§5.4.2).
func findPartialReplies(events []tape.Event) *partialReplies {
	p := &partialReplies{counted: map[*tape.Event]indexTerm{}}
	for i := range events {
		if field, ok := strings.CutPrefix(events[i].Text, job.PartialRemark); ok && events[i].Kind == tape.Remark {
			p.field = field
			break
		}
	}
	if p.field == "" {
		return nil
	}

	rises := findMatchRises(events)
	for _, r := range rises {
		p.matchIsNext = p.matchIsNext || (r.match == r.lastIndex+1 && r.lastIndex >= r.firstOwnIndex)
	}
	for _, r := range rises {
		index := r.match
		if p.matchIsNext {
			index--
		}
		if index >= r.firstOwnIndex && index <= lastIndex(r.request) {
			p.counted[r.reply] = indexTerm{index, r.request.Term}
		}
	}
	return p
}

// warnings tells the student if matchIndex is unreadable throughout the tape. p may be nil.
func (p *partialReplies) warnings(events []tape.Event) []tape.Finding {
	hasMatch := func(e tape.Event) bool { return e.State != nil && e.State.Match != nil }
	if p == nil || slices.ContainsFunc(events, hasMatch) {
		return nil
	}
	return []tape.Finding{notJudged(fmt.Sprintf("whether a follower keeps an acknowledged entry if no commit depends on its copy. "+
		"Your success replies differ in the field %s, which could mean that they acknowledge only part of a request.\n"+
		"  To see what else the leader counts, `lab` needs your matchIndex. "+
		"If that is a slice of integers with another name, add --field matchIndex=NAME.", p.field))}
}
