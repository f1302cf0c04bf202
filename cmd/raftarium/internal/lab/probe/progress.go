package probe

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/lab/job"
	"raftarium/netsim/cluster/recording/tape"
)

const (
	// progressBound is the time that a connected majority has for an election or a commit.
	progressBound = 10 * time.Second
	// backupTime extends the bound for each entry. The paper's Raft backs up by one entry for
	// each heartbeat.
	backupTime = 250 * time.Millisecond
)

// majority returns a majority of servers that reach each other reliably, and that no other
// server can disturb. Raft guarantees progress only then.
func (d *driver) majority() []*node {
	if d.net.loss > 0 || d.net.late > 0 || d.net.delay > 0 || stallPercent.Load() > 0 {
		return nil
	}
	active := slices.DeleteFunc(slices.Clone(d.nodes), func(n *node) bool { return !n.active() })
	for _, first := range active {
		group := slices.DeleteFunc(slices.Clone(active), func(n *node) bool { return !d.reaches(first.id, n.id) })
		closed := 2*len(group) > len(d.nodes)
		for _, a := range group {
			closed = closed && !d.net.hold.blocks(a.life)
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
	group := d.majority()
	if group == nil {
		return
	}
	began, before, bound := now(), lastCommand, progressBound
	if agree {
		bound += time.Duration(before+1-firstCommand) * backupTime
	}
	lags := func(n *node) bool { defer locked()(); return n.newest <= before }
	led := false
	for retry := began; now()-began < bound; time.Sleep(pollEvery) {
		if led = len(d.leaders(group)) > 0 || led; led && (!agree || !slices.ContainsFunc(group, lags)) {
			return
		}
		if agree && now() >= retry && d.submit(group) {
			retry = now() + 2*time.Second
		}
	}
	f, problem := tape.Finding{Rule: job.Progress, Section: "§5.2"}, "they have elected no leader"
	if led {
		group[max(slices.IndexFunc(group, lags), 0)].enter() // the failure belongs to this server
		f.Section, problem = "§5.3", "no new command has reached the applyCh of "+
			names(slices.DeleteFunc(slices.Clone(group), func(n *node) bool { return !lags(n) }))
	}
	f.Text = fmt.Sprintf("%s have been connected without loss for %v, but %s.", names(group), bound.Round(time.Second), problem)
	mu.Lock()
	f.Lines = heldLocks(time.Second)
	mu.Unlock()
	abort(f)
}

func names(nodes []*node) string {
	var list []string
	for _, n := range nodes {
		list = append(list, job.Name(n.id))
	}
	return strings.Join(list, ", ")
}
