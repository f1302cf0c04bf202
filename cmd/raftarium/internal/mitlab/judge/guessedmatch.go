package judge

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// eraseWrongGuessOfMatch makes matchIndex unreadable if the probe chose a field by its type alone, and that field doesn't
// behave like a matchIndex. It might hold each follower's number of open requests, for example.
func eraseWrongGuessOfMatch(events []tape.Event) {
	isGuess := func(e tape.Event) bool { return e.Kind == tape.Remark && e.Text == job.GuessedMatchRemark }
	if !slices.ContainsFunc(events, isGuess) || compareMatchWithRequests(events).confirmed() {
		return
	}
	for _, e := range events {
		if e.State != nil {
			e.State.Match = nil
		}
	}
}

// compareMatchWithRequests compares each change of a leader's matchIndex with the requests that have reached that
// follower. It may only rise, and at most to the index after their last entry.
func compareMatchWithRequests(events []tape.Event) (a agreement) {
	c := newCluster(events)
	received := map[serverTerm]int{}
	for i := range events {
		switch e := &events[i]; e.Kind {
		case tape.Send:
			c.onSend(e)
		case tape.Deliver:
			if m := c.sent[e.N].Message; IsRequest(m) && m.RPC != tape.RequestVote {
				key := serverTerm{e.Server, m.Term}
				received[key] = max(received[key], lastIndex(m))
			}
		case tape.Change:
			before, _ := c.onChange(e)
			if !inTerm(before, e.State.Term) || before.Match == nil {
				continue
			}
			for follower, match := range e.State.Match {
				if old := before.Match[follower]; follower != e.Server && match != old {
					a.add(old < match && match <= received[serverTerm{follower, e.State.Term}]+1)
				}
			}
		}
	}
	return a
}
