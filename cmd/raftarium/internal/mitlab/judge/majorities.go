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
	// maxRoundTrip is the longest round trip whose reply a server must read. A correct server may give up on a slow Call,
	// and then never sees the reply. But it must expect the 27 ms that the course's unreliable network can take.
	maxRoundTrip = 30 * time.Millisecond
)

// majorities warns if a candidate has the votes of a majority, but times out instead of becoming leader (§5.2).
// Typically it counts its votes only after every Call has returned. That is safe, but an unreachable server then makes
// elections slow enough to fail the course's tests.
type majorities struct {
	cluster   *cluster
	delays    *delays
	campaigns *campaigns
	// lastExcuse holds each server's last event that could keep it from counting its votes, or hide that it has led.
	lastExcuse [tape.MaxServers]*tape.Event
}

// onEvent handles any event, after cluster has seen it.
func (ms *majorities) onEvent(e *tape.Event) {
	if e.Server == tape.None {
		return
	}
	isHidden := ms.cluster.servers[e.Server].outdated != nil
	if isHidden || e.Kind == tape.Crash || e.Kind == tape.Stall || e.Kind == tape.Pause {
		ms.lastExcuse[e.Server] = e
	}
}

// checkChange checks whether a Change is a candidate's timeout despite a majority. before is the previous state.
func (ms *majorities) checkChange(e *tape.Event, before *tape.State) *tape.Finding {
	c := ms.campaigns.byTerm[serverTerm{e.Server, before.Term}]
	if c == nil || !c.asCandidate || ms.campaigns.hadLeader[c.term()] || !ms.timesOut(e, before) {
		return nil
	}
	replied, voters, decisive := ms.countPromptVotes(c)
	if decisive == nil || e.At-decisive.At < minUnusedTime {
		return nil
	}
	if excuse := ms.lastExcuse[e.Server]; ms.delays.isStalled(e.Server) || (excuse != nil && excuse.At >= decisive.At) {
		return nil
	}

	var evidence []job.Line
	text := "A candidate had the votes of a majority, but timed out instead of becoming leader. " +
		"It must take over as soon as it has a majority, counting its own vote (§5.2)."
	if i := slices.IndexFunc(c.round, func(r *tape.Event) bool { return !replied.has(r.Message.To) }); i >= 0 {
		request := c.round[i]
		text += " Does it wait for the other replies? A Call to an unreachable server can take seconds to fail, and the lab's own tests don't wait that long for a leader."
		evidence = append(evidence, serverFact(request, request.Site, "asks %s for its vote in term %d, and gets no reply before it times out", job.Name(request.Message.To), c.term()))
	}
	evidence = append(evidence,
		serverFact(decisive, "", "has %d of %d votes in term %d (%v)", voters.count(), ms.cluster.size, c.term(), voters),
		serverFact(e, "", "times out %s later, and hasn't become leader", seconds(e.At-decisive.At)))
	sortFacts(evidence)
	return NewWarning(UnusedMajority, text, evidence...)
}

// timesOut reports whether a candidate ends its candidacy in e without being prompted by a message.
func (ms *majorities) timesOut(e *tape.Event, before *tape.State) bool {
	campaignsAgain := e.State.Role == tape.Candidate && e.State.Term == before.Term+1
	givesUp := e.State.Role == tape.Follower && e.State.Term == before.Term
	return before.Role == tape.Candidate && (campaignsAgain || givesUp) && ms.delays.deliveryHandledAt(e) == nil
}

// countPromptVotes examines the replies to c's first round. It returns their senders, the voters within maxRoundTrip
// up to a majority, and the Deliver of the vote that completed that majority, or nil.
func (ms *majorities) countPromptVotes(c *campaign) (replied, voters serverSet, decisive *tape.Event) {
	voters = voters.with(c.candidate())
	for _, arrival := range c.arrivals {
		reply := ms.cluster.sent[arrival.N]
		request := ms.cluster.sent[reply.Message.Request]
		if !slices.Contains(c.round, request) {
			continue
		}
		replied = replied.with(reply.Server)
		if isVote(reply.Message) && arrival.At-request.At <= maxRoundTrip && decisive == nil {
			voters = voters.with(reply.Server)
			if ms.cluster.isMajority(voters) {
				decisive = arrival
			}
		}
	}
	return replied, voters, decisive
}
