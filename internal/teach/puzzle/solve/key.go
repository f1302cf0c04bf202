package solve

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// key is a hash that identifies equivalent positions, in which the same moves have the same results, apart from
// randomness in later messages and timers.
type key [16]byte

// hasher computes keys, reusing its buffers.
type hasher struct {
	view cluster.View
	buf  []byte
}

// keyOf returns p's key. horizon is the longest that the remaining moves can take.
func (h *hasher) keyOf(p Position, horizon time.Duration) key {
	p.View(&h.view)

	// AppendState covers machines, disks, messages, pauses and cuts, but not timing or checker state.
	b := p.AppendState(h.buf[:0])
	b = appendTimes(b, &h.view, horizon)
	b = appendResults(b, &h.view)
	b = appendVerdict(b, p, &h.view)
	b = fmt.Appendln(b, p.history, p.DeadEnd)
	for _, m := range p.Offered() {
		b = append(append(b, m.Name...), '\n')
	}

	h.buf = b
	sum := sha256.Sum256(b)
	return key(sum[:len(key{})])
}

// appendTimes encodes clock, disk and network speeds, and the delay until each pending event. Timers beyond the
// horizon, such as a one-hour election timeout, are treated as equal.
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
	network.Cuts = nil // these contain absolute times
	return fmt.Appendln(b, network)
}

// appendResults encodes each client's latest result.
func appendResults(b []byte, v *cluster.View) []byte {
	for i := range v.Clients {
		c := &v.Clients[i]
		b = fmt.Appendf(b, "%d %t %d %t %t %q\n", c.Completed, c.GaveUp, c.LastOp.Kind, c.Last.Expired, c.Last.Swapped, c.Last.Value)
	}
	return b
}

// appendVerdict encodes the checkers' state: committed entries, leaders and violated properties.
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

// appendHistory returns p's history extended with an operation and the results that precede it. Linearizability depends
// on this ordering, which the cluster's state doesn't capture.
func (p Position) appendHistory(operation *lecture.Move) []byte {
	var v cluster.View
	p.View(&v)
	return fmt.Appendln(appendResults([]byte(p.history), &v), operation.Label)
}
