//go:build !js

package identity_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/litter"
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
	if err != nil {
		t.Fatalf("%v joining %d peers: %v", me.Server, len(others), err)
	}
	if joined == nil {
		t.Fatalf("%v waits (%q), want it to join its %d peers", me.Server, wait, len(others))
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
		expect.Equal(t, where+"cluster secret, compared with s2's", other.Secret, first.Secret)
	}
}

func TestMemberKeepsItsFirstDisk(t *testing.T) {
	first := mustJoin(t, fresh(2), fresh(1), fresh(3))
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
	expect.Equal(t, "s3 lists a fourth founder: Join's error", err, nil)
	expect.Equal(t, "s3 lists a fourth founder: s1's joined identity", joined, nil)
	expect.Contains(t, "s3 lists a fourth founder: s1's reason to wait", wait, "same --cluster")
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
	if joined := mustJoin(t, late, member); !reflect.DeepEqual(joined, &want) {
		t.Errorf("after it is added, s4's identity has the wrong %v:\n got %+v\nwant %+v", litter.Differences(*joined, want), *joined, want)
	}
}

var firstAddresses = map[raft.ID]string{1: "a:1", 2: "a:2", 3: "a:3"}

// runningS3 returns the identity of s3 in a cluster at firstAddresses.
func runningS3(t *testing.T) *identity.Identity {
	t.Helper()
	joined, wait, err := fresh(3).Join(firstAddresses, map[raft.ID]*identity.Identity{1: fresh(1), 2: fresh(2)})
	if joined == nil {
		t.Fatalf("s3 did not form a cluster: it waits (%q), with the error %v", wait, err)
	}
	return joined
}

func TestAWipedServerIsToldWhereToRemoveItself(t *testing.T) {
	_, _, err := fresh(1).Join(firstAddresses, map[raft.ID]*identity.Identity{3: runningS3(t)})

	expect.Contains(t, "the refusal of s1 at its old address", fmt.Sprint(err), "s3 at a:3 refused", "`raftarium kv member remove 1 --cluster a:3`")
}

// The second cluster's list includes the address of the first one's s3.
func TestNoServerOfASecondClusterIsToldToRemoveOne(t *testing.T) {
	addresses := map[raft.ID]string{1: "b:1", 2: "b:2", 3: "a:3", 4: "b:4"}
	s3 := runningS3(t)
	for id, want := range map[raft.ID][]string{
		1: {"s3 at a:3", "another address, a:1", "first check for a second cluster", "kv status --cluster a:3"},
		2: {"s3 at a:3", "another address, a:2", "first check for a second cluster", "kv status --cluster a:3"},
		4: {"s3 at a:3", "If that is the cluster to join", "kv member add b:4 --cluster a:3"},
	} {
		_, wait, err := fresh(id).Join(addresses, map[raft.ID]*identity.Identity{3: s3})
		own := fmt.Sprint(wait, err)
		logged := fmt.Sprint(s3.Check(fresh(id)))

		expect.Contains(t, fmt.Sprintf("the advice for the second cluster's %v", id), own, want...)
		for _, text := range []string{own, logged} {
			if strings.Contains(text, "member remove") {
				t.Errorf("the second cluster's %v met the first one's s3: got %q, want no advice to remove a server", id, text)
			}
		}
	}
}

func TestOnlyTheServerWithTheWrongIDStopsBeforeTheFirstStart(t *testing.T) {
	for _, host := range []raft.ID{1, 2, 3} {
		for _, id := range []raft.ID{1, 2, 3} {
			if id == host {
				continue
			}
			byAddress := map[raft.ID]*identity.Identity{1: fresh(1), 2: fresh(2), 3: fresh(3)}
			byAddress[host] = fresh(id)

			for address, me := range byAddress {
				joined, wait, err := me.Join(firstAddresses, byAddress)

				where := fmt.Sprintf("with --id %d at %v's address, the server at %v's address", id, host, address)
				expect.Equal(t, where+": joined identity", joined, nil)
				if address == host {
					expect.Contains(t, where+": error", fmt.Sprint(err), "check --id")
				} else {
					expect.Equal(t, where+": error", err, nil)
					expect.Contains(t, where+": reason to wait", wait, firstAddresses[host])
				}
			}
		}
	}
}
