package conformance

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The status fields without which a test would pass blindly, or accuse correct code. The names are those of
// [check.Omission.Field].
const (
	roleField   = "raft.Status.Role"
	termField   = "raft.Status.Term"
	commitField = "raft.Status.Commit"
	logField    = "raft.Status.Log"
	keysField   = "kv.ServerStatus.Keys"
)

// omissions lists the fields that the code never fills in.
type omissions []check.Omission

// findOmissions finds them in a short run without faults. A field only counts once it must have had a value, so the list
// is empty for code that commits nothing.
func findOmissions(s *subject) omissions {
	cfg := script.DefaultConfig()
	cfg.Clients = 1
	cfg.For = 0
	cfg.Workload = script.NoWorkload
	run, err := cluster.Open(s.code, &script.Scenario{Config: cfg}, cluster.Options{Trace: -1, NoProgress: true})
	if err != nil {
		return nil
	}
	if _, err := run.Do("put c1 x a"); err != nil {
		return nil
	}
	if err := advanceBriefly(s, run, netsim.Time(3*time.Second)); err != nil {
		return nil
	}

	list := run.Judge().Quick().Unchecked
	var view cluster.View
	run.View(&view)
	showsLog := slices.ContainsFunc(view.Servers, func(server cluster.ServerView) bool { return len(server.Raft.Log) > 0 })
	if run.Stats().Puts > 0 && !showsLog {
		list = append(list, check.Omission{Field: logField}) // no checker needs it
	}
	return list
}

// first returns the omission of the first of the fields that is omitted, or nil.
func (list omissions) first(fields ...string) *check.Omission {
	for _, field := range fields {
		if i := slices.IndexFunc(list, func(o check.Omission) bool { return o.Field == field }); i >= 0 {
			return &list[i]
		}
	}
	return nil
}

// excuse returns code without the features and checks that correct code would fail because of the omissions.
func (list omissions) excuse(code cluster.Code) cluster.Code {
	// The operator needs to find the leader, and the checkers need to see that a finished change is committed.
	if list.first(roleField, termField, commitField) != nil {
		code.Lacks = append(slices.Clip(code.Lacks), raft.NeedsMembership)
	}

	// The store would look empty. A write that takes effect twice still violates linearizability.
	if list.first(keysField) != nil {
		judged := slices.Clone(code.Judged)
		if judged == nil {
			judged = check.Properties()
		}
		code.Judged = slices.DeleteFunc(judged, func(p check.Property) bool { return p == check.ExactlyOnce })
	}
	return code
}
