package shardkv

import (
	"os"
	"testing"
	"time"

	tester "course/tester1"
)

// TestRejoin removes a group, and makes another one with its gid. With BUG=restart, the same
// servers return without their state.
func TestRejoin(t *testing.T) {
	c := newCluster(t)
	c.start(0)
	clerk := c.clerk()
	for _, value := range []string{"<1>", "<2>"} {
		if os.Getenv("BUG") != "restart" {
			new(tester.Groups).MakeGroup("store", tester.Tgid(gids[1]), servers)
		}
		c.start(1)
		c.move(0, 1)
		clerk.Append(key, value)
		c.move(1, 0)
		time.Sleep(time.Second)
		c.stop(1)
	}
	if clerk.Get(key) != "<1><2>" {
		t.Fatal("the value is wrong")
	}
}
