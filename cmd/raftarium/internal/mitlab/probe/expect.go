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
	// progressBound is how long a connected majority may take to elect a leader or commit.
	progressBound = 10 * time.Second
	// backupTime extends that bound for each command submitted so far. When repairing a follower's log, a leader may
	// back up nextIndex by just one entry per rejection (§5.3), and many wait for the next heartbeat to retry.
	backupTime = 250 * time.Millisecond
	// electionTime, per server in the majority, caps how far elections can extend the bound. See awaitProgress.
	electionTime = 20 * time.Second
	// lateReplyTime exceeds the longest delay of a late reply.
	lateReplyTime = 2500 * time.Millisecond
)

// progressGoal is the progress that expectProgress requires.
type progressGoal int

const (
	leaderOnly      progressGoal = iota // the majority has a leader
	leaderAndCommit                     // each of its servers has also applied a new command
)

// progressWait is the state of one expectProgress call.
type progressWait struct {
	group      []*node
	began      time.Duration
	deadline   time.Duration
	oldCommand int                   // the last command before the wait
	accepted   int                   // how many times a leader accepted a command during the wait
	lastLeader time.Duration         // when the group last had a leader, or 0
	started    []job.AcceptedCommand // the commands that Start accepted during the wait
}

// lags reports whether n has yet to apply a new command.
func (w *progressWait) lags(n *node) bool {
	mu.Lock()
	defer mu.Unlock()
	return n.newestCommand <= w.oldCommand
}

// expectations checks what the driver requires of a Raft: progress, a stable leader and a small log. The timeouts are
// generous, because a slow Raft can still be correct. Safety is left to package judge.
type expectations struct{ cluster *testCluster }

// expectProgress waits for the connected majority to reach goal, and fails the run if that takes too long. It does
// nothing if there is no such majority.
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

// awaitProgress polls the group and reports whether it reached goal by the deadline. When waiting for a commit, it
// submits a new command every two seconds, because a deposed leader may lose one.
//
// If some servers are outside the group, there may be only one member that can win an election. Many Rafts reset that
// member's timer whenever another server starts a term, so it can wait a long time for its chance. Each new leaderless
// term therefore extends the deadline, up to a limit.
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
		if goal == leaderAndCommit && now() >= nextSubmit {
			if started := x.cluster.submit(w.group); len(started) > 0 {
				w.accepted++
				w.started = append(w.started, started...)
				nextSubmit = now() + 2*time.Second
			}
		}
		time.Sleep(pollEvery)
	}
	return false
}

// fail ends the run because the group has made no progress.
func (w *progressWait) fail() {
	f := job.Finding{Rule: job.Progress, Section: "§5.2", NamesServer: true}
	problem := "they still had no leader"
	var lagging []*node
	// A leader seen only during the first second may be left over from an earlier term.
	hadLeader := w.lastLeader > w.began+time.Second
	if hadLeader {
		lagging = selectNodes(w.group, w.lags)
		suspect := w.group[0]
		if len(lagging) > 0 {
			suspect = lagging[0]
		}
		suspect.adoptGoroutine() // failAfterStep blames the server of the calling goroutine
		f.Section = "§5.3"
		problem = "no new command reached applyCh on " + serverNames(lagging)
	}
	waited := (w.deadline - w.began).Round(time.Second)
	f.Text = fmt.Sprintf("%s could reach each other for %v without losing a message, but %s.", serverNames(w.group), waited, problem)

	mu.Lock()
	// A single command may have been accepted just now, or by a leader that was deposed before it could send it.
	if w.accepted > 1 && commands.highestSent <= w.oldCommand {
		f.Text += fmt.Sprintf(" Start accepted %d commands during that time, but no request carried any of them.", w.accepted)
	}
	f.Lines = append(heldLocks(time.Second, tape.None), blockedCalls()...)
	f.Wait = newWait(w.began, serverSet(w.group))
	f.Wait.NoLeader = !hadLeader
	f.Wait.Lagging = serverSet(lagging)
	f.Wait.Started = w.started
	f.Wait.Goroutines = idleGoroutines(w.group)
	mu.Unlock()
	failAfterStep(f)
}

// newWait describes a wait in which majority, a bitmask, has been connected since the given time. It assumes a single
// Raft group. The caller holds mu.
func newWait(since time.Duration, majority int) *job.FailedWait {
	return &job.FailedWait{
		Since:         since,
		Majority:      majority,
		CutOff:        activeServers() &^ majority,
		EntriesUnread: !commands.sawEntries,
		Handlers:      servers.raftHandlers,
	}
}

// commitUntilSnapshot commits one command after another until the connected majority's last entry is due for a
// snapshot, which then empties its logs. It's just setup, and can't fail the run.
func (x *expectations) commitUntilSnapshot() {
	group := x.cluster.connectedMajority()
	if group == nil {
		return
	}
	for range 2 * snapshotEvery { // a new leader's no-op can make it miss one snapshot
		if !x.awaitProgress(&progressWait{group: group, began: now(), oldCommand: commands.last}, leaderAndCommit) {
			return
		}
		mu.Lock()
		applied := group[0].applied
		mu.Unlock()
		if applied%snapshotEvery == 0 {
			return
		}
	}
}

// expectStableLeader watches a fault-free cluster for the given time, and warns if it holds more than one election. The
// course treats this as just a warning too.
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
	warn("unstable leader", "Servers started elections although there were no faults. The leader's heartbeats should prevent this (§5.2).",
		fmt.Sprintf("the term rises from %d to %d between %s and %s", termBefore, x.cluster.highestTerm, job.Time(now()-length), job.Time(now())))
}

// largestState is the size limit for saved state in the course's snapshot tests, in bytes. Their commands are larger
// than ours, so a Raft that passes there also passes here.
const largestState = 2000

// expectSmallLogs fails the run if a server keeps its log despite snapshots. It checks only servers that have applied
// the last command, because their services are known to have snapshotted nearly all entries.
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
				Text: fmt.Sprintf("%s's saved state had %d bytes, although its service called Snapshot every %d entries. The lab allows only %d bytes.",
					job.Name(id), size, snapshotEvery, largestState),
				NamesServer: true,
			})
		}
	}
}

// selectNodes returns the nodes that satisfy the predicate.
func selectNodes(nodes []*node, meets func(*node) bool) (selected []*node) {
	for _, n := range nodes {
		if meets(n) {
			selected = append(selected, n)
		}
	}
	return selected
}

// serverSet returns the bitmask of nodes.
func serverSet(nodes []*node) (set int) {
	for _, n := range nodes {
		set |= 1 << n.id
	}
	return set
}

// serverNames formats nodes like "S1, S3".
func serverNames(nodes []*node) string {
	var names []string
	for _, n := range nodes {
		names = append(names, job.Name(n.id))
	}
	return strings.Join(names, ", ")
}
