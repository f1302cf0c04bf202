package solve

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// key is equal for two positions from which the same moves have the same results, apart from the
// random draws of later messages and timers.
type key [16]byte

// keyMaker computes keys, and reuses its memory.
type keyMaker struct {
	view cluster.View
	text []byte
}

// keyOf returns the key of a position whose next moves take at most horizon.
func (k *keyMaker) keyOf(p Position, horizon time.Duration) key {
	p.View(&k.view)

	// The world encodes all machines, disks, messages, pauses and cuts, but no times and no checkers.
	b := p.AppendState(k.text[:0])
	b = appendTimes(b, &k.view, horizon)
	b = appendResults(b, &k.view)
	b = appendVerdict(b, p, &k.view)
	b = fmt.Appendln(b, p.history, p.DeadEnd)
	for _, m := range p.Offered() {
		b = append(append(b, m.Name...), '\n')
	}

	k.text = b
	sum := sha256.Sum256(b)
	return key(sum[:len(key{})])
}

// appendTimes encodes the speeds, and the waits until the next events. It omits the wait of a timer
// beyond the horizon, such as an election timeout of an hour.
func appendTimes(b []byte, v *cluster.View, horizon time.Duration) []byte {
	for i := range v.Servers {
		s := &v.Servers[i]
		for _, timer := range [...]cluster.TimerView{s.Election, s.Heartbeat, s.CheckQuorum, s.Transfer, s.Sticky, s.Lease} {
			b = binary.AppendVarint(b, int64(min(timer.Left, horizon+1)))
		}
		b = fmt.Appendln(b, s.WriteLeft, s.DiskTime, s.Clock)
	}
	for i := range v.Clients {
		if c := &v.Clients[i]; c.Busy {
			b = fmt.Appendln(b, c.ID, int64(v.Now-c.Since)) // this determines its next retry
		}
	}
	for _, m := range v.InFlight {
		b = fmt.Appendln(b, m.From, m.To, int64(m.Due-v.Now))
	}

	network := v.Network
	network.Cuts = nil // they have the time of the cut
	return fmt.Appendln(b, network)
}

// appendResults encodes the last result of each client.
func appendResults(b []byte, v *cluster.View) []byte {
	for i := range v.Clients {
		c := &v.Clients[i]
		b = fmt.Appendf(b, "%d %t %d %t %t %q\n", c.Completed, c.GaveUp, c.LastOp.Kind, c.Last.Expired, c.Last.Swapped, c.Last.Value)
	}
	return b
}

// appendVerdict encodes the memory of the checkers: committed entries, leaders and violated properties.
func appendVerdict(b []byte, p Position, v *cluster.View) []byte {
	judge := p.Judge()
	for index := raft.Index(1); index <= v.Stats.Committed; index++ {
		b = fmt.Appendln(b, judge.CommittedTerm(index))
	}

	var violated []string
	for _, violation := range judge.Violations() {
		violated = append(violated, string(violation.Property))
	}
	slices.Sort(violated)
	return fmt.Appendln(b, judge.Leaders(), slices.Compact(violated))
}

// appendHistory adds an operation to the history of a position, with the results that precede it.
// Linearizability depends on this order, which the state of the cluster does not show.
func (p Position) appendHistory(operation *lecture.Move) []byte {
	var v cluster.View
	p.View(&v)
	return fmt.Appendln(appendResults([]byte(p.history), &v), operation.Label)
}

func isOperation(m *lecture.Move) bool {
	return slices.ContainsFunc(m.Actions, func(a script.Action) bool {
		_, is := a.(script.Do)
		return is
	})
}
