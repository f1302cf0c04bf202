package exam

import (
	"slices"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
)

// A plan's configurations have from minVoters to maxVoters voters.
const (
	minVoters = 3 // S2 and S3 take turns as leader, and need a majority without S1
	maxVoters = 7
)

// firstVoters returns the configuration in which S1 to S<count> vote, and the other servers are learners.
func firstVoters(count int) raft.Config {
	all := ids(1, 2, 3, 4, 5, 6, 7)
	return raft.Config{Voters: all[:count:count], Learners: all[count:]}
}

// logPlan builds the events that correct leaders could give S1, without running any code. The methods that return a bool
// report whether their event is possible.
type logPlan struct {
	log      []raft.Entry // the latest leader's whole log
	votersAt []int        // parallel to log: the number of voters after each entry
	term     raft.Term
	leader   raft.ID
	commit   raft.Index
	change   raft.Index // the last change, which is committed if it's at most commit

	steps        []planStep
	isOutOfRange bool // some configuration has too few or too many voters
}

// planStep is an event, with S1's last entry and the leader's commit index after it. A Start stands for a restart, a
// Compact for one at the applied index, and a ChangeMembership for leadAndChange.
type planStep struct {
	event  raft.Event
	last   raft.Entry
	commit raft.Index
}

var (
	restartEvent = new(raft.Start)
	compactEvent = new(raft.Compact)
)

// newLogPlan begins with a committed log in which the founders have grown to the given number of voters.
func newLogPlan(voters int) *logPlan {
	const capacity = 16 // enough for most plans, of which the tests build thousands
	p := &logPlan{term: 1, leader: 2, steps: make([]planStep, 0, capacity/2)}
	p.log = append(make([]raft.Entry, 0, capacity), spy.Log(1)...)
	p.votersAt = append(make([]int, 0, capacity), len(founders.Voters))
	for count := min(voters, minVoters); count <= voters; count++ {
		p.addChange(count)
	}
	p.commit = p.lastIndex()
	p.sendEntriesAfter(0)
	return p
}

func (p *logPlan) lastIndex() raft.Index { return raft.Index(len(p.log)) }

func (p *logPlan) voters() int { return p.votersAt[len(p.votersAt)-1] }

func (p *logPlan) add(kind raft.EntryKind, data []byte) {
	p.votersAt = append(p.votersAt, p.voters())
	p.log = append(p.log, raft.Entry{Index: p.lastIndex() + 1, Term: p.term, Kind: kind, Data: data})
}

func (p *logPlan) addNoOp() { p.add(raft.EntryNoOp, nil) }

func (p *logPlan) addCommand() { p.add(raft.EntryCommand, []byte("command")) }

func (p *logPlan) addChange(voters int) {
	p.isOutOfRange = p.isOutOfRange || voters < minVoters || voters > maxVoters
	config := p.config(voters)
	p.add(raft.EntryConfig, slices.Clip(config.AppendTo(make([]byte, 0, 16))))
	p.change = p.lastIndex()
	p.votersAt[p.change-1] = voters
}

// config is like firstVoters, but returns the zero value for a plan that is out of range, and so never played.
func (p *logPlan) config(voters int) raft.Config {
	if p.isOutOfRange {
		return raft.Config{}
	}
	return firstVoters(voters)
}

// elect starts a term whose leader has the log up to index kept, and adds its no-op.
func (p *logPlan) elect(kept raft.Index) {
	p.term++
	p.leader = 2 + raft.ID(p.term+1)%2
	p.log = slices.Clip(p.log[:kept])
	p.votersAt = p.votersAt[:kept]
	if p.change > kept {
		p.change = 0
	}
	p.addNoOp()
}

// beginMessage replaces S1 if it is the leader, and returns the last index of its log.
func (p *logPlan) beginMessage() raft.Index {
	last := p.lastIndex()
	if p.leader == 1 {
		p.elect(last)
	}
	return last
}

func (p *logPlan) addStep(ev raft.Event) {
	p.steps = append(p.steps, planStep{event: ev, last: p.log[len(p.log)-1], commit: p.commit})
}

func (p *logPlan) sendEntriesAfter(prev raft.Index) {
	m := &raft.AppendEntries{Term: p.term, PrevIndex: prev, Entries: slices.Clip(p.log[prev:]), Commit: p.commit}
	if prev > 0 {
		m.PrevTerm = p.log[prev-1].Term
	}
	p.addStep(spy.From(p.leader, m))
}

// sendSnapshot sends a snapshot of the committed entries. Its Data depends on the code, so play adds that.
func (p *logPlan) sendSnapshot() {
	m := &raft.InstallSnapshot{Term: p.term, LastIndex: p.commit, LastTerm: p.log[p.commit-1].Term, Config: p.config(p.votersAt[p.commit-1])}
	p.addStep(spy.From(p.leader, m))
}

// sendChange commits the log, and sends a command and a change that adds delta voters. The command leaves room for a new
// leader's no-op before the change.
func (p *logPlan) sendChange(delta int) bool {
	prev := p.beginMessage()
	p.commit = p.lastIndex()
	p.addCommand()
	p.addChange(p.voters() + delta)
	p.sendEntriesAfter(prev)
	return true
}

// leadAndDemote is like sendChange, with S1 as a new leader.
func (p *logPlan) leadAndDemote() bool {
	p.elect(p.lastIndex())
	p.leader = 1
	p.commit = p.lastIndex()
	p.addCommand()
	p.addChange(p.voters() - 1)
	p.addStep(changeTo(spy.Handle, p.config(p.voters())))
	return true
}

func (p *logPlan) commitAll() bool {
	if p.commit == p.lastIndex() {
		return false
	}
	prev := p.beginMessage()
	p.commit = p.lastIndex()
	p.sendEntriesAfter(prev)
	return true
}

func (p *logPlan) overwriteAtChange() bool { return p.overwrite(p.change) }

func (p *logPlan) overwriteBeforeChange() bool { return p.change > 0 && p.overwrite(p.change-1) }

// overwrite sends a new leader's no-op, which replaces the entries from index first on.
func (p *logPlan) overwrite(first raft.Index) bool {
	if first <= p.commit {
		return false
	}
	p.elect(first - 1)
	p.sendEntriesAfter(first - 1)
	return true
}

// replaceChange puts the opposite change at the same index.
func (p *logPlan) replaceChange() bool {
	if p.change <= p.commit+1 {
		return false
	}
	prev := p.change - 2
	replaced := p.voters()
	p.elect(prev)
	p.commit = p.lastIndex()
	p.addChange(p.voters() - (replaced - p.voters()))
	p.sendEntriesAfter(prev)
	return true
}

// overwriteCommand cuts the log without removing a change.
func (p *logPlan) overwriteCommand() bool {
	prev := p.beginMessage()
	p.addCommand()
	p.sendEntriesAfter(prev)
	return p.overwrite(p.lastIndex())
}

// repeatMessages delivers all messages again, the oldest last.
func (p *logPlan) repeatMessages() bool {
	for _, step := range slices.Backward(p.steps) {
		if message, ok := step.event.(*raft.Deliver); ok {
			p.addStep(message)
		}
	}
	return true
}

func (p *logPlan) restart() bool { return p.addOnce(restartEvent) }

func (p *logPlan) compact() bool { return p.addOnce(compactEvent) }

// addOnce refuses an event that would only repeat the previous one.
func (p *logPlan) addOnce(ev raft.Event) bool {
	if p.steps[len(p.steps)-1].event == ev {
		return false
	}
	p.addStep(ev)
	return true
}

// sendLateSnapshot sends a snapshot that matches S1's log.
func (p *logPlan) sendLateSnapshot() bool {
	if p.leader == 1 {
		return false
	}
	p.sendSnapshot()
	return true
}

func (p *logPlan) sendSnapshotAtChange() bool { return p.sendConflictingSnapshot(p.change) }

func (p *logPlan) sendSnapshotBeforeChange() bool {
	return p.change > 0 && p.sendConflictingSnapshot(p.change-1)
}

// sendConflictingSnapshot sends a snapshot that ends with a new leader's no-op at index last, so that S1 must discard its
// whole log.
func (p *logPlan) sendConflictingSnapshot(last raft.Index) bool {
	if last <= p.commit {
		return false
	}
	p.elect(last - 1)
	p.commit = p.lastIndex()
	p.sendSnapshot()
	return true
}

func (p *logPlan) sendNewerSnapshot() bool {
	p.beginMessage()
	p.addChange(p.voters() - 1)
	p.commit = p.lastIndex()
	p.sendSnapshot()
	return true
}

// play gives a new server the plan's events, and returns it. It returns nil if the plan is out of range, or if the
// server's log ever ends with another entry than planned. That can happen to a correct server, for example if it
// restarts before it has saved an entry, and the plan then no longer says which configuration it must use.
//
// It also returns nil if the server commits more than its leader has. With three voters, a follower may do so if leaders
// send only what they have saved, and the plan could then overwrite a committed entry.
func (p *logPlan) play(code raft.Implementation) *spy.Probe {
	if p.isOutOfRange {
		return nil
	}
	server := spy.Fresh(code)
	for _, step := range p.steps {
		switch ev := step.event.(type) {
		case *raft.Start:
			server = spy.Started(code, server.Disk())
		case *raft.Compact:
			if server.Applied() > 0 {
				server.Step(&raft.Compact{Index: server.Applied(), State: []byte(spy.ServiceState)})
			}
		case *raft.ChangeMembership:
			leadAndChange(server, ev)
		case *raft.Deliver:
			m := ev.Msg
			if snapshot, ok := m.(*raft.InstallSnapshot); ok {
				m = spy.WithData(code, *snapshot)
			}
			server.DeliverAndWait(ev.From, m)
		}
		if !endsWith(server, step.last) || server.Status().Commit > step.commit {
			return nil
		}
	}
	return server
}

// leadAndChange elects a server and lets it commit its no-op. It then gives it a command and a change.
func leadAndChange(p *spy.Probe, change *raft.ChangeMembership) {
	last := p.LastIndex()
	sent := p.Elect()
	if p.Status().Role != raft.Leader {
		return
	}
	for _, follower := range ids(2, 3, 4) {
		p.Replicate(follower, last, sent, spy.UpTo(last+1))
	}
	p.Step(heartbeatTimeout) // some leaders only count copies on a heartbeat
	p.Step(spy.Commands(spy.Handle - 2))
	p.Step(change)
}

// endsWith reports whether a server's log ends with the given entry. A snapshot holds only committed entries, so its
// index is enough to tell.
func endsWith(p *spy.Probe, want raft.Entry) bool {
	log := p.Status().Log
	if len(log) == 0 {
		return p.LastIndex() == want.Index
	}
	got := log[len(log)-1]
	return got.Index == want.Index && got.Term == want.Term
}
