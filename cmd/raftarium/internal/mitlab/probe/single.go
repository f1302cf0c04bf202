package probe

import (
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The first key-value lab has a single server, which never crashes, and no Raft. Its only faults are lost
// messages. This file starts that server, and causes the losses that a test has planned.

// bootSingle begins the incarnation of the single server. There is no Make, so the probe calls this function
// when the server joins the network, and treats it as a group of one. The caller holds mu.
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

// noPlannedLoss is the value of clerk.plannedLoss if the test has planned none. It is the zero job.Op.
const noPlannedLoss = job.Wait

// triggerPlannedLoss cuts the clerk of an operation off from the server, if the test has planned this kind of loss
// for it. The probe calls it with job.LoseRequest before a request leaves, and with job.LoseReply when a request has
// arrived. The clerk stays cut off until a step job.Reach. The caller holds mu.
func (op *operation) triggerPlannedLoss(loss job.Op) {
	c := op.clerk
	readOfLock := op.lockCall != nil && op.call.Method == tape.Get // only a lost Put is hard for a Lock
	if c.plannedLoss == loss && !readOfLock {
		c.plannedLoss = noPlannedLoss
		c.unreachable = 1 << 0 // the single server has the ID 0
	}
}
