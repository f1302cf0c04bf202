package probe

import (
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The first key-value lab has a single server, which never crashes, and no Raft. Its only faults are lost messages.
// This file starts that server, and injects the losses that a test plans.

// bootSingle starts the single server's incarnation, as a group of one. There is no Make, so this runs when the server
// joins the network. The caller holds mu.
func bootSingle(a address) {
	crashAt(a)
	ownEnd := &ClientEnd{net: a.net, serverName: a.name, enabled: true}
	inc := &incarnation{address: a, fitsOnTape: true, peers: []*ClientEnd{ownEnd}}
	inc.globalID = joinGroup(inc.peers, 0)
	inc.owner = goroutineOwner{labels: [][2]string{{"server", job.Label(inc.globalID)}}, incarnation: inc}
	servers.incarnations = append(servers.incarnations, inc)
	servers.running[inc.globalID] = inc

	emit(tape.Event{Kind: tape.Boot, Server: inc.globalID, N: 1})
	emit(tape.Event{Kind: tape.Remark, Server: inc.globalID, Text: job.SingleRemark})
}

// noPlannedLoss is the zero value of clerk.plannedLoss.
const noPlannedLoss = job.Wait

// triggerPlannedLoss disconnects op's clerk if the test has planned this kind of loss for it. It's called with
// job.LoseRequest before a request leaves, and with job.LoseReply once a request arrives. The clerk stays disconnected
// until a job.Reach step. The caller holds mu.
func (op *operation) triggerPlannedLoss(loss job.Op) {
	c := op.clerk
	readOfLock := op.lockCall != nil && op.call.Method == tape.Get // only a lost Put is hard for a Lock
	if c.plannedLoss == loss && !readOfLock {
		c.plannedLoss = noPlannedLoss
		c.unreachable = 1 << 0 // the single server's ID is 0
	}
}
