//go:build !js

package identity_test

import (
	"fmt"
	"reflect"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv/live/internal/identity"
	"raftarium/raft"
)

func fresh(id raft.ID) *identity.Identity {
	me := identity.New(identity.Settings{})
	me.Server, me.Founders = id, []raft.ID{1, 2, 3}
	return me
}

func join(me *identity.Identity, others ...*identity.Identity) (*identity.Identity, string, error) {
	peers := map[raft.ID]*identity.Identity{}
	for _, p := range others {
		peers[p.Server] = p
	}
	return me.Join(nil, peers)
}

func mustJoin(t *testing.T, me *identity.Identity, others ...*identity.Identity) *identity.Identity {
	t.Helper()
	joined, wait, err := join(me, others...)
	if joined == nil || err != nil {
		t.Fatalf("%v got the error %v and the reason to wait %q, want it to join", me.Server, err, wait)
	}
	return joined
}

func TestFoundersAgreeInAnyOrder(t *testing.T) {
	a, b, c := fresh(1), fresh(2), fresh(3)
	first := mustJoin(t, b, a, c)
	second := mustJoin(t, c, a, b)
	late := mustJoin(t, a, second)
	for _, other := range []*identity.Identity{second, late} {
		err := first.Check(other)
		where := fmt.Sprintf("%v: ", other.Server)
		expect.Equal(t, where+"error from s2's Check of its identity", err, nil)
		expect.Equal(t, where+"secret", other.Secret, first.Secret)
	}
	if first.WithMembers(map[raft.ID]identity.Member{1: {ID: 1, Disk: "other"}}) != first {
		t.Error("WithMembers rebound s1 to another disk, want the identity unchanged")
	}
}

func TestWipedMajorityCannotFormANewCluster(t *testing.T) {
	survivor := mustJoin(t, fresh(3), fresh(1), fresh(2))
	joined, wait, err := join(fresh(1), fresh(2))
	expect.Equal(t, "without the survivor: Join's error", err, nil)
	expect.Equal(t, "without the survivor: joined identity", joined, nil)
	expect.Contains(t, "without the survivor: reason to wait", wait, "needs all servers")
	if joined, _, err := join(fresh(1), fresh(2), survivor); err == nil {
		t.Errorf("with the survivor: joined as %+v, want an error", joined)
	}
}

func TestFoundersNeedTheSameList(t *testing.T) {
	other := fresh(3)
	other.Founders = []raft.ID{1, 2, 3, 4}
	joined, wait, err := join(fresh(1), fresh(2), other)
	expect.Equal(t, "Join's error", err, nil)
	expect.Equal(t, "joined identity", joined, nil)
	expect.Contains(t, "reason to wait", wait, "same --cluster")
}

func TestLaterServerAdoptsTheCluster(t *testing.T) {
	member := mustJoin(t, fresh(1), fresh(2), fresh(3))
	late := fresh(4)
	late.Founders = []raft.ID{1, 4}
	joined, wait, err := join(late, member)
	expect.Equal(t, "before it is added: Join's error", err, nil)
	expect.Equal(t, "before it is added: joined identity", joined, nil)
	expect.Contains(t, "before it is added: reason to wait", wait, "member add")
	member = member.WithMembers(map[raft.ID]identity.Member{4: {ID: 4, Disk: late.Disk}})
	want := *member
	want.Server, want.Disk = 4, late.Disk
	if joined, _, err := join(late, member); !reflect.DeepEqual(joined, &want) {
		t.Errorf("after it is added: Join returned %+v and %v, want %+v", joined, err, want)
	}
}
