package facts

import (
	"slices"
	"time"

	"raftarium/internal/rulename"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/rule"
)

// SessionAt returns a client's newest session on a server, or nil.
func SessionAt(s *cluster.ServerView, client kv.ClientID) *kv.Session {
	for i := len(s.KV.Sessions) - 1; i >= 0; i-- {
		if s.KV.Sessions[i].Client == client {
			return &s.KV.Sessions[i]
		}
	}
	return nil
}

// SessionsOff reports whether servers ignore their session tables.
func SessionsOff(v *cluster.View) bool { return rule.IsOff(v, rulename.SessionTable) }

// duplicateDisplayTime is how long a duplicate stays on screen, in virtual time.
const duplicateDisplayTime = time.Second

// RecentDuplicate returns the latest duplicate request if it should still be on screen, or nil. A duplicate disappears
// after duplicateDisplayTime, when the user acts, or when its client moves on. A client moves on when its next
// operation starts or, under a workload, takes effect.
func RecentDuplicate(v *cluster.View, lastActionAt netsim.Time) *cluster.DuplicateView {
	d := &v.Service.Duplicate
	// d.Of is the duplicate's execution, or nil if there hasn't been a duplicate.
	if d.Of == nil || lastActionAt > d.At || v.Now.Sub(d.At) > duplicateDisplayTime {
		return nil
	}
	s := v.Server(d.Server)
	// The server may have restarted and not reapplied the operation yet.
	if s == nil || s.KV.Applied < d.Of.Index {
		return nil
	}

	c := v.Client(d.Of.Client)
	nextHasBegun := c != nil && c.Busy && c.Seq > d.Of.Seq && c.Since > d.At
	if nextHasBegun && !UnderLoad(v) {
		return nil
	}
	// session.Seq is the highest sequence number that took effect. A client with several outstanding operations hasn't
	// moved on while the session still keeps this one's result. Even if it has moved on, show the duplicate until the
	// clock advances.
	session := SessionAt(s, d.Of.Client)
	nextTookEffect := session != nil && session.Seq > d.Of.Seq && !slices.Contains(session.Kept, d.Of.Seq)
	if nextTookEffect && v.Now > d.At {
		return nil
	}
	return d
}

// Request looks up an operation by ID, and returns nil if the view no longer has it. It checks the client first,
// because only recent executions are kept, whereas an idle client remembers its last operation.
func Request(v *cluster.View, id OpID) *kv.Op {
	c := v.Client(id.Client)
	if c != nil && c.Busy && c.Seq == id.Seq {
		return &c.Op
	}
	if c != nil && c.Completed > 0 && c.Last.Seq == id.Seq {
		return &c.LastOp
	}
	if x := v.Service.Find(id.Client, id.Seq); x != nil {
		return &x.Op
	}
	return nil
}

// HandledRetry reports whether a session table did its whole job for d: the server neither applied the retry again, nor
// worked out a new result for it.
func HandledRetry(v *cluster.View, d *cluster.DuplicateView) bool {
	return !d.Of.Doubled() && !v.ComparesAgain(&d.Of.Op)
}
