package judge

import (
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// UnusedMajority is the rule name for the warning that a candidate timed out although it had enough votes.
const UnusedMajority = "unused majority"

const (
	// minUnusedTime is how long a candidate must have had its majority. It excuses one that counts from a fast timer.
	minUnusedTime = 100 * time.Millisecond
	// maxVoteLatency is the longest round trip of a vote that we count. A correct candidate may give up on a slow Call,
	// and then never sees the vote. But it must expect the 27 ms that the course's unreliable network can take.
	maxVoteLatency = 30 * time.Millisecond
)

// majorities warns if a candidate has the votes of a majority, but times out instead of becoming leader (§5.2).
// Typically it counts its votes only after every Call has returned. That is safe, but an unreachable server then makes
// elections slow enough to fail the course's tests.
type majorities struct {
	cluster     *cluster
	delays      *delays
	candidacies [tape.MaxServers]*candidacy // nil unless the server is a candidate that could get the warning
}

// candidacy is a server's time as the candidate of one term.
type candidacy struct {
	term     int
	round    []*tape.Event // its first RequestVote to each peer
	replied  serverSet     // the peers whose replies to these requests have arrived
	voters   serverSet     // the candidate, and the peers whose votes arrived within maxVoteLatency
	decisive *tape.Event   // the Deliver of the vote that completed a majority, or nil
}

// onEvent handles any event, after cluster and delays have seen it. It returns a warning or nil.
func (ms *majorities) onEvent(e *tape.Event) *tape.Finding {
	if e.Server == tape.None || ms.cluster.servers[e.Server].locked != nil { // a locked state may be half updated
		return nil
	}
	if e.Kind == tape.Change {
		return ms.onChange(e)
	}
	c := ms.candidacies[e.Server]
	if c == nil {
		return nil
	}

	// A delay may hold up the goroutine that counts the votes, and a held lock may hide that the server has led.
	isDelayed := c.decisive != nil && (e.Kind == tape.Stall || e.Kind == tape.Pause)
	isHidden := ms.cluster.servers[e.Server].outdated != nil
	switch {
	case e.Kind == tape.Boot || isDelayed || isHidden:
		ms.candidacies[e.Server] = nil
	case e.Kind == tape.Send:
		ms.onSend(c, e)
	case e.Kind == tape.Deliver:
		ms.onDeliver(c, e)
	}
	return nil
}

func (ms *majorities) onSend(c *candidacy, e *tape.Event) {
	m := e.Message
	switch {
	case !isRequest(m) || m.Term != c.term || e.Site == tape.Copy:
	case m.RPC == tape.RequestVote: // a pre-vote is tape.Other
		c.round = addToRound(c.round, e)
	case m.RPC != tape.Other: // it acts as leader, whatever its role says
		ms.candidacies[e.Server] = nil
	}
}

func (ms *majorities) onDeliver(c *candidacy, e *tape.Event) {
	reply := ms.cluster.sent[e.N]
	if isRequest(reply.Message) {
		return
	}
	request := ms.cluster.sent[reply.Message.Request]
	if !slices.Contains(c.round, request) {
		return
	}

	c.replied = c.replied.with(reply.Server)
	isVote := reply.Message.RPC == tape.RequestVote && reply.Message.OK
	if isVote && e.At-request.At <= maxVoteLatency && c.decisive == nil {
		c.voters = c.voters.with(reply.Server)
		if ms.cluster.isMajority(c.voters) {
			c.decisive = e
		}
	}
}

// onChange begins and ends candidacies.
func (ms *majorities) onChange(e *tape.Event) (warning *tape.Finding) {
	after := e.State
	isCandidate := hasTerm(after) && after.Role == tape.Candidate
	if c := ms.candidacies[e.Server]; c != nil {
		if isCandidate && after.Term == c.term {
			return nil
		}
		warning = ms.checkEnd(c, e)
	}

	ms.candidacies[e.Server] = nil
	if isCandidate {
		ms.candidacies[e.Server] = &candidacy{term: after.Term, voters: serverSet(0).with(e.Server)}
	}
	return warning
}

// checkEnd checks the Change that ends a candidacy.
func (ms *majorities) checkEnd(c *candidacy, e *tape.Event) *tape.Finding {
	if c.decisive == nil || e.At-c.decisive.At < minUnusedTime || ms.delays.isStalled(e.Server) {
		return nil
	}
	campaignsAgain := e.State.Role == tape.Candidate && e.State.Term == c.term+1
	givesUp := e.State.Role == tape.Follower && e.State.Term == c.term
	if timedOut := (campaignsAgain || givesUp) && ms.delays.deliveryHandledAt(e) == nil; !timedOut {
		return nil
	}

	var evidence []job.Line
	text := "A candidate had the votes of a majority, but timed out instead of becoming leader. " +
		"It must take over as soon as it has a majority, counting its own vote (§5.2)."
	if i := slices.IndexFunc(c.round, func(r *tape.Event) bool { return !c.replied.has(r.Message.To) }); i >= 0 {
		request := c.round[i]
		text += " Does it wait for the other replies? A Call to an unreachable server can take seconds to fail, and the lab's own tests don't wait that long for a leader."
		evidence = append(evidence, serverFact(request, request.Site, "asks %s for its vote in term %d, and gets no reply before it times out", job.Name(request.Message.To), c.term))
	}
	evidence = append(evidence,
		serverFact(c.decisive, "", "has %d of %d votes in term %d (%v)", c.voters.count(), ms.cluster.size, c.term, c.voters),
		serverFact(e, "", "times out %s later, and hasn't become leader", seconds(e.At-c.decisive.At)))
	sortFacts(evidence)
	return newWarning(UnusedMajority, text, evidence...)
}
