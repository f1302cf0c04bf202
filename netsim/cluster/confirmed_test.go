package cluster_test

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
)

func TestAConfirmedWriteHasItsIndexEvenIfTheReplyOmitsIt(t *testing.T) {
	confirmedBy := func(code cluster.Code) []cluster.ConfirmedWrite {
		s := openCode(t, code, config(nil), cluster.Options{Narrate: true})
		pass(s, 1000)

		var v cluster.View
		s.View(&v)
		return v.Confirmed
	}
	omitIndex := func(_ kv.ClientEvent, out *kv.ClientEffects) {
		for i := range out.Done {
			out.Done[i].Index = 0
		}
	}

	want := confirmedBy(ours())
	got := confirmedBy(oddClients(omitIndex))

	if len(want) == 0 {
		t.Fatal("the default workload confirmed no write in 1 s")
	}
	expect.Equal(t, "the confirmed writes", fmt.Sprint(got), fmt.Sprint(want))
}
