package hunt

import (
	"cmp"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// schedule builds the steps of a long run, before the run starts. Its methods may add steps in any order
// of time. They cannot see the state of the cluster, so a planned sequence of faults succeeds only sometimes.
type schedule struct {
	*dice
	cfg   script.Config
	end   time.Duration // end of the faults, and start of the recovery
	steps []script.Step

	optionalRules     []string // the rules of Options.Spared that the run may switch off
	disabledRules     []string // those of them that are off until the recovery
	changesMembership bool     // the run changes the membership
	fixedMembership   bool     // the code does not support membership changes
}

// add adds an action, unless its time is in the recovery.
func (s *schedule) add(at time.Duration, a script.Action) {
	if at < s.end || at == 0 {
		s.addAtAnyTime(at, a)
	}
}

// addAtAnyTime adds an action at any time. With leases, it omits forced timeouts, because they break the
// bound on clock drift.
func (s *schedule) addAtAnyTime(at time.Duration, a script.Action) {
	if _, isTimeout := a.(script.Timeout); isTimeout && s.readsByLease() {
		return
	}
	s.steps = append(s.steps, script.Step{At: netsim.Time(at), Action: a})
}

// scenario returns the finished run.
func (s *schedule) scenario(o *Options) *script.Scenario {
	if o.Upright {
		s.steps = slices.DeleteFunc(s.steps, func(st script.Step) bool { return script.Crashes(st.Action) })
	}
	slices.SortStableFunc(s.steps, func(a, b script.Step) int { return cmp.Compare(a.At, b.At) })
	return &script.Scenario{Config: s.cfg, Steps: s.steps}
}

// drawFrom calls add with another stream of random numbers in place of the run's own.
func (s *schedule) drawFrom(stream *dice, add func()) {
	own := s.dice
	s.dice = stream
	add()
	s.dice = own
}

// readsByLease reports whether the run reads by lease. Leases need bounded clock drift and leader
// stickiness.
func (s *schedule) readsByLease() bool { return s.cfg.Reads == kv.ReadsByLease }

// disableElectionExtensions switches those rules off for the whole of some runs. They make elections rare,
// and so hide bugs. Neither safety nor progress may depend on them.
func (s *schedule) disableElectionExtensions() {
	mustStayOn := func(rule string) bool { return !slices.Contains(s.optionalRules, rule) }
	off := slices.DeleteFunc(slices.Clone(electionExtensions), mustStayOn)
	if !s.oneIn(3) || len(off) == 0 || s.readsByLease() {
		return
	}

	// The recovery switches disabledRules on again, so these rules must leave both lists.
	isOff := func(rule string) bool { return slices.Contains(off, rule) }
	s.optionalRules = slices.DeleteFunc(s.optionalRules, isOff)
	s.disabledRules = slices.DeleteFunc(s.disabledRules, isOff)
	s.add(0, script.Without{Rules: off})
}

// disableUntilRecovery switches the selected rules off until the recovery.
func (s *schedule) disableUntilRecovery(selects func(rule string) bool) {
	var more []string
	for _, rule := range s.optionalRules {
		neededByLeases := s.readsByLease() && rule == rulename.LeaderStickiness
		if !slices.Contains(s.disabledRules, rule) && selects(rule) && !neededByLeases {
			more = append(more, rule)
		}
	}
	if len(more) > 0 {
		s.disabledRules = append(s.disabledRules, more...)
		s.add(0, script.Without{Rules: more})
	}
}

// electionTimeouts returns n times the longest election timeout.
func (s *schedule) electionTimeouts(n int) time.Duration {
	return time.Duration(n) * s.cfg.Timing.ElectionMax
}

// upToTimeouts draws a duration of at most n election timeouts.
func (s *schedule) upToTimeouts(n int) time.Duration { return s.between(0, s.electionTimeouts(n)) }

// largestMinority returns the number of servers that the cluster can lose.
func (s *schedule) largestMinority() int { return s.cfg.Servers - raft.Quorum(s.cfg.Servers) }

// serverAfter returns the server with the next ID. S1 follows the last one.
func (s *schedule) serverAfter(id raft.ID) raft.ID { return id%raft.ID(s.cfg.Servers) + 1 }

// serversExcept returns all other servers, by increasing ID.
func (s *schedule) serversExcept(ids ...raft.ID) []raft.ID {
	return slices.DeleteFunc(script.FirstServers(s.cfg.Servers), func(id raft.ID) bool { return slices.Contains(ids, id) })
}

// setLatency sets the latency of all links between one server and the other servers.
func (s *schedule) setLatency(at time.Duration, id raft.ID, latency netsim.Range) {
	for _, other := range s.serversExcept(id) {
		s.add(at, script.Latency{From: endpoint(id), To: endpoint(other), Range: latency})
	}
}

// shuffledServers returns the servers in random order.
func (s *schedule) shuffledServers() []raft.ID {
	ids := make([]raft.ID, s.cfg.Servers)
	for i := range ids {
		ids[i] = raft.ID(i + 1)
		j := s.below(i + 1)
		ids[i], ids[j] = ids[j], ids[i]
	}
	return ids
}

// The targets of actions that name no server.
var (
	all           = script.Target{All: true}
	currentLeader = script.Target{Leader: true} // at the time of the action
)

// only returns the target with these servers, in this order.
func only(ids ...raft.ID) script.Target { return script.Target{IDs: ids} }

// sortedTarget is like only, but sorts a copy of the IDs.
func sortedTarget(ids ...raft.ID) script.Target {
	return script.Target{IDs: slices.Sorted(slices.Values(ids))}
}
