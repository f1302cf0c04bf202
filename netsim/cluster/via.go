package cluster

import "raftarium/raft"

// A "via" operation, such as "put c1 x A via s2", sends a single request to the named server. The world enforces this
// so that it works with any client machine: it redirects the first request and withholds retries. If a machine sends a
// request to several servers in one step, only the first copy counts.
//
// After a timeout or refusal, the world ends the machine's call with a fake reply. The checkers never see that result,
// so the operation stays open in the history. See World.sendRequests and World.giveUp.

// route is the state of an operation with "via". It is zero for other operations.
//
// Example: for "put c1 x A via s2", the machine sends its request to S1, times out, and retries with S3.
//
//	                  chosen   givenUp   the world
//	at first          None     false
//	request to S1     S1       false     sends it to S2
//	retry to S3       S3       true      sends nothing, and makes up a reply from S3
type route struct {
	via     raft.ID // the receiver of the request
	chosen  raft.ID // the receiver that the machine chose last; None before the request
	givenUp bool
	sent    uint64 // the request's sequence number; a faulty retry may use another
}

func (r *route) hasSent() bool { return r.chosen != raft.None }

// recordSent records the operation's only request, with the receiver that the machine has chosen.
func (r *route) recordSent(chosen raft.ID, seq uint64) {
	r.chosen = chosen
	r.sent = seq
}

// recordWithheld records a retry, which the world does not send. The caller must then call giveUp.
func (r *route) recordWithheld(chosen raft.ID) {
	r.chosen = chosen
	r.givenUp = true
}
