package decision

import (
	"bytes"
	"fmt"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/viz/internal/damage"
	"raftarium/viz/internal/facts"
)

// addConsequences says what d means for the clients, because Two futures draws neither clients nor values.
func (d *Decision) addConsequences(without, with *toldEvent) {
	sides := &d.Sides
	switch e := d.Violation.Evidence().(type) {
	case check.Repeat:
		twice, _ := facts.ValueAt(without.serverAfter(), e.Op.Key)
		once, _ := facts.ValueAt(with.serverAfter(), e.Op.Key)
		if !bytes.Equal(twice, once) {
			key := damage.Quote(e.Op.Key)
			sides[0].Detail = fmt.Sprintf("The value of %s is now %s.", key, damage.Quote(string(twice)))
			sides[1].Detail = fmt.Sprintf("The value of %s is %s.", key, damage.Quote(string(once)))
		}
	case check.WrongResult:
		sides[1].Detail = describeLoggedRead(with)
		if successor := damage.Successor(&without.before, d.Server); successor != raft.None {
			d.circumstance = fmt.Sprintf("%s has already replaced %s as leader.", words.Name(successor), words.Name(d.Server))
			d.Shared = strings.TrimSpace(d.Shared + " " + d.circumstance)
		}
	}
}

// describeLoggedRead says why it helps to put a Get into the log, or returns "" if e doesn't do that.
func describeLoggedRead(e *toldEvent) string {
	request, ok := e.Payload.(*kv.Request)
	leader := e.serverAfter()
	if !ok || request.Op.Kind != kv.Get || leader.Raft.Last() <= e.server().Raft.Last() {
		return ""
	}

	client := words.Client(request.Client)
	if !leader.Quorum {
		return fmt.Sprintf("Without a majority, it can't commit the entry, so %s waits instead of getting a stale value.", client)
	}
	return fmt.Sprintf("It answers only if that entry commits, so %s can't get a stale value.", client)
}
