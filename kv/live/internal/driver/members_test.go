//go:build !js

package driver

import (
	"bufio"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/kv/live/internal/identity"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/remote"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

func TestServersCheckEachOthersIdentity(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 3, Config{})
	for reason, change := range map[string]func(*identity.Identity){
		"belongs to cluster":    func(id *identity.Identity) { id.Cluster = "other" },
		"different data folder": func(id *identity.Identity) { id.Disk = "wiped" },
		"has the settings":      func(id *identity.Identity) { id.Settings.Sessions++ },
	} {
		var id identity.Identity
		conn, err := wire.Security{}.Dial(c.ctx, c.base.Cluster[1], wire.PeerPath, &id)
		noError(t, "connecting to s1 as a peer", err)
		id.Server, id.Disk = 2, id.Members[2].Disk
		change(&id)
		conn.Send(wire.JSON(id))
		conn.Send(&wire.Message{Msg: &raft.AppendEntries{Term: 1e6}})
		c.awaitLog(reason)
		conn.Close()
	}
	must(t, c.append("x", "a"))
	if term := c.Status(c.ctx)[0].Term; term >= 1e6 {
		t.Errorf("s1's term is %v, want it to ignore term 1e6 from a peer with a wrong identity", term)
	}

	must(t, c.stop(3))
	swapped := *c.configs[3]
	swapped.ID = 2
	expect.Contains(t, "error from starting s2 with s3's folder", fmt.Sprint(Run(c.ctx, swapped)), "belongs to s3, not to s2")
	expect.Contains(t, "error from starting s1 twice", fmt.Sprint(Run(c.ctx, *c.configs[1])), "another server is using")
	expect.Contains(t, "error from starting s3 with an empty folder", fmt.Sprint(Run(c.ctx, *c.configure(3))), "s3 joined the cluster with a different data folder")
	different := c.configure(4)
	different.sessions = 7
	expect.Contains(t, "error from starting s4 with another session limit", fmt.Sprint(Run(c.ctx, *different)), "their stores would differ")
}

// A server of protocol 1 would skip the entries of compare-and-swap.
func TestOlderServersAreRefusedButNotTheirClients(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{})
	const advice = "run the same version of raftarium on all servers"
	got := c.http(1, "GET", wire.PeerPath, "", 426, "Connection", "Upgrade", "Upgrade", "raftarium/1")
	expect.Contains(t, "response to an older server", got, advice)
	conn, err := net.Dial("tcp", c.base.Cluster[1])
	noError(t, "connecting as an older client", err)
	defer conn.Close()
	fmt.Fprint(conn, "GET /client HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: raftarium/1\r\n\r\n")
	r, err := http.ReadResponse(bufio.NewReader(conn), nil)
	noError(t, "reading the response to an older client", err)
	expect.Equal(t, "HTTP status for an older client", r.StatusCode, http.StatusSwitchingProtocols)

	older := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Upgrade") != "raftarium/1" {
			http.Error(w, "this path needs the protocol raftarium/1", http.StatusUpgradeRequired)
		}
	}))
	defer older.Close()
	c.configure(2).Cluster[1] = older.Listener.Addr().String()
	c.start(2)
	c.awaitLog("does not support the protocol raftarium/2: " + advice)

	pair := startCluster(t, 2, Config{})
	must(t, pair.stop(2))
	pair.restart(1, func(config *Config) { config.Cluster[2] = older.Listener.Addr().String() })
	pair.awaitStatus("the status to blame the older server's version", func(r remote.Report) bool { return strings.HasSuffix(r.Problem, advice) })
}

func (c *cluster) addMember(id raft.ID) {
	address := c.configure(id).Cluster[id]
	c.start(id)
	c.awaitLog("address=" + address)
	_, err := c.AddMember(c.ctx, address)
	noError(c.t, fmt.Sprintf("adding %v", id), err)
}

func TestServerThatWasDownFollowsALeaderThatJoinedMeanwhile(t *testing.T) {
	slow.Test(t, "waits for several elections")
	t.Parallel()
	c := startCluster(t, 3, Config{minLog: 500})
	must(t, c.stop(3))
	value := strings.Repeat("v", 1000)
	must(t, c.append("x", value))
	c.addMember(4)
	noError(t, "removing s1", c.RemoveMember(c.ctx, 1))
	must(t, c.append("x", value))
	c.Status(c.ctx) // learns the address of s4
	must(t, errors.Join(c.stop(1), c.stop(2)))
	c.start(3)
	noError(t, "with only s3 and s4 running", c.append("x", "!"))
	c.want("x", value+value+"!")
}

func TestImpossibleMembershipChangesAreRefused(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{})
	expect.Contains(t, "error from removing the only server", fmt.Sprint(c.RemoveMember(c.ctx, 1)), "last voter")
	expect.Contains(t, "error from removing the unknown s7", fmt.Sprint(c.RemoveMember(c.ctx, 7)), "never a member")
	_, err := c.AddMember(c.ctx, startCluster(t, 1, Config{}).base.Cluster[1])
	expect.Contains(t, "error from adding another cluster's server", fmt.Sprint(err), "another cluster")
	_, err = c.AddMember(c.ctx, livetest.Address(t))
	expect.Contains(t, "error from adding an address without a server", fmt.Sprint(err), "start the server first")
}

func TestClientsAndFoldersFollowTheMembership(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{})
	idle := c.newClient()
	_, err := idle.Do(c.ctx, appendOp("x", "a"))
	noError(t, "the idle client's Append before the change", err)
	c.addMember(2)
	noError(t, "removing s1", c.RemoveMember(c.ctx, 1))
	must(t, c.append("x", "b"))
	must(t, c.stop(1))
	_, err = idle.Do(c.ctx, appendOp("x", "c"))
	noError(t, "the idle client's Append after s2 replaced s1", err)
	c.want("x", "abc")

	must(t, c.stop(2))
	got := StoredCluster([]string{t.TempDir(), c.configs[1].Data, c.configs[2].Data})
	if want := map[raft.ID]string{2: c.configs[2].Cluster[2]}; !maps.Equal(got, want) {
		t.Errorf("the folders have the members %v, want %v", got, want)
	}
}

func TestMovedServerNeedsARestartOfTheOthers(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 3, Config{})
	address := livetest.Address(t)
	move := func(config *Config) { config.Cluster[3] = address }
	c.restart(3, move)
	c.awaitLog("address=" + address)
	livetest.Await(t, "AddMember to refuse the moved s3 and suggest a new --cluster", func() bool { // the leader's connection may not have ended yet
		_, err := c.AddMember(c.ctx, address)
		return err != nil && strings.Contains(err.Error(), fmt.Sprintf("--cluster 1=%s,2=%s,3=%s", c.base.Cluster[1], c.base.Cluster[2], address))
	})
	c.restart(1, move)
	c.restart(2, move)
	_, err := c.AddMember(c.ctx, address)
	noError(t, "adding the moved s3 after restarting the others", err)
}

func TestNewMembersAndFoldersLearnAChangedAddress(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 2, Config{})
	first, moved := c.base.Cluster[1], livetest.Address(t)
	for id := range raft.ID(2) {
		c.restart(id+1, func(config *Config) { config.Cluster[2] = moved })
	}
	must(t, c.append("x", "a"))
	delete(c.base.Cluster, 2) // s3 names only itself and s1
	c.addMember(3)
	must(t, c.append("x", "b"))
	must(t, c.stop(1))
	noError(t, "with only the moved s2 and the new s3 running", c.append("x", "c"))
	must(t, errors.Join(c.stop(2), c.stop(3)))
	for id, config := range c.configs {
		got := StoredCluster([]string{config.Data})
		where := fmt.Sprintf("%v's folder: ", id)
		expect.Equal(t, where+"s1's address", got[1], first)
		expect.Equal(t, where+"s2's address", got[2], moved)
	}
}

func TestFinalRefusalOfAChangeHasNoEffectDespiteAnUnansweredTry(t *testing.T) {
	t.Parallel()
	runVirtual(t, 3, Config{changeEffects: withoutQuorumCheck}, func(t *testing.T, c *virtualCluster) {
		client := c.clientAt(clientHost, virtualAddress(c.depose()))
		expect.Contains(t, "error from removing the unknown s9 through a deposed leader", fmt.Sprint(client.RemoveMember(c.ctx, 9)), "s9 was never a member; the cluster has s1 s2 s3; the operation had no effect")
	})
}

func TestPartlyDoneChangeFailsWithErrMaybe(t *testing.T) {
	t.Parallel()
	runVirtual(t, 3, Config{}, func(t *testing.T, c *virtualCluster) {
		id := c.followers()[0]
		noError(t, "removing a follower", c.RemoveMember(c.ctx, id))
		c.restart(id, func(config *Config) { config.Cluster[id] = virtualAddress(9) })
		time.Sleep(time.Second)
		_, err := c.AddMember(c.ctx, virtualAddress(9))
		expect.Contains(t, "error from adding the follower again at a new address", fmt.Sprint(err), "the other servers look for")
		_, isLearner := c.leader().Members[id]
		expect.Equal(t, "the server became a learner", isLearner, true)
		if !errors.Is(err, kv.ErrMaybe) {
			t.Errorf("AddMember returned %q, want ErrMaybe", err)
		}
	})
}

func TestHealthOfARemovedServerSaysSo(t *testing.T) {
	t.Parallel()
	for _, role := range []string{"leader", "follower"} {
		t.Run(role, func(t *testing.T) {
			runVirtual(t, 3, Config{}, func(t *testing.T, c *virtualCluster) {
				id := c.awaitStatus("a "+role, func(r remote.Report) bool { return r.Role == role }).ID
				wantHealth := func(when string, status int, start string) {
					t.Helper()
					time.Sleep(5 * time.Second)
					got, text := c.request(id, "GET", "/healthz", "")
					expect.Equal(t, "status of /healthz "+when, got, status)
					if !strings.HasPrefix(text, start) {
						t.Errorf("/healthz %s: got %q, want the prefix %q", when, text, start)
					}
				}
				noError(t, fmt.Sprintf("removing the %s", role), c.RemoveMember(c.ctx, id))
				wantHealth("after the removal", 503, "the server is removed")
				c.restart(id, func(*Config) {})
				wantHealth("after a restart", 503, "the server is removed")
				_, err := c.AddMember(c.ctx, virtualAddress(id))
				noError(t, fmt.Sprintf("adding the former %s again", role), err)
				wantHealth("after rejoining", 200, "ok")
				for _, other := range without([]raft.ID{1, 2, 3}, id) {
					must(t, c.stop(other))
				}
				wantHealth("after the others stopped", 503, "no leader")
			})
		})
	}
}

func TestAddOfAStoppedServerSaysWhetherItIsAMember(t *testing.T) {
	t.Parallel()
	runVirtual(t, 3, Config{}, func(t *testing.T, c *virtualCluster) {
		id := c.followers()[0]
		must(t, c.stop(id))
		_, err := c.newClient().AddMember(c.ctx, virtualAddress(id))
		expect.Contains(t, "error from adding a stopped member", fmt.Sprint(err), id.String()+" is already a member")
		noError(t, "removing the stopped follower", c.RemoveMember(c.ctx, id))
		_, err = c.newClient().AddMember(c.ctx, virtualAddress(id))
		expect.Contains(t, "error from adding a stopped server after its removal", fmt.Sprint(err), "start the server first")
	})
}
