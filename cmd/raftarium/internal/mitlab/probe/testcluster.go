package probe

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// testCluster holds the servers and network for one of our tests. It submits commands, and injects and repairs faults.
// Its slices are indexed by server ID.
type testCluster struct {
	net         *Network
	nodes       []*node // nil while a server is down
	persisters  []reflect.Value
	unreachable []int // bitmask of the peers that a server can't reach

	// pollLeaders sets these fields.
	leader      int // the ID of the last known leader
	highestTerm int // the highest term seen in the last poll
}

// newTestCluster returns a cluster with a reliable network and all servers down.
func newTestCluster() *testCluster {
	tc := &testCluster{
		net:         MakeNetwork(),
		nodes:       make([]*node, thisJob.Servers),
		persisters:  make([]reflect.Value, thisJob.Servers),
		unreachable: make([]int, thisJob.Servers),
	}
	if !thisJob.Service { // a clerk needs a short timeout, because it tries the servers one after the other
		tc.net.timeout = time.Second
	}
	return tc
}

// serversOf resolves a step's servers to a bitmask of IDs. Bits beyond the last server are meaningless.
func (tc *testCluster) serversOf(step job.Step) int {
	if !step.FromLeader {
		return step.Servers
	}
	// Bit 0 stands for the leader, so the set is rotated by the leader's ID.
	tc.pollLeaders(tc.nodes)
	size := len(tc.nodes)
	all := (1 << size) - 1
	set := step.Servers & all
	return (set << tc.leader) | (set >> (size - tc.leader))
}

// pollLeaders calls GetState on the given servers, skipping any that are down or paused, and returns those that claim
// to lead in any term. It fails the run if a leader's term equals the highest leader term seen earlier in this poll.
func (tc *testCluster) pollLeaders(among []*node) (leaders []*node) {
	leaderTerm := tape.None // the term of tc.leader, once this poll has found a leader
	tc.highestTerm = 0
	for _, n := range among {
		if !n.active() {
			continue
		}
		term, isLeader := n.state()
		tc.highestTerm = max(tc.highestTerm, term)
		if !isLeader {
			continue
		}

		if term == leaderTerm {
			failWithTwoLeaders(tc.leader, n.id, term)
		}
		leaders = append(leaders, n)
		if term > leaderTerm {
			leaderTerm = term
			tc.leader = n.id
		}
	}
	return leaders
}

// failWithTwoLeaders ends a run in which two servers claim to lead the same term.
func failWithTwoLeaders(first, second, term int) {
	mu.Lock()
	afterStep(func() {
		emit(tape.Event{Kind: tape.Remark, Server: first, N: term, Text: job.LeaderRemark})
		emit(tape.Event{Kind: tape.Remark, Server: second, N: term, Text: job.LeaderRemark})
	})
	mu.Unlock()

	// Wait for their heartbeats, which make better evidence. If none come, the checkers backdate the failure to the
	// remarks.
	time.Sleep(time.Second)
	failAfterStep(job.Finding{
		Rule:        "election safety",
		Section:     "§5.2",
		Text:        fmt.Sprintf("%s and %s both reported through GetState that they were leader of term %d. A term must have at most one leader.", job.Name(first), job.Name(second), term),
		NamesServer: true,
	})
}

// submit sends a new command to each leader among the given servers, and returns the accepted ones.
func (tc *testCluster) submit(among []*node) (accepted []job.AcceptedCommand) {
	for _, n := range tc.pollLeaders(among) {
		mu.Lock()
		commands.last++
		command := commands.last
		mu.Unlock()

		callOrReportDeadlock(n.id, "Start", func() {
			index, _, isLeader := n.raft.Start(command)
			if !isLeader {
				return
			}
			accepted = append(accepted, job.AcceptedCommand{At: now(), Server: n.id, Index: index})
			mu.Lock()
			defer mu.Unlock()
			commands.unapplied[command] = startResult{n.id, index}
		})
	}
	return accepted
}

// connectedMajority returns a majority of the servers that reach each other reliably, and that no other server can
// disturb. It returns nil if there is none. Raft guarantees progress only to such a majority.
//
// It must know every fault that outlasts its step, because a reduced test may lack the step that ends the fault.
func (tc *testCluster) connectedMajority() []*node {
	mu.Lock()
	holdsRequests := tc.net.requestHold.separatesServers()
	mu.Unlock()

	unreliable := tc.net.lossPerMillion > 0 || tc.net.latePercent > 0 || tc.net.maxDelay > 0
	if unreliable || holdsRequests || stalls.percent.Load() > 0 {
		return nil
	}
	active := selectNodes(tc.nodes, (*node).active)
	for _, first := range active {
		group := selectNodes(active, func(n *node) bool { return tc.reaches(first.id, n.id) })
		if 2*len(group) > len(tc.nodes) && tc.isUndisturbed(group, active) {
			return group
		}
	}
	return nil
}

// isUndisturbed reports whether group is fully connected, has no replies held back, and has no link to or from any
// other active server.
func (tc *testCluster) isUndisturbed(group, active []*node) bool {
	for _, member := range group {
		if tc.net.replyHold.isActiveFor(member.incarnation) {
			return false
		}
		for _, other := range active {
			inGroup := slices.Contains(group, other)
			if tc.reaches(member.id, other.id) != inGroup || tc.reaches(other.id, member.id) != inGroup {
				return false
			}
		}
	}
	return true
}

// configureNetwork performs job.Loss, job.Delay or job.Late.
func (tc *testCluster) configureNetwork(step job.Step) {
	mu.Lock()
	defer mu.Unlock()
	switch step.Op {
	case job.Loss:
		tc.net.lossPerMillion = step.N
	case job.Delay:
		tc.net.maxDelay = time.Duration(step.N) * time.Millisecond
	case job.Late:
		tc.net.latePercent = step.N
	}
}

// performOnServer applies a step to server id. chosen is the bitmask of the step's servers. Link changes take effect at
// the next updateLinks.
func (tc *testCluster) performOnServer(step job.Step, id, chosen int) {
	if step.Op == job.Heal {
		tc.unreachable[id] = 0
		return
	}
	if !inSet(chosen, id) {
		if step.Op == job.Split {
			tc.unreachable[id] |= chosen
		}
		return
	}

	switch step.Op {
	case job.Split:
		tc.unreachable[id] |= ^chosen
	case job.Cut:
		tc.unreachable[id] |= step.N
	case job.Crash:
		tc.crash(id)
	case job.Restart:
		tc.restart(id)
	default:
		if n := tc.nodes[id]; n != nil {
			n.pauseOrResume(step.Op)
		}
	}
}

// reaches reports whether the link from one server to another is intact.
func (tc *testCluster) reaches(from, to int) bool {
	return from == to || !inSet(tc.unreachable[from], to)
}

// endName returns the driver's name for the end from one server to another.
func endName(from, to int) any { return [2]int{from, to} }

// updateLinks enables or disables each end between the servers, according to tc.unreachable.
func (tc *testCluster) updateLinks() {
	for from := range tc.nodes {
		for to := range tc.nodes {
			tc.net.Enable(endName(from, to), tc.reaches(from, to))
		}
	}
}

// restart starts a server from its Persister, unless it is running.
func (tc *testCluster) restart(id int) {
	if tc.nodes[id] != nil {
		return
	}
	peers := make([]*ClientEnd, len(tc.nodes))
	for peer := range peers {
		peers[peer] = tc.net.MakeEnd(endName(id, peer))
		tc.net.Connect(endName(id, peer), job.Name(peer))
	}
	tc.updateLinks()

	var n *node
	if thisJob.Service {
		n = startService(id, peers, tc.persisters[id])
	} else {
		n = startNode(id, peers, tc.persisters[id])
	}
	tc.nodes[id] = n

	server := MakeServer()
	server.AddService(MakeService(n.raft))
	for _, object := range n.rpcObjects {
		server.AddService(MakeService(object))
	}
	tc.net.AddServer(job.Name(id), server)
}

// startSingle starts the single server. That lab doesn't use StartKVServer's parameters, so we pass empty values.
func (tc *testCluster) startSingle() {
	var args []reflect.Value
	for t := range student.startServer.Type().Ins() {
		if t.Kind() == reflect.Pointer {
			args = append(args, reflect.New(t.Elem()))
		} else {
			args = append(args, reflect.Zero(t))
		}
	}

	server := MakeServer()
	callOrReportDeadlock(0, "StartKVServer", func() {
		result := student.startServer.Call(args)[0]
		for _, object := range objectsOf(result) {
			server.AddService(MakeService(object))
		}
	})
	tc.net.AddServer(job.Name(0), server)
}

// crash stops a server as the course's tester does, unless it is down.
func (tc *testCluster) crash(id int) {
	n := tc.nodes[id]
	if n == nil {
		return
	}
	tc.net.DeleteServer(job.Name(id))
	tc.nodes[id] = nil
	tc.persisters[id] = copyPersister(tc.persisters[id])

	if thisJob.Service && Processes { // the 2026 tester kills the process instead of calling Kill
		return
	}
	for _, object := range n.rpcObjects {
		if killable, ok := object.(interface{ Kill() }); ok {
			callOrReportDeadlock(id, "Kill", killable.Kill)
		}
	}
}

// copyPersister returns a Persister with the same contents, which the crashed server cannot write to.
func copyPersister(persister reflect.Value) reflect.Value {
	for _, name := range []string{"Copy", "Checkpoint"} {
		if method := persister.MethodByName(name); method.IsValid() {
			return method.Call(nil)[0]
		}
	}
	Refuse("The Persister has no method Copy or Checkpoint. Restore the lab's original persister.go.")
	return persister
}

// crashAfter crashes and restarts the next server that grants a vote or acknowledges entries, depending on rpc. The
// crash comes right after the reply, so the server loses anything it didn't save before replying. If no such reply is
// sent within 3 s, crashAfter gives up, though its callback may still fire once, harmlessly.
func (tc *testCluster) crashAfter(rpc tape.RPC) {
	replier := make(chan int, 1)
	var repeatRequest func()

	mu.Lock()
	tc.net.onAcceptedRequest = func(c *call, replyType reflect.Type) {
		isHeartbeat := c.request.RPC == tape.AppendEntries && c.request.Count() == 0
		if c.request.RPC != rpc || isHeartbeat {
			return
		}
		voter := incarnationAt(c.address())
		if c.mayBePreVote() && !voter.hasVotedFor(c.sender.id, c.request.Term) { // a pre-vote leaves nothing to save
			return
		}
		tc.net.onAcceptedRequest = nil
		repeatRequest = func() { c.roundTrip(c.method, c.args.Interface(), reflect.New(replyType).Interface(), site{}, true) }
		afterDelay(time.Microsecond, func() { replier <- c.receiverID })
	}
	mu.Unlock()

	if rpc == tape.AppendEntries {
		tc.submit(tc.nodes)
	}
	select {
	case id := <-replier:
		tc.crash(id)
		tc.restart(id)
		if rpc == tape.RequestVote { // a duplicate request shows whether the server remembers its vote
			Println("the network delivers a duplicate of the vote request to", job.Name(id))
			go repeatRequest()
			time.Sleep(4 * baseLatency) // the longest round trip
		}
	case <-time.After(3 * time.Second):
	}
}

// holdReplies holds back the replies sent to the current leader during the given window.
func (tc *testCluster) holdReplies(window time.Duration) {
	tc.pollLeaders(tc.nodes)
	leader := tc.nodes[tc.leader]
	if leader == nil {
		return
	}
	mu.Lock()
	defer mu.Unlock()
	tc.net.replyHold = replyHold{leader: leader.incarnation, sentBefore: now() + window, releaseAt: now() + longestHold}
}

// holdAcknowledgements waits up to progressBound for a follower to acknowledge entries. It holds back that reply, and
// all later ones to the same leader.
func (tc *testCluster) holdAcknowledgements() {
	acknowledged := make(chan struct{})
	mu.Lock()
	tc.net.onAcceptedRequest = func(c *call, _ reflect.Type) {
		if c.request.Count() == 0 {
			return
		}
		tc.net.onAcceptedRequest = nil
		end := now() + longestHold
		tc.net.replyHold = replyHold{leader: c.sender, sentBefore: end, releaseAt: end}
		afterDelay(time.Microsecond, func() { close(acknowledged) })
	}
	mu.Unlock()

	select {
	case <-acknowledged:
	case <-time.After(progressBound):
		mu.Lock()
		defer mu.Unlock()
		tc.net.onAcceptedRequest = nil
	}
}

// holdVotes starts to hold back the servers' requests, and waits until each running server has sent one, or
// reelectionTime passes. Without a leader, each server has then voted for itself before it hears from another.
func (tc *testCluster) holdVotes() {
	hold := &tc.net.requestHold
	isSilent := func(n *node) bool { return n.active() && !inSet(hold.senders(), n.id) }

	mu.Lock()
	defer mu.Unlock()
	hold.holdRaftRequests()
	deadline := now() + reelectionTime
	for now() < deadline && slices.ContainsFunc(tc.nodes, isSilent) {
		mu.Unlock()
		time.Sleep(10 * baseLatency) // short, so that the first candidate rarely times out again
		mu.Lock()
	}
}

// releaseMessages lets the held replies and requests arrive.
func (tc *testCluster) releaseMessages() {
	mu.Lock()
	defer mu.Unlock()
	tc.net.replyHold = replyHold{}
	tc.net.requestHold.release()
}

// mark chooses a running server from the bitmask for reelect or favor. It holds back no replies.
func (tc *testCluster) mark(servers int) {
	mu.Lock()
	defer mu.Unlock()
	for _, n := range tc.nodes {
		if n != nil && inSet(servers, n.id) {
			tc.net.replyHold = replyHold{leader: n.incarnation}
		}
	}
}

// stopSnapshots stops the snapshots of the running servers in the bitmask.
func (tc *testCluster) stopSnapshots(servers int) {
	mu.Lock()
	defer mu.Unlock()
	for _, n := range tc.nodes {
		if n != nil && inSet(servers, n.id) {
			n.keepsLog = true
		}
	}
}

// setFavor starts or stops dropping all requests except those of the hold's server.
func (tc *testCluster) setFavor(on bool) {
	mu.Lock()
	defer mu.Unlock()
	tc.net.replyHold.favorLeader = on
}

// favor drops everyone else's requests for the given time, so that the hold's server hears only replies.
func (tc *testCluster) favor(length time.Duration) {
	tc.setFavor(true)
	time.Sleep(length)
	tc.setFavor(false)
}

// reelect drops everyone else's requests until the hold's server leads again, or reelectionTime passes.
func (tc *testCluster) reelect() {
	hold := &tc.net.replyHold
	if !hold.leader.isRecorded() { // there is no hold, or its server has crashed
		return
	}
	tc.setFavor(true)
	defer tc.setFavor(false)

	favored := tc.nodes[hold.leader.id]
	deadline := now() + reelectionTime
	for now() < deadline && !slices.Contains(tc.pollLeaders(tc.nodes), favored) {
		time.Sleep(pollEvery)
	}
}
