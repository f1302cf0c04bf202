package lab_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
)

// reticentServer is a correct server whose Inspect leaves out some fields.
type reticentServer struct {
	kv.Server
	erase func(*kv.ServerStatus)
}

func (s reticentServer) Clone() kv.Server { return reticentServer{s.Server.Clone(), s.erase} }

func (s reticentServer) Inspect(st *kv.ServerStatus) {
	s.Server.Inspect(st)
	s.erase(st)
}

// omission is correct code whose Inspect leaves out some fields. One of node and server is set.
type omission struct {
	exercise int
	fields   string
	node     func(*raft.Status)
	server   func(*kv.ServerStatus)
}

// expectCause checks that the code fails a test, and that each failure names the fields.
func (c omission) expectCause(t *testing.T) {
	code := cluster.Code{Raft: node.Node(), Server: service.Server(), Client: service.Client()}
	if c.node != nil {
		code.Raft.New = func() raft.Machine { return &odd{node.Node().New(), func(raft.Event, *raft.Effects) {}, c.node} }
	} else {
		code.Server.New = func() kv.Server { return reticentServer{service.Server().New(), c.server} }
	}
	e := catalog.All()[c.exercise]
	results := e.Run(code, lab.Options{Seeds: []uint64{1}, Whole: true, Skip: []string{lab.HuntName}}, nil, nil)
	for _, res := range results {
		if res.Passed {
			continue
		}
		expect.Contains(t, "the failure of "+res.Name, res.Reason, "Inspect never sets "+c.fields)
		if !strings.HasPrefix(res.Reason, "your ") {
			t.Errorf(`%s fails with %q, want the cause first, starting with "your "`, res.Name, res.Reason)
		}
		if strings.Contains(res.Reason, "started an election") {
			t.Errorf(`%s fails with %q, want no "started an election", because only Inspect is at fault`, res.Name, res.Reason)
		}
	}
	if points, of := lab.Sum(results); points == of {
		t.Errorf("%s gives all points although Inspect omits %s, want a failure", e.Name, c.fields)
	}
}

func TestAFailureBlamesTheSkeletonsInspect(t *testing.T) {
	skeleton := func(st *raft.Status) { *st = raft.Status{ID: st.ID, Quorum: st.Quorum} }
	omission{exercise: 1, fields: "st.Role, st.Term", node: skeleton}.expectCause(t)
}

func TestEachFieldThatInspectLeavesOutIsNamed(t *testing.T) {
	slow.Test(t, "runs the tests of many exercises")
	for _, c := range []omission{
		{exercise: 1, fields: "st.Role", node: func(st *raft.Status) { st.Role = raft.Follower }},
		{exercise: 1, fields: "st.Term", node: func(st *raft.Status) { st.Term = 0 }},
		{exercise: 1, fields: "st.Leader", node: func(st *raft.Status) { st.Leader = raft.None }},
		{exercise: 2, fields: "st.Log", node: func(st *raft.Status) { st.Log = nil }},
		{exercise: 2, fields: "st.Commit", node: func(st *raft.Status) { st.Commit = 0 }},
		{exercise: 3, fields: "st.Log", node: func(st *raft.Status) { st.Log = nil }},
		{exercise: 4, fields: "st.Log", node: func(st *raft.Status) { st.Log = nil }},
		{exercise: 5, fields: "st.First", node: func(st *raft.Status) { st.First = 0 }},
		{exercise: 5, fields: "st.Snapshot", node: func(st *raft.Status) { st.Snapshot = raft.SnapshotStatus{} }},
		{exercise: 6, fields: "st.Keys", server: func(st *kv.ServerStatus) { st.Keys = nil }},
		{exercise: 7, fields: "st.Keys", server: func(st *kv.ServerStatus) { st.Keys = nil }},
		{exercise: 9, fields: "st.Config", node: func(st *raft.Status) { st.Config = raft.Config{} }},
	} {
		t.Run(fmt.Sprintf("exercise %d without %s", c.exercise, c.fields), c.expectCause)
	}
}
