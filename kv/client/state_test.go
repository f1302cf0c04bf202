package client

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/statetest"
	"raftarium/kv"
	"raftarium/raft"
)

func TestCloneCopiesEachField(t *testing.T) {
	c := statetest.Filled[machine]()
	statetest.CheckClone(t, c, c.Clone().(*machine), statetest.Sharing{
		Immutable: statetest.Reasons{
			"serverList.ids":     "a change of the servers replaces the list",
			"call.failedServers": "markReceiverFailed copies the list",
		},
	})
}

func TestStateEncodingCoversEachField(t *testing.T) {
	c := statetest.Filled[machine]()
	c.calls[0].op.Kind = kv.CompareAndSwap // only this kind has an old value
	c.session.registration.op.Kind = kv.CompareAndSwap
	statetest.CheckEncoding(t, c, c.AppendState, statetest.Reasons{
		"call.timerKey": "is the position of the call",
	})
}

func TestStatusFollowsAnOperation(t *testing.T) {
	type shown struct {
		busy, resting, refused bool
		try                    uint32
		server                 raft.ID
	}
	r := newSessionRig(t, 1)
	for _, step := range []struct {
		name string
		do   func()
		want shown
	}{
		{"waiting for a session", func() { r.invoke() }, shown{busy: true}},
		{"after the first try", func() { r.reply(1, kv.Reply{Seq: 1, Index: 9}) }, shown{busy: true, try: 1, server: 1}},
		{"the leader is busy", func() { r.reply(1, kv.Reply{Seq: 2, Status: kv.Busy}) }, shown{true, true, true, 1, 1}},
		{"after the retry", func() { r.fire() }, shown{busy: true, try: 2, server: 1}},
		{"the leader is still busy", func() { r.reply(1, kv.Reply{Seq: 2, Status: kv.Busy}) }, shown{true, true, true, 2, 1}},
		{"the first try succeeds", func() { r.reply(1, kv.Reply{Seq: 2}) }, shown{try: 2, server: 1}},
	} {
		step.do()
		st := r.status()
		expect.Equal(t, step.name+": Status.Busy", st.Busy, step.want.busy)
		expect.Equal(t, step.name+": Status.Resting", st.Resting, step.want.resting)
		expect.Equal(t, step.name+": Status.Refused", st.Refused, step.want.refused)
		expect.Equal(t, step.name+": Status.Try", st.Try, step.want.try)
		expect.Equal(t, step.name+": Status.Server", st.Server, step.want.server)
		expect.Equal(t, step.name+": Status.Op.Value", st.Op.Value, "a")
	}
}
