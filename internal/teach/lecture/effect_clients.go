package lecture

import (
	"fmt"
	"slices"
	"time"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
)

const maxQuotedValueBytes = 24

// describeLostReply describes a reply that a move deliberately dropped. It ignores cut links, which lose a reply on
// every retry.
func describeLostReply(notes turnNotes, _ *turnViews) string {
	n := notes.last(cluster.SaysReplyLost)
	switch {
	case n == nil || n.Because != cluster.BecauseDropped:
		return ""
	case notes.retries(n.Client) != nil:
		return "The reply is lost, so " + words.Upper(n.Client) + " retries"
	}
	return "The reply is lost"
}

// describeDuplicate describes a retry that was applied twice, or that the session table caught.
func describeDuplicate(notes turnNotes, v *turnViews) string {
	for _, repeat := range v.end.Service.Repeats {
		ids := v.serversWhere(func(before, after *cluster.ServerView) bool {
			appliedInTurn := before.KV.Applied < repeat.Index && repeat.Index <= after.KV.Applied
			return appliedInTurn && after.Raft.Entry(repeat.Index) != nil && after.Outcome(repeat).Doubled()
		})
		if ids != nil {
			applies := words.ByCount(len(ids), "applies", "apply")
			return fmt.Sprintf("%s %s %s's request twice, as entries %d and %d", words.Names(ids), applies, words.Upper(repeat.Client), repeat.First, repeat.Index)
		}
	}
	if n := notes.last(cluster.SaysDuplicate); n != nil {
		return fmt.Sprintf("%s's session table stops %s's retry", words.Name(n.Server), words.Upper(n.Client))
	}
	return ""
}

// lastResult returns the note for the turn's last completed operation. It also returns the client's view, if that
// still shows this result.
func lastResult(notes turnNotes, v *turnViews) (*cluster.Note, *cluster.ClientView) {
	n := notes.last(cluster.SaysResult)
	if n == nil {
		return nil, nil
	}
	if c := v.end.Client(n.Client); c != nil && c.Last.Seq == n.Seq && !c.Last.Expired {
		return n, c
	}
	return n, nil
}

// describeRead describes the turn's last result if it's from a Get.
func describeRead(notes turnNotes, v *turnViews) string {
	switch n, c := lastResult(notes, v); {
	case n == nil || n.Op.Kind != kv.Get:
		return ""
	case c != nil && len(c.Last.Value) <= maxQuotedValueBytes:
		return fmt.Sprintf("%s reads %q", words.Upper(n.Client), c.Last.Value)
	default:
		return n.Text
	}
}

// describeWrite describes the turn's last result unless it's from a Get.
func describeWrite(notes turnNotes, v *turnViews) string {
	switch n, c := lastResult(notes, v); {
	case n == nil || n.Op.Kind == kv.Get:
		return ""
	case c == nil || (n.Op.Kind != kv.Put && n.Op.Kind != kv.Append):
		return n.Text
	case n.Index > 0 && n.Index > v.end.Stats.Committed:
		return fmt.Sprintf("%s gets its OK, even though no leader has committed entry %d", words.Upper(n.Client), n.Index)
	default:
		return words.Upper(n.Client) + " gets its OK"
	}
}

// stalledLeader finds a leader that appended a request as its last entry during this turn, but has no majority to
// commit it.
func stalledLeader(notes turnNotes, v *turnViews) (leader *cluster.ServerView, request *cluster.Note) {
	for _, n := range notes.filter(cluster.SaysRequest) {
		before, s := v.start.Server(n.Server), v.end.Server(n.Server)
		if before == nil || s == nil {
			continue
		}
		leadsWithoutMajority := s.Leads() && !s.Quorum
		if !leadsWithoutMajority || s.Raft.Commit >= s.Raft.Last() {
			continue
		}

		command, err := kv.DecodeCommand(s.Raft.Entry(s.Raft.Last()).Data)
		hasRequest := err == nil && command.Client == n.Client && command.Seq == n.Seq
		isNew := s.Raft.Last() > before.Raft.Last()
		if hasRequest && isNew {
			return s, n
		}
	}
	return nil, nil
}

// describeStalledRequest describes a request that its leader can't commit, provided no operation completed this
// turn.
func describeStalledRequest(notes turnNotes, v *turnViews) string {
	leader, request := stalledLeader(notes, v)
	if leader == nil || notes.last(cluster.SaysResult) != nil {
		return ""
	}
	text := fmt.Sprintf("%s doesn't hear from a majority, so it can't commit entry %d", words.Name(leader.ID), leader.Raft.Last())
	if ignoresRetries(notes, v, leader, request) && request.Op.Kind.Writes() {
		text += ", and no session table has the request"
	}
	return text
}

// describeIgnoredRetries is worded to follow describeStalledRequest, which names the leader and the entry.
func describeIgnoredRetries(notes turnNotes, v *turnViews) string {
	leader, request := stalledLeader(notes, v)
	if leader == nil || !ignoresRetries(notes, v, leader, request) {
		return ""
	}
	return fmt.Sprintf("%s ignores %s's retries while that entry is waiting", words.Name(leader.ID), words.Upper(request.Client))
}

// ignoresRetries reports whether the client retried its request at the stalled leader with no effect. For example,
// C1 sends a request three times, but the log grows by only one entry.
func ignoresRetries(notes turnNotes, v *turnViews, leader *cluster.ServerView, request *cluster.Note) bool {
	entry := leader.Raft.Last()
	isOnlyNewEntry := entry == v.start.Server(leader.ID).Raft.Last()+1
	wasRetried := slices.ContainsFunc(notes.retries(request.Client), func(n *cluster.Note) bool { return n.Server == leader.ID })
	stillWaits := v.end.Ledger.CommittedTerm(entry) == 0 // no other leader has committed this index either
	return isOnlyNewEntry && wasRetried && stillWaits
}

// describeUnfinished describes an operation that is outstanding at the end of a turn, but needs only time to get its
// result. To find that out, it runs a copy of s for a few more turns. end is the view of s.
func describeUnfinished(s *cluster.Session, end *cluster.View, turn time.Duration, offersWait bool) string {
	const turnsAhead = 8 // enough for a split vote and another election
	if !slices.ContainsFunc(end.Clients, func(c cluster.ClientView) bool { return c.Busy }) {
		return ""
	}
	ahead := s.Clone()
	if err := playUntil(ahead, &Move{}, s.Now().Add(turnsAhead*turn)); err != nil {
		return ""
	}
	var later cluster.View
	ahead.View(&later)

	for _, c := range end.Clients {
		after := later.Client(c.ID)
		getsResult := c.Busy && after != nil && after.Completed > c.Completed
		switch {
		case getsResult && offersWait:
			return words.Upper(c.ID) + "'s request is still under way, so choose “" + waitMove + "” to let it continue"
		case getsResult:
			return words.Upper(c.ID) + "'s request is still under way"
		}
	}
	return ""
}

func describeGivingUp(notes turnNotes, _ *turnViews) string {
	if n := notes.last(cluster.SaysGivenUp); n != nil {
		return words.Upper(n.Client) + " gets no result and gives up"
	}
	return ""
}
