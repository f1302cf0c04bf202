package judge

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/recording/tape"
)

// campaigns records the elections that the servers start, for [stuckElection] and [majorities].
type campaigns struct {
	cluster   *cluster
	committed *committedTerms

	all       []*campaign // oldest first
	byTerm    map[serverTerm]*campaign
	voted     map[serverTerm]int // the candidate that each server granted its vote to
	hadLeader map[int]bool       // by term

	lastRaise [tape.MaxServers]*termIncrease
	states    [tape.MaxServers]*tape.State
}

// campaign is one server's attempt to win one term.
type campaign struct {
	round       []*tape.Event // its first RequestVote to each peer; never empty
	lastRequest *tape.Event
	lastEntry   logTail       // of the candidate's log at the start
	asCandidate bool          // at the start, its state showed it as the term's candidate, which rules out a pre-vote
	arrivals    []*tape.Event // the Deliver of each reply that arrived while the candidate was still in the term
	voters      serverSet     // the candidate, and the servers whose votes arrived while it was still in the term
	decisive    *tape.Event   // the Deliver of the vote that completed a majority, or nil
	replied     serverSet
	refusals    []*voteRefusal
}

func (c *campaign) start() *tape.Event { return c.round[0] }
func (c *campaign) candidate() int     { return c.start().Server }
func (c *campaign) term() int          { return c.start().Message.Term }

// asked reports whether the candidate has sent a request to server.
func (c *campaign) asked(server int) bool {
	return slices.ContainsFunc(c.round, func(e *tape.Event) bool { return e.Message.To == server })
}

// voteRefusal is a reply that refuses a vote.
type voteRefusal struct {
	reply     *tape.Event
	campaign  *campaign
	state     *tape.State   // the voter's state, or nil
	raise     *termIncrease // the voter's last one, or nil
	lastEntry logTail       // of the voter's log
}

// logTail identifies the last entry of a log. An empty log ends with index 0 and term 0.
type logTail struct {
	indexTerm
	known bool
}

// claimedTail returns the last entry that a RequestVote names. Some Rafts use -1 for an empty log.
func claimedTail(m *tape.Message) logTail {
	known := m.Index != tape.Unknown && m.IndexTerm != tape.Unknown
	return logTail{indexTerm{max(m.Index, 0), max(m.IndexTerm, 0)}, known}
}

// String formats a known tail, to follow the words "S1's log".
func (l logTail) String() string {
	if l.index == 0 {
		return "is empty"
	}
	return fmt.Sprintf("ends with entry %d of term %d", l.index, l.term)
}

// isBehind reports whether l is known to be less up-to-date than other (§5.4.1).
func (l logTail) isBehind(other logTail) bool {
	return l.known && other.known && isLessUpToDate(l.indexTerm, other.indexTerm)
}

func newCampaigns(c *cluster, committed *committedTerms) *campaigns {
	return &campaigns{cluster: c, committed: committed, byTerm: map[serverTerm]*campaign{}, voted: map[serverTerm]int{}, hadLeader: map[int]bool{}}
}

// onEvent handles any event, after cluster has seen it.
func (cs *campaigns) onEvent(e *tape.Event) {
	switch e.Kind {
	case tape.Change:
		if before := cs.states[e.Server]; hasTerm(before) && e.State.Term > before.Term {
			cs.lastRaise[e.Server] = &termIncrease{change: e, before: before, site: cs.cluster.servers[e.Server].termSite}
		}
		if e.State.Role == tape.Leader {
			cs.hadLeader[e.State.Term] = true
		}
		cs.states[e.Server] = e.State
	case tape.Send:
		cs.onSend(e)
	case tape.Deliver:
		cs.onDeliver(e)
	}
}

func (cs *campaigns) onSend(e *tape.Event) {
	m := e.Message
	request := cs.cluster.requestOf(e)
	_, isLeaderRPC := leaderRPCs[request.RPC]
	switch {
	case isLeaderRPC:
		cs.hadLeader[request.Term] = true
	case m.RPC != tape.RequestVote || e.Site == tape.Copy:
	case IsRequest(m):
		cs.onRequest(e)
	default:
		cs.onReply(e)
	}
}

func (cs *campaigns) onRequest(e *tape.Event) {
	key := serverTerm{e.Server, e.Message.Term}
	c := cs.byTerm[key]
	if c == nil {
		c = &campaign{lastEntry: cs.tailOf(e.Server), voters: serverSet(0).with(e.Server)}
		state := cs.states[e.Server]
		c.asCandidate = inTerm(state, key.term) && state.Role == tape.Candidate
		cs.byTerm[key] = c
		cs.all = append(cs.all, c)
	}
	c.round = addToRound(c.round, e)
	c.lastRequest = e
}

func (cs *campaigns) onReply(e *tape.Event) {
	candidate, term := e.Message.To, cs.cluster.requestOf(e).Term
	if e.Message.OK {
		cs.voted[serverTerm{e.Server, term}] = candidate
	}
	c := cs.byTerm[serverTerm{candidate, term}]
	if c == nil {
		return
	}
	c.replied = c.replied.with(e.Server)
	if !e.Message.OK {
		refusal := &voteRefusal{reply: e, campaign: c, state: cs.cluster.stateAtSend(e), lastEntry: cs.tailOf(e.Server)}
		refusal.raise = cs.lastRaise[e.Server]
		c.refusals = append(c.refusals, refusal)
	}
}

func (cs *campaigns) onDeliver(e *tape.Event) {
	reply := cs.cluster.sent[e.N]
	request := cs.cluster.requestOf(reply)
	if IsRequest(reply.Message) || request.RPC != tape.RequestVote {
		return
	}
	term := request.Term
	c := cs.byTerm[serverTerm{e.Server, term}]
	state := cs.states[e.Server]
	if hasMovedOn := hasTerm(state) && state.Term != term; c == nil || hasMovedOn {
		return
	}
	c.arrivals = append(c.arrivals, e)
	if !isVote(reply.Message) {
		return
	}
	c.voters = c.voters.with(reply.Server)
	if c.decisive == nil && cs.cluster.isMajority(c.voters) {
		c.decisive = e
	}
}

// tailOf returns the last entry of a server's log, which may be in its snapshot.
func (cs *campaigns) tailOf(server int) logTail {
	if !hasLog(cs.cluster.servers[server].upToDateState()) {
		return logTail{}
	}
	last, known := cs.committed.lastEntry(server)
	return logTail{last, known}
}

// voteOf returns the candidate that a server's messages show it to have voted for in a term, or tape.None.
func (cs *campaigns) voteOf(server, term int) int {
	key := serverTerm{server, term}
	if candidate, ok := cs.voted[key]; ok {
		return candidate
	}
	if cs.byTerm[key] != nil {
		return server
	}
	return tape.None
}
