//go:build !js

package identity_test

import (
	"reflect"
	"strings"
	"testing"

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

func TestFoundersAgreeInAnyOrder(t *testing.T) {
	a, b, c := fresh(1), fresh(2), fresh(3)
	first, _, _ := join(b, a, c)
	second, _, _ := join(c, a, b)
	late, _, _ := join(a, second)
	for _, other := range []*identity.Identity{second, late} {
		if err := first.Check(other); err != nil || other.Secret != first.Secret {
			t.Errorf("%+v and %+v: %v", first, other, err)
		}
	}
	if first.WithMembers(map[raft.ID]identity.Member{1: {ID: 1, Disk: "other"}}) != first {
		t.Error("a binding changed")
	}
}

func TestWipedMajorityFoundsNoCluster(t *testing.T) {
	survivor, _, _ := join(fresh(3), fresh(1), fresh(2))
	if joined, wait, _ := join(fresh(1), fresh(2)); joined != nil || !strings.Contains(wait, "needs all servers") {
		t.Errorf("without the survivor: %+v, %q", joined, wait)
	}
	if joined, _, err := join(fresh(1), fresh(2), survivor); err == nil {
		t.Errorf("with the survivor: %+v", joined)
	}
}

func TestFoundersNeedTheSameList(t *testing.T) {
	other := fresh(3)
	other.Founders = []raft.ID{1, 2, 3, 4}
	if joined, wait, _ := join(fresh(1), fresh(2), other); joined != nil || !strings.Contains(wait, "same --cluster") {
		t.Errorf("%+v, %q", joined, wait)
	}
}

func TestLaterServerAdoptsTheCluster(t *testing.T) {
	member, _, _ := join(fresh(1), fresh(2), fresh(3))
	late := fresh(4)
	late.Founders = []raft.ID{1, 4}
	if joined, wait, _ := join(late, member); joined != nil || !strings.Contains(wait, "member add") {
		t.Errorf("before its binding: %+v, %q", joined, wait)
	}
	member = member.WithMembers(map[raft.ID]identity.Member{4: {ID: 4, Disk: late.Disk}})
	want := *member
	want.Server, want.Disk = 4, late.Disk
	if joined, _, err := join(late, member); !reflect.DeepEqual(joined, &want) {
		t.Errorf("got %+v and %v, want %+v", joined, err, want)
	}
}
