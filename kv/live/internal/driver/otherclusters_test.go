//go:build !js

package driver

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
)

const otherClusterWarning = `msg="--cluster names a server of another cluster" server=`

// launchAlone starts a server with an empty folder as a cluster of its own.
func (c *virtualCluster) launchAlone(id raft.ID) {
	usual := c.base.Cluster
	c.base.Cluster = map[raft.ID]string{}
	c.launch(id)
	c.base.Cluster = usual
}

// restartWith restarts a server with another one added to its --cluster.
func (c *virtualCluster) restartWith(id, other raft.ID) {
	c.restart(id, func(config *Config) {
		config.Cluster = maps.Clone(config.Cluster) // the stopped server's HTTP handlers have read the old map
		config.Cluster[other] = virtualAddress(other)
	})
}

func TestListingAServerOfAnotherClusterGetsAdviceThatWorks(t *testing.T) {
	for _, size := range []raft.ID{1, 3} {
		runVirtual(t, size, Config{}, func(t *testing.T, c *virtualCluster) {
			lone := size + 1
			c.launchAlone(lone)
			must(t, c.stop(lone))
			c.restartWith(1, lone)
			time.Sleep(10 * time.Second) // the other server starts much later
			c.restartWith(lone, 1)
			time.Sleep(10 * time.Second)

			for id, other := range map[raft.ID]raft.ID{1: lone, lone: 1} {
				warnings := strings.Count(c.log.String(), otherClusterWarning+id.String())
				expect.Equal(t, fmt.Sprintf("the number of %v's warnings", id), warnings, 1)
				command := fmt.Sprintf("kv member add %s --cluster %s", virtualAddress(other), virtualAddress(id))
				flags := fmt.Sprintf("--id %[1]d --cluster %[2]d=%[3]s,%[1]d=%[4]s", other, id, virtualAddress(id), virtualAddress(other))
				expect.Contains(t, "the servers' log", c.log.String(), command, flags)
			}
			c.want("ready", "1")

			must(t, c.stop(lone))
			c.launch(lone)
			_, err := c.AddMember(c.ctx, virtualAddress(lone))
			noError(t, "adding the server with an empty folder", err)
			time.Sleep(5 * time.Minute)
			expect.Equal(t, "the number of warnings in the end", strings.Count(c.log.String(), otherClusterWarning), 2)
		})
	}
}

func TestRemovedAndFutureMembersGetNoWarning(t *testing.T) {
	runVirtual(t, 3, Config{}, func(t *testing.T, c *virtualCluster) {
		expectQuiet := func(situation string) {
			t.Helper()
			c.restartWith(1, 4)
			time.Sleep(10 * time.Second)
			if strings.Contains(c.log.String(), otherClusterWarning) {
				t.Fatalf("with %s, the log warns of another cluster, want no warning", situation)
			}
		}

		noError(t, "removing s3", c.RemoveMember(c.ctx, 3))
		expectQuiet("a removed s3 still running")
		must(t, c.stop(3))
		expectQuiet("s3 stopped")
		c.launchAlone(3)
		expectQuiet("s3 in a cluster of its own")
		c.launch(4)
		expectQuiet("s4 waiting to be added")
	})
}

func TestOnlyASoleMemberFailsItsHealthCheckForAnotherCluster(t *testing.T) {
	for size, want := range map[raft.ID]int{1: 503, 2: 200, 3: 200} {
		runVirtual(t, size, Config{}, func(t *testing.T, c *virtualCluster) {
			health := func(id raft.ID) int {
				time.Sleep(10 * time.Second)
				status, _ := c.request(id, "GET", "/healthz", "")
				return status
			}
			lone := size + 1
			c.launchAlone(lone)
			c.restartWith(1, lone)
			expect.Equal(t, fmt.Sprintf("the health of s1, one of %d members", size), health(1), want)
			expect.Equal(t, "the health of the lone server, which lists only itself", health(lone), 200)

			c.restartWith(lone, 1)
			expect.Equal(t, "the health of the lone server once it lists s1", health(lone), 503)

			must(t, c.stop(lone))
			expect.Equal(t, "the health of s1 once the lone server has stopped", health(1), 200)
		})
	}
}

// runMistaken runs a server with an empty folder at host's address, but with the ID and --cluster of another server.
func (c *virtualCluster) runMistaken(id, host raft.ID) error {
	config := *c.configs[id]
	config.Data = c.t.TempDir()
	config.Listen = virtualAddress(host)
	config.Security.Network = c.network.Host(virtualAddress(host))
	return Run(c.ctx, config)
}

func TestAServerWithAnothersIDStopsAloneInARunningCluster(t *testing.T) {
	for _, host := range []raft.ID{3, 4} { // a member's computer, and a new one
		runVirtual(t, 3, Config{}, func(t *testing.T, c *virtualCluster) {
			must(t, c.stop(3))

			err := c.runMistaken(2, host)

			expect.Contains(t, fmt.Sprintf("the error of a second s2 at %v's address", host), fmt.Sprint(err), "check --id")
			c.want("ready", "1")
		})
	}
}
