package modelcheck

import (
	"raftarium/kv"
	"raftarium/raft"
)

const clusterSize = 3

// Model describes a cluster, and bounds the executions to check.
type Model struct {
	Name    string
	Raft    raft.Implementation
	Without []string // rules that are switched off
	Limits  raft.Limits

	// Service, if it has a New function, runs on every server. Client 1 appends "a" to a key. Once that is
	// confirmed, it may append "b", and client 2 may get the key. At any time, client 3 may get it too, and client 4
	// may swap "a" for "a". The requests can arrive at any server.
	Service  kv.ServerImplementation
	Reads    kv.Reads
	LogLimit int // see [kv.ServerStart]

	// AsyncWrites makes each write finish in a step of its own, so that a crash can lose it. Otherwise, writes are
	// durable at once.
	AsyncWrites bool
	// Configs lists the configurations that a Reconfigure step may choose.
	Configs []raft.Config

	// Prefix is the start of every execution. It uses none of the budget, its writes finish at once, and its messages
	// can arrive again later.
	Prefix []Step
	// Candidates has an element for each term, starting with term 1: the only server that may campaign, or [Anyone].
	// There are no further terms.
	Candidates []raft.ID
	// LogLength is the highest log index, or 0 if only the budget limits the logs.
	LogLength raft.Index
	Budget    Budget
}

// Anyone lets all servers campaign in a term.
const Anyone = raft.None

// stepsOf lists all of a server's steps other than Deliver. Which of them are possible depends on the state.
func (m *Model) stepsOf(id raft.ID) []Step {
	var steps []Step
	kinds := []Kind{
		ElectionTimeout, StickinessTimeout, TransferTimeout, FinishWrite, Heartbeat, QuorumCheck, Restart,
		Propose, Append, NextAppend, Get, EarlyGet, Swap, Transfer,
	}
	for _, kind := range kinds {
		steps = append(steps, Step{Server: id, Kind: kind})
	}
	for _, config := range m.Configs {
		steps = append(steps, Step{Server: id, Kind: Reconfigure, Config: config})
	}
	return steps
}

// allows reports whether a server is within the bounds. The search doesn't take a step that would leave them.
func (m *Model) allows(st *raft.Status) bool {
	switch {
	case m.LogLength > 0 && st.Last() > m.LogLength:
		return false
	case len(st.PreVotes) > 0:
		return m.mayCampaign(st.ID, st.Term+1)
	case st.Role != raft.Follower:
		return m.mayCampaign(st.ID, st.Term)
	}
	return int(st.Term) <= len(m.Candidates)
}

func (m *Model) mayCampaign(id raft.ID, term raft.Term) bool {
	return int(term) <= len(m.Candidates) && (m.Candidates[term-1] == id || m.Candidates[term-1] == Anyone)
}

// Budget maps each limited [Kind] to the number of such steps that all servers together may still take.
type Budget [limitedKinds]uint8

// spend returns the budget that is left after a step, or false if the budget doesn't allow the step.
func (b Budget) spend(kind Kind) (Budget, bool) {
	if kind >= limitedKinds {
		return b, true
	}
	if b[kind] == 0 {
		return b, false
	}
	b[kind]--
	return b, true
}

func (b Budget) atLeast(other Budget) bool {
	for kind := range b {
		if b[kind] < other[kind] {
			return false
		}
	}
	return true
}
