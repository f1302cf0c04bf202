package mitlab

import (
	"cmp"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// randomTest is the run that --for, --loss and --faults describe.
const randomTest = "random"

// maxRandomCommands limits the random test's load, because a solution encodes its whole log for each command.
const maxRandomCommands = 600

// randomRun appends a steady load, and the faults that `raftarium run` would draw for the same settings.
func (p *plan) randomRun(cfg script.Config) {
	p.loadEvery(max(cfg.For, time.Minute) / maxRandomCommands)
	p.set(job.Loss, int(cfg.Loss))

	var now time.Duration
	longestWait := max(cfg.For/30, time.Second) // a reduction can remove steps, but cannot shorten them
	waitUntil := func(at time.Duration) {
		for now < at {
			length := min(at-now, longestWait)
			p.add(job.Step{Op: job.Wait, Then: length})
			now += length
		}
	}

	faults := cluster.Schedule(cfg)
	slices.SortStableFunc(faults, func(a, b script.Step) int { return cmp.Compare(a.At, b.At) })
	for _, f := range faults {
		waitUntil(f.At.Duration().Truncate(ms))
		p.addFault(f.Action)
	}
	waitUntil(cfg.For)
	p.expectCommit()
}

// addFault appends the steps for an action from cluster.Schedule.
func (p *plan) addFault(a script.Action) {
	switch a := a.(type) {
	case script.Crash:
		p.onTarget(job.Crash, a.Servers)
	case script.Restart:
		p.onTarget(job.Restart, a.Servers)
	case script.Pause:
		p.onTarget(job.Pause, a.Servers)
	case script.Resume:
		p.onTarget(job.Resume, a.Servers)
	case script.Isolate:
		p.onTarget(job.Split, a.Servers)
	case script.Partition:
		var side script.Target
		for _, member := range a.Groups[0] {
			side.IDs = append(side.IDs, member.Server)
		}
		p.onTarget(job.Split, side)
	case script.Bridge:
		// The two halves are connected only through the bridge. With five servers and S2 as the bridge, they are {S1,
		// S3} and {S4, S5}.
		others := slices.DeleteFunc(script.FirstServers(p.servers), func(id raft.ID) bool { return id == a.Server })
		left, right := serverMask(others[:p.servers/2]...), serverMask(others[p.servers/2:]...)
		p.add(cutStep(left, right), cutStep(right, left))
	case script.Cut:
		p.add(cutStep(serverMask(a.From.Server), serverMask(a.To.Server)))
	case script.Heal:
		p.heal()
	case script.Loss: // the schedule only ever turns loss off
		p.lossPercent(off)
	default:
		panic("lab has no step for the random fault " + a.String()) // unreachable: a test plans all of script.LabFaultNames
	}
}

// onTarget appends a step that applies op to t. If t is the leader, the server set is relative to the leader.
func (p *plan) onTarget(op job.Op, t script.Target) {
	const leaderID = 1
	ids := t.Resolve(script.FirstServers(p.servers), leaderID)
	p.add(job.Step{Op: op, Servers: serverMask(ids...), FromLeader: t.Leader})
}

// cutStep cuts the links from one set of servers to another, in that direction.
func cutStep(from, to int) job.Step { return job.Step{Op: job.Cut, Servers: from, N: to} }

// serverMask returns a bitmask of ids, with S1 as bit 0.
func serverMask(ids ...raft.ID) (set int) {
	for _, id := range ids {
		set |= 1 << (id - 1)
	}
	return set
}
