package check

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/raft"
)

// A client may get the result of a write only after the write is committed. An earlier result violates "acknowledged
// means durable" at once. If the write is still not committed at the end of the run, it is lost, which also violates
// "exactly once".

// unappliedWrite is a write that returned before the model executed it.
type unappliedWrite struct {
	number    uint32
	op        kv.Op
	at        netsim.Time
	event     netsim.EventID
	appliedBy uint32 // set of the servers that had applied it
}

// notApplied handles a write that returned although the model has not executed it.
func (svc *service) notApplied(id kv.ClientID, c *client, o *operation) {
	var appliedBy uint32
	for i, done := range svc.performed {
		if int(id) <= len(done) && done[id-1].has(o.number) {
			appliedBy |= 1 << i
		}
	}
	c.unappliedWrites = append(c.unappliedWrites, unappliedWrite{o.number, svc.opOf(o), svc.now.At, svc.now.Event, appliedBy})
	svc.rejectKey(o.key)
	if !svc.model.unknownEffect {
		svc.findings.fail(AckDurable, raft.None, "%v was told that %s is done, %s", id, opText(svc.opOf(o)), svc.missingWriteText(appliedBy, "no server has applied it"))
	}
}

// removeUnapplied removes an operation from unappliedWrites, and reports whether it was there.
func (c *client) removeUnapplied(number uint32) bool {
	for k := range c.unappliedWrites {
		if c.unappliedWrites[k].number == number {
			c.unappliedWrites = append(c.unappliedWrites[:k], c.unappliedWrites[k+1:]...)
			return true
		}
	}
	return false
}

// appendLostWrites appends a violation for each acknowledged write that no server ever applied.
func (svc *service) appendLostWrites(vs []Violation) []Violation {
	if svc.model.unknownEffect {
		return vs
	}
	for k := range svc.clients {
		for _, m := range svc.clients[k].unappliedWrites {
			if len(vs) >= MaxViolations {
				return vs
			}
			vs = append(vs, svc.findings.withBrokenAssumptions(Violation{
				Property: ExactlyOnce, At: m.at, Event: m.event,
				Text: fmt.Sprintf("%v was told that %s is done, %s", displayName(kv.ClientID(k+1)), opText(m.op), svc.missingWriteText(m.appliedBy, "no server ever applied it")),
			}))
		}
	}
	return vs
}

// missingWriteText returns the end of the sentence about an acknowledged write that is not in the
// committed log. by is the set of servers that have reported the write as executed. never is the text
// for the usual case, in which no server has applied anything but the committed log.
func (svc *service) missingWriteText(by uint32, never string) string {
	const lacks = "but it has no effect in the entries that were applied first"
	switch {
	case by != 0:
		return "and " + words.Set(by) + " applied it, " + lacks
	case svc.record.diverged:
		return lacks
	}
	return "but " + never
}
