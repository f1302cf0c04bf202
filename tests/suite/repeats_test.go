package suite

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// repeating returns our service without its table of sessions. edit changes the value in each reply.
func repeating(edit func([]byte) []byte) cluster.Code {
	code := ours
	code.AtLeastOnce = true
	code.Server.New = func() kv.Server { return editedServer{ours.Server.New(), edit} }
	return code
}

type editedServer struct {
	kv.Server
	edit func([]byte) []byte
}

func (s editedServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	if start, ok := ev.(*kv.ServerStart); ok {
		changed := *start
		changed.Without = []string{"session-table"}
		ev = &changed
	}
	s.Server.Step(ev, out)
	for _, reply := range out.Replies {
		reply.Value = s.edit(reply.Value)
	}
}

func unchanged(value []byte) []byte { return value }

func TestAWriteMayTakeEffectTwiceButMustTakeEffect(t *testing.T) {
	test := mustFind(t, "TestUnreliableOneKey")
	for name, c := range map[string]struct {
		edit func([]byte) []byte
		want string
	}{
		"correct":           {unchanged, ""},
		"Gets have nothing": {func([]byte) []byte { return nil }, "must all take effect"},
		"an Append is lost": {func(value []byte) []byte { return bytes.ReplaceAll(value, []byte(appendValue(2, 7)), nil) }, "must all take effect"},
	} {
		for seed := range uint64(slow.Count(3, 30)) {
			t.Run(fmt.Sprintf("%s/seed %d", name, seed+1), func(t *testing.T) {
				_, err := test.Run(repeating(c.edit), seed+1)
				if c.want == "" {
					expect.Equal(t, test.Name+"'s error", err, nil)
				} else {
					expect.Contains(t, test.Name+"'s error", fmt.Sprint(err), c.want)
				}
			})
		}
	}
}

// A late copy of a Put replaces later writes, which is no fault of such a service.
func TestOnlyARepeatedPutExcusesAnOldValue(t *testing.T) {
	play := func(r *run) {
		users := r.newUsers(2)
		writer, appender := users[0], users[1]
		writer.put("k", "old")
		appender.key = "k"
		appender.startAppend("")
		r.await(opTimeout, appender)

		r.do(script.Resend{From: script.Endpoint{Client: writer.id}, To: script.Endpoint{Server: r.leader()}})
		r.wait(time.Second)
		appender.failAppends(appender.get("k"), "the Append is missing")
		appender.expect("k", "old"+appendValue(appender.number, 0))
	}
	test := Test{Servers: 3, play: play}
	if _, err := test.Run(repeating(unchanged), 1); err != nil {
		t.Errorf("with an old value after a repeated Put, got %v, want no error", err)
	}
	_, err := test.Run(repeating(func([]byte) []byte { return nil }), 1)
	expect.Contains(t, "the error for a service that returns empty values", fmt.Sprint(err), `read "" from the key k`)
}
