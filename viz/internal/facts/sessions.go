package facts

import (
	"slices"
	"time"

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
func SessionsOff(v *cluster.View) bool { return rule.IsOff(v, rule.SessionTable) }

// duplicateShown is the virtual time for which a duplicate stays in the picture.
const duplicateShown = time.Second

// RecentDuplicate returns the last duplicate of a request if the picture should still show it, or nil. acted is the time
// of the user's last action. The duplicate goes after duplicateShown, after the next action, and when its client moves
// on. A client moves on when its next operation begins or, under a workload, when that operation takes effect.
func RecentDuplicate(v *cluster.View, acted netsim.Time) *cluster.DuplicateView {
	d := &v.Service.Duplicate
	// d.Of is the execution that the duplicate is about, or nil if the run has had no duplicate.
	if d.Of == nil || acted > d.At || v.Now.Sub(d.At) > duplicateShown {
		return nil
	}
	s := v.Server(d.Server)
	// The server may have restarted since, and not have applied the operation again yet.
	if s == nil || s.KV.Applied < d.Of.Index {
		return nil
	}

	c := v.Client(d.Of.Client)
	nextHasBegun := c != nil && c.Busy && c.Seq > d.Of.Seq && c.Since > d.At
	if nextHasBegun && !UnderLoad(v) {
		return nil
	}
	// session.Seq is the highest sequence number that took effect. A client with several outstanding operations has
	// not moved on while the session keeps the result of this one (Kept). At its own instant, the duplicate shows in
	// any case.
	session := SessionAt(s, d.Of.Client)
	nextTookEffect := session != nil && session.Seq > d.Of.Seq && !slices.Contains(session.Kept, d.Of.Seq)
	if nextTookEffect && v.Now > d.At {
		return nil
	}
	return d
}

// Request returns the operation with an ID, or nil if it is forgotten. It looks at the client first, because the list
// of executions keeps only the recent ones, while an idle client keeps its last operation.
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
