package probe

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

const (
	// progressBound is the time that a connected majority has for an election or a commit.
	progressBound = 10 * time.Second
	// backupTime extends the bound for each entry. The paper's Raft backs up by one entry for
	// each heartbeat.
	backupTime = 250 * time.Millisecond
	// electionTime limits the extension of the bound for each server of a group that lacks some servers.
	// Perhaps only one of them can win, and many Rafts let each new term of the others restart its timer.
	electionTime = 20 * time.Second
	// lateReplyTime is longer than the delay of a late reply.
	lateReplyTime = 2500 * time.Millisecond
)

// connectedMajority returns a majority of servers that reach each other reliably, and that no other
// server can disturb. Raft guarantees progress only then.
func (d *driver) connectedMajority() []*node {
	if d.net.lossPerMillion > 0 || d.net.latePercent > 0 || d.net.maxDelay > 0 || stallPercent.Load() > 0 {
		return nil
	}
	active := slices.DeleteFunc(slices.Clone(d.nodes), func(n *node) bool { return !n.active() })
	for _, first := range active {
		group := slices.DeleteFunc(slices.Clone(active), func(n *node) bool { return !d.reaches(first.id, n.id) })
		closed := 2*len(group) > len(d.nodes)
		for _, a := range group {
			closed = closed && !d.net.replyHold.isActiveFor(a.incarnation)
			for _, b := range active {
				inside := slices.Contains(group, b)
				closed = closed && d.reaches(a.id, b.id) == inside && d.reaches(b.id, a.id) == inside
			}
		}
		if closed {
			return group
		}
	}
	return nil
}

// expectProgress waits for a leader. With agree, it waits until the whole majority has applied a
// new command.
func (d *driver) expectProgress(agree bool) {
	group := d.connectedMajority()
	if group == nil {
		return
	}
	began, before, bound := now(), lastCommand, progressBound
	if agree {
		bound += time.Duration(before+1-firstCommand) * backupTime
	}
	lags := func(n *node) bool { defer locked()(); return n.newestCommand <= before }
	var led time.Duration // the last time at which the group had a leader
	end, term := began+bound, 0
	for retry := began; now() < end; time.Sleep(pollEvery) {
		if len(d.pollLeaders(group)) > 0 {
			led = now()
		} else if d.highestTerm > term && len(group) < len(d.nodes) {
			term, end = d.highestTerm, min(now(), began+time.Duration(len(group))*electionTime)+bound
		}
		if led > 0 && (!agree || !slices.ContainsFunc(group, lags)) {
			return
		}
		if agree && now() >= retry && d.submit(group) {
			retry = now() + 2*time.Second
		}
	}
	f, problem := job.Finding{Rule: job.Progress, Section: "§5.2", NamesServer: true}, "they have no leader"
	stalled := group[0]
	if led > began+time.Second { // before that, it may be a leader of an earlier term
		stalled = group[max(slices.IndexFunc(group, lags), 0)]
		stalled.adoptGoroutine() // the failure belongs to this server
		f.Section, problem = "§5.3", "no new command has reached the applyCh of "+
			serverNames(slices.DeleteFunc(slices.Clone(group), func(n *node) bool { return !lags(n) }))
	}
	f.Text = fmt.Sprintf("%s have been connected without loss for %v, but %s.", serverNames(group), (end - began).Round(time.Second), problem)
	mu.Lock()
	f.Lines = append(heldLocks(time.Second, tape.None), blockedCalls(stalled.incarnation)...)
	mu.Unlock()
	failAfterStep(f)
}

// expectStableLeader warns of repeated elections without a fault. The course only warns of them too.
func (d *driver) expectStableLeader(length time.Duration) {
	group := d.connectedMajority()
	if len(group) < len(d.nodes) {
		return
	}
	time.Sleep(lateReplyTime)
	d.expectProgress(false)
	before := d.highestTerm
	time.Sleep(length)
	d.pollLeaders(group)
	if d.highestTerm > before+1 {
		defer locked()()
		warn("unstable leader", "Servers start elections although nothing fails. Heartbeats should prevent this (§5.2).",
			fmt.Sprintf("the term rises from %d to %d between %s and %s", before, d.highestTerm, job.Time(now()-length), job.Time(now())))
	}
}

// largestState is the limit of the course's snapshot tests, in bytes. Their commands are larger than ours.
const largestState = 2000

// expectSmallLogs checks the servers whose services have taken snapshots of all but the last commands.
func (d *driver) expectSmallLogs() {
	for i, n := range d.nodes {
		disk, ok := d.persisters[i].Interface().(interface{ ReadRaftState() []byte })
		mu.Lock()
		upToDate := n.active() && n.newestCommand == lastCommand
		mu.Unlock()
		if !ok || !upToDate || len(disk.ReadRaftState()) <= largestState {
			continue
		}
		time.Sleep(2 * time.Second) // another goroutine may trim the log
		if size := len(disk.ReadRaftState()); size > largestState {
			n.adoptGoroutine()
			failAfterStep(job.Finding{Rule: job.LogSize, Section: "§7", NamesServer: true, Text: fmt.Sprintf(
				"The saved state of %s has %d bytes, although its service calls Snapshot every %d entries. The course allows %d bytes.",
				job.Name(i), size, snapshotEvery, largestState)})
		}
	}
}

func serverNames(nodes []*node) string {
	var list []string
	for _, n := range nodes {
		list = append(list, job.Name(n.id))
	}
	return strings.Join(list, ", ")
}
