package judge

import (
	"fmt"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// A server must fail to follow a leader for this many requests in a row, and for this long, before it gets a warning.
// That excuses one that refuses the request that raises its term, or that changes its role from a timer. The time must
// stay below the usual election timeouts, because such a server soon starts an election.
const (
	minRefusedRequests = 3
	minRefusedTime     = 150 * time.Millisecond
)

// refusedLeaders warns if a server keeps getting AppendEntries from the leader of its own or a later term, but doesn't
// follow that leader (§5.2).
type refusedLeaders struct {
	cluster *cluster
	delays  *delays
	streaks [tape.MaxServers]refusalStreak
	// sawSuccess means that some reply has reported success. Until then, the answers might be separate RPCs.
	sawSuccess bool
}

// refusalStreak is a series of replies to one leader, none of which shows that the server follows it.
type refusalStreak struct {
	first   *tape.Event // the first reply, or nil if there is no streak
	mistake string      // describes that reply
	replies int
}

// onEvent handles any event, after cluster has seen it.
func (rl *refusedLeaders) onEvent(e *tape.Event) *tape.Finding {
	switch {
	case e.Server == tape.None:
	case rl.delays.hinders(e):
		rl.streaks[e.Server] = refusalStreak{}
	case e.Kind == tape.Send && e.Message.RPC == tape.AppendEntries && !IsRequest(e.Message):
		return rl.onReply(e)
	}
	return nil
}

func (rl *refusedLeaders) onReply(e *tape.Event) *tape.Finding {
	rl.sawSuccess = rl.sawSuccess || e.Message.OK
	streak := &rl.streaks[e.Server]
	send := rl.cluster.sent[e.Message.Request]
	mistake := rl.mistakeOf(e)
	if mistake == "" {
		*streak = refusalStreak{}
		return nil
	}
	if streak.first == nil || rl.cluster.requestOf(streak.first).Term != send.Message.Term {
		*streak = refusalStreak{first: e, mistake: mistake}
	}
	streak.replies++
	if streak.replies < minRefusedRequests || e.At-streak.first.At < minRefusedTime {
		return nil
	}

	const text = "A server didn't follow the current leader. It must adopt that leader's term and become its follower, whoever it voted for. " +
		"Figure 2 says: “If AppendEntries RPC received from new leader: convert to follower.” " +
		"It refuses a request only for an older term, or for a log that doesn't match at prevLogIndex."
	return NewWarning(RefusedLeader, text,
		serverFact(streak.first, rl.cluster.servers[e.Server].handlerSites[tape.AppendEntries], "gets an AppendEntries of term %d from %s, but %s", send.Message.Term, NameOf(send), streak.mistake),
		serverFact(e, "", "has had %d such requests in a row, and still doesn't follow %s", streak.replies, NameOf(send)))
}

// mistakeOf describes how an AppendEntries reply shows that its sender doesn't follow the leader, or returns "".
//
// Many refusals are safe: of a heartbeat, whose result the leader may not use, and of a request that is out of order or
// starts inside the snapshot. So a refusal counts only if the request's entries directly continue the log.
func (rl *refusedLeaders) mistakeOf(reply *tape.Event) string {
	state := rl.cluster.stateAtSend(reply)
	request := rl.cluster.requestOf(reply)
	if !hasTerm(state) || state.Term > request.Term {
		return ""
	}

	log := &rl.cluster.servers[reply.Server].log
	last, inLog := log.At(log.Last())
	continuesLog := carriesEntries(request) && inLog && request.Index == log.Last() && request.IndexTerm == last.Term
	switch {
	case state.Term < request.Term:
		return fmt.Sprint("stays in term ", state.Term)
	case state.Role == tape.Candidate:
		return "stays a candidate"
	case continuesLog && rl.sawSuccess && !reply.Message.OK:
		return "refuses it, although its log matches"
	}
	return ""
}
