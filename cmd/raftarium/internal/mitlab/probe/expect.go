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
	// backupTime extends that bound for each command of the run. To repair a follower's log, a leader may lower
	// nextIndex by only one entry for each refusal (§5.3), and many retry only with the next heartbeat.
	backupTime = 250 * time.Millisecond
	// electionTime limits the extension of the bound for elections, per server of the majority. See awaitProgress.
	electionTime = 20 * time.Second
	// lateReplyTime is longer than the delay of a late reply.
	lateReplyTime = 2500 * time.Millisecond
)

// progressGoal is the progress that expectProgress requires.
type progressGoal int

const (
	leaderOnly      progressGoal = iota // the majority has a leader
	leaderAndCommit                     // each of its servers has also applied a new command
)

// progressWait is the state of one call of expectProgress.
type progressWait struct {
	group      []*node
	began      time.Duration
	deadline   time.Duration
	oldCommand int           // the last command before the wait
	accepted   int           // the number of times that Start has accepted a command during the wait
	lastLeader time.Duration // the last time at which the group had a leader, or 0
}

// lags reports whether a server has applied no new command.
func (w *progressWait) lags(n *node) bool {
	mu.Lock()
	defer mu.Unlock()
	return n.newestCommand <= w.oldCommand
}

// expectations has the driver's requirements on a Raft: progress, a stable leader and a small log. The limits of time
// are generous, because a slow Raft is not a wrong one. Safety is left to the judge.
type expectations struct{ cluster *testCluster }

// expectProgress waits until the connected majority reaches a goal, and ends the run if that takes too long.
// Without such a majority, it requires nothing.
func (x *expectations) expectProgress(goal progressGoal) {
	group := x.cluster.connectedMajority()
	if group == nil {
		return
	}
	w := &progressWait{group: group, began: now(), oldCommand: commands.last}
	if !x.awaitProgress(w, goal) {
		w.fail()
	}
}

// performProgress performs job.Elect or job.Agree.
func (x *expectations) performProgress(step job.Step, goal progressGoal) {
	if !step.Optional {
		x.expectProgress(goal)
	} else if group := x.cluster.connectedMajority(); group != nil {
		x.awaitProgress(&progressWait{group: group, began: now(), oldCommand: commands.last}, goal)
	}
}

// awaitProgress polls the group until it reaches the goal or the deadline passes, and reports whether it has reached
// the goal. For a commit, it submits a new command every two seconds, because a deposed leader may lose one.
//
// If the group lacks some servers, perhaps only one member can win an election. Many Rafts restart that member's
// timer at each new term of the others, so it may have to wait long for its turn. Therefore each new term without
// a leader extends the deadline, up to a limit.
func (x *expectations) awaitProgress(w *progressWait, goal progressGoal) bool {
	bound := progressBound
	if goal == leaderAndCommit {
		submitted := w.oldCommand + 1 - firstCommand
		bound += time.Duration(submitted) * backupTime
	}
	w.deadline = w.began + bound
	lastExtension := w.began + time.Duration(len(w.group))*electionTime

	seenTerm := 0
	nextSubmit := w.began
	for now() < w.deadline {
		if len(x.cluster.pollLeaders(w.group)) > 0 {
			w.lastLeader = now()
		} else if x.cluster.highestTerm > seenTerm && len(w.group) < len(x.cluster.nodes) {
			seenTerm = x.cluster.highestTerm
			w.deadline = min(now(), lastExtension) + bound
		}

		hadLeader := w.lastLeader > 0
		if hadLeader && (goal == leaderOnly || !slices.ContainsFunc(w.group, w.lags)) {
			return true
		}
		if goal == leaderAndCommit && now() >= nextSubmit && x.cluster.submit(w.group) {
			w.accepted++
			nextSubmit = now() + 2*time.Second
		}
		time.Sleep(pollEvery)
	}
	return false
}

// fail ends the run because the group has made no progress.
func (w *progressWait) fail() {
	f := job.Finding{Rule: job.Progress, Section: "§5.2", NamesServer: true}
	problem := "they have no leader"
	suspect := w.group[0]
	// A leader that was seen only in the first second may be one of an earlier term.
	if w.lastLeader > w.began+time.Second {
		lagging := selectNodes(w.group, w.lags)
		if len(lagging) > 0 {
			suspect = lagging[0]
		}
		suspect.adoptGoroutine() // failAfterStep blames the server of the calling goroutine
		f.Section = "§5.3"
		problem = "no new command has reached the applyCh of " + serverNames(lagging)
	}
	waited := (w.deadline - w.began).Round(time.Second)
	f.Text = fmt.Sprintf("%s have been connected without loss for %v, but %s.", serverNames(w.group), waited, problem)

	mu.Lock()
	// A single command may have been accepted just now, or by a leader that was deposed before it could send it.
	if w.accepted > 1 && commands.highestSent <= w.oldCommand {
		f.Text += fmt.Sprintf(" Start has accepted %d commands in this time, but none of them appears in the entries of any request.", w.accepted)
	}
	f.Lines = append(heldLocks(time.Second, tape.None), blockedCalls(suspect.incarnation)...)
	mu.Unlock()
	failAfterStep(f)
}

// expectStableLeader watches a cluster without any fault for a length of time, and warns if it has more than one
// election. The course only warns of this too.
func (x *expectations) expectStableLeader(length time.Duration) {
	group := x.cluster.connectedMajority()
	if len(group) < len(x.cluster.nodes) {
		return
	}
	time.Sleep(lateReplyTime) // a late reply from earlier faults may still depose the leader
	x.expectProgress(leaderOnly)
	termBefore := x.cluster.highestTerm

	time.Sleep(length)
	x.cluster.pollLeaders(group)
	if x.cluster.highestTerm <= termBefore+1 {
		return
	}
	mu.Lock()
	defer mu.Unlock()
	warn("unstable leader", "Servers start elections although nothing fails. Heartbeats should prevent this (§5.2).",
		fmt.Sprintf("the term rises from %d to %d between %s and %s", termBefore, x.cluster.highestTerm, job.Time(now()-length), job.Time(now())))
}

// largestState is the limit of the saved state in the course's snapshot tests, in bytes. Their commands are larger
// than ours, so a Raft that passes there also passes here.
const largestState = 2000

// expectSmallLogs ends the run if a server keeps its log in spite of snapshots. It checks only the servers that have
// applied the last command, because only their services have surely made snapshots of nearly all entries.
func (x *expectations) expectSmallLogs() {
	for id, n := range x.cluster.nodes {
		persister, readable := x.cluster.persisters[id].Interface().(interface{ ReadRaftState() []byte })
		mu.Lock()
		upToDate := n.active() && n.newestCommand == commands.last
		mu.Unlock()
		if !readable || !upToDate || len(persister.ReadRaftState()) <= largestState {
			continue
		}

		time.Sleep(2 * time.Second) // another goroutine may still trim the log
		if size := len(persister.ReadRaftState()); size > largestState {
			n.fail(job.Finding{
				Rule:    job.LogSize,
				Section: "§7",
				Text: fmt.Sprintf("The saved state of %s has %d bytes, although its service calls Snapshot every %d entries. The course allows %d bytes.",
					job.Name(id), size, snapshotEvery, largestState),
				NamesServer: true,
			})
		}
	}
}

// selectNodes returns those of some nodes that meet a condition.
func selectNodes(nodes []*node, meets func(*node) bool) (selected []*node) {
	for _, n := range nodes {
		if meets(n) {
			selected = append(selected, n)
		}
	}
	return selected
}

// serverNames returns a text like "S1, S3".
func serverNames(nodes []*node) string {
	var names []string
	for _, n := range nodes {
		names = append(names, job.Name(n.id))
	}
	return strings.Join(names, ", ")
}
