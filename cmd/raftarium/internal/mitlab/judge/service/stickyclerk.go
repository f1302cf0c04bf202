package service

import (
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// minStickyAttempts excuses a clerk that gives a server a few tries before it moves on.
const minStickyAttempts = 10

// StickyClerk returns a warning if an operation never returned because its clerk kept retrying one server after another
// had taken over. Otherwise it returns nil. In the run, the old leader must stay cut off from the other servers.
func StickyClerk(events []tape.Event) *tape.Finding {
	h := readHistory(events)
	for i, op := range h.operations {
		laterWrites := sliceutil.Filter(h.operations[i+1:], func(other *operation) bool {
			return other.isWrite() && other.result != nil && other.answeredAttempt != nil
		})
		if op.result != nil || len(laterWrites) == 0 {
			continue
		}

		served := laterWrites[0].answeredAttempt.reply
		retries := sliceutil.Filter(op.attempts, func(t *attempt) bool { return t.arrival != nil && t.request.At > served.At })
		if len(retries) < minStickyAttempts {
			continue
		}
		server := retries[0].request.Server
		movedOn := slices.ContainsFunc(retries, func(t *attempt) bool { return t.request.Server != server })
		if !movedOn && server != served.Server {
			return stickyClerkWarning(h, op, served, retries)
		}
	}
	return nil
}

// stickyClerkWarning describes op's retries, which all came after served, the new leader's reply to another clerk.
func stickyClerkWarning(h *history, op *operation, served *tape.Event, retries []*attempt) *tape.Finding {
	last := retries[len(retries)-1].request
	e := &explanation{history: h}
	e.add(op.call, "", "%v begins", op)
	e.add(served, "", "%s, the new leader, completes another clerk's write", judge.NameOf(served))
	e.addAttempt(retries[0], nil)
	e.add(last, last.Site, "%v still goes to %s", retries[len(retries)-1], judge.NameOf(last))
	text := fmt.Sprintf("In a separate run, `lab` cut the leader %s off from the other servers. Your clerk kept retrying it, although it could reach the new leader. "+
		"A leader that is cut off can't commit, and may never learn that it was replaced. After a timeout, try another server.", judge.NameOf(last))
	return judge.NewWarning("clerk keeps retrying one server", text, e.lines()...)
}
