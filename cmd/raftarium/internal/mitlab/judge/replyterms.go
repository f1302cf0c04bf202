package judge

import (
	"slices"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// minReadingTime is how long a server may take to act on a reply. It excuses one that collects replies from a timer.
const minReadingTime = 200 * time.Millisecond

// replyTerms warns if a leader or candidate stays in its term although servers in a higher term have replied to it
// (Figure 2, All Servers). Either it ignores the term in a reply, or the handlers leave that term out.
//
// Dropping a reply unread is the same as losing it, which Raft allows. A server may give up on a slow Call, drop the
// replies of an earlier term, wait for all peers, or stop reading once a majority has answered. So we wait until every
// peer has promptly answered a request of the current term, and a majority of all servers has done so from a higher
// term. Each of these designs has then read such a reply.
type replyTerms struct {
	cluster *cluster
	delays  *delays
	rounds  [tape.MaxServers]replyRound
	// termAtReply holds the replier's term for each reply in flight that comes from a higher term than its request.
	termAtReply map[*tape.Event]int
	// usesReplies means that some reply on the tape carries a term. A Raft that sends its answers as separate RPCs has
	// only empty replies, and learns nothing from them.
	usesReplies bool
}

func newReplyTerms(c *cluster, d *delays, events []tape.Event) *replyTerms {
	isReplyWithTerm := func(e tape.Event) bool {
		return e.Kind == tape.Send && !IsRequest(e.Message) && e.Message.RPC != tape.Other && e.Message.Term > 0
	}
	return &replyTerms{cluster: c, delays: d, termAtReply: map[*tape.Event]int{}, usesReplies: slices.ContainsFunc(events, isReplyWithTerm)}
}

// replyRound holds the prompt replies that a server has received in its current term and role, from the first one with
// a higher term on.
type replyRound struct {
	state     *tape.State // the server's state at first, or nil if there is no round
	first     *tape.Event // the Deliver of the first reply
	firstTerm int         // its replier's term
	replied   serverSet
	ahead     serverSet   // the repliers in a higher term
	completed *tape.Event // the Deliver from which the server must know that it's behind, or nil
}

// onEvent handles any event, after cluster has seen it.
func (rt *replyTerms) onEvent(e *tape.Event) *tape.Finding {
	if e.Server == tape.None {
		return nil
	}
	if e.Kind == tape.Send && !IsRequest(e.Message) {
		rt.onReply(e)
	}

	round := &rt.rounds[e.Server]
	switch {
	case rt.delays.hinders(e):
		*round = replyRound{}
	case e.Kind == tape.Deliver:
		rt.onDeliver(e)
	case round.state == nil:
	case e.Kind == tape.Send && IsRequest(e.Message) && e.Message.Fresh && e.Message.Term == round.state.Term:
		return rt.check(e, "still sends requests in term %d", e.Message.Term)
	case e.Kind == tape.Change && (e.State.Term != round.state.Term || e.State.Role != round.state.Role):
		return rt.endRound(e)
	}
	return nil
}

func (rt *replyTerms) onReply(e *tape.Event) {
	request := rt.cluster.requestOf(e)
	term := e.Message.Term

	// A server that has a leader may ignore a vote request (dissertation 4.2.3), which leaves its reply empty.
	state := rt.cluster.stateAtSend(e)
	mayIgnore := request.RPC == tape.RequestVote && (!hasRole(state) || state.Role != tape.Candidate)
	omitsTerm := rt.usesReplies && term != tape.Unknown && term <= request.Term
	if omitsTerm && hasTerm(state) && !mayIgnore {
		term = state.Term
	}
	if term > request.Term {
		rt.termAtReply[e] = term
	}
}

func (rt *replyTerms) onDeliver(e *tape.Event) {
	reply := rt.cluster.sent[e.N]
	if IsRequest(reply.Message) {
		return
	}
	higherTerm, isAhead := rt.termAtReply[reply]
	delete(rt.termAtReply, reply)
	request := rt.cluster.sent[reply.Message.Request]
	state := rt.cluster.servers[e.Server].state
	if !awaitsReply(state, request) || e.At-request.At > maxRoundTrip {
		return
	}

	round := &rt.rounds[e.Server]
	if round.state == nil && isAhead {
		*round = replyRound{state: state, first: e, firstTerm: higherTerm}
	}
	if round.state == nil || round.completed != nil {
		return
	}
	round.replied = round.replied.with(reply.Server)
	if isAhead {
		round.ahead = round.ahead.with(reply.Server)
	}
	if round.replied.with(e.Server).count() == rt.cluster.size && rt.cluster.isMajority(round.ahead) {
		round.completed = e
	}
}

// awaitsReply reports whether a server with the given state, which may be nil, still has the term and the role in which
// it sent a request. That is false for a pre-vote.
func awaitsReply(state *tape.State, request *tape.Event) bool {
	m := request.Message
	if !hasTerm(state) || state.Term != m.Term || request.Site == tape.Copy {
		return false
	}
	if m.RPC == tape.RequestVote {
		return state.Role == tape.Candidate
	}
	return m.RPC != tape.Other && state.Role == tape.Leader
}

// endRound handles a Change of term or role. A candidate that had adopted the higher term would campaign beyond it.
func (rt *replyTerms) endRound(e *tape.Event) (warning *tape.Finding) {
	round := &rt.rounds[e.Server]
	if e.State.Role == tape.Candidate && e.State.Term <= round.firstTerm {
		warning = rt.check(e, "starts an election for term %d", e.State.Term)
	}
	*round = replyRound{}
	return warning
}

// check returns a warning if e's server has had enough time to act on its round. The other arguments describe e.
func (rt *replyTerms) check(e *tape.Event, format string, term int) *tape.Finding {
	round := &rt.rounds[e.Server]
	if round.completed == nil || e.At-round.completed.At < minReadingTime {
		return nil
	}

	reply := rt.cluster.sent[round.first.N]
	request := rt.cluster.sent[reply.Message.Request]
	text := "A server got replies from a higher term than its own, but didn't adopt that term. " +
		"Figure 2 says: “If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower.”"
	answers := serverFact(reply, "", "replies in term %d", reply.Message.Term)
	if reply.Message.Term <= request.Message.Term {
		text = "A server stayed in an old term, although servers in a higher term had replied to it. " +
			"Figure 2 says that every reply carries currentTerm, so that the sender can update itself. Set that field even when you refuse a request."
		site := rt.cluster.servers[reply.Server].handlerSites[request.Message.RPC]
		answers = serverFact(reply, site, "is in term %d, but its reply doesn't carry that term", round.firstTerm)
	}
	return NewWarning(IgnoredTerm, text,
		serverFact(request, request.Site, "sends %s to %s", describeRequest(request.Message), NameOf(reply)),
		answers,
		serverFact(e, "", format, term))
}
