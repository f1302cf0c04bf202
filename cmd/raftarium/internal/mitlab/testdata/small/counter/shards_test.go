//go:build go1.22

package counter

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"course/labrpc"
	"course/raft"
)

// TestShards5A starts three Raft groups. Only the second gets commands.
func TestShards5A(t *testing.T) {
	network := labrpc.MakeNetwork()
	defer network.Cleanup()
	network.Reliable(false)
	var groups [3][]*Counter
	for g, size := range []int{3, 5, 3} {
		for i := range size {
			var ends []*labrpc.ClientEnd
			for to := range size {
				name := [3]int{g, i, to}
				ends = append(ends, network.MakeEnd(name))
				network.Connect(name, fmt.Sprintf("server-%d-%d", g, to))
				network.Enable(name, true)
			}
			c, s := Serve(ends, i, raft.MakePersister()), labrpc.MakeServer()
			defer c.node.Kill()
			s.AddService(labrpc.MakeService(c.node))
			network.AddServer(fmt.Sprintf("server-%d-%d", g, i), s)
			groups[g] = append(groups[g], c)
		}
	}
	for id := range 10 {
		time.Sleep(200 * time.Millisecond)
		for _, c := range groups[1] {
			if os.Getenv("BUG") == "text-command" {
				c.node.Start("no number")
			}
			c.node.Start(id)
		}
	}
}

// TestMessages5B fails in all the ways of the course's testers.
func TestMessages5B(t *testing.T) {
	TestShards5A(t)
	fmt.Println("warning: term changed even though there were no failures")
	if page, err := os.CreateTemp("", "*.html"); err == nil {
		page.WriteString("<p>history")
		page.Close()
	}
	for i := range 25 {
		t.Errorf("mistake %d", i)
	}
	fmt.Printf("Fatal: wrong value\n%s end\n", strings.Repeat("x", 500))
	t.Fatalf("Get(k): expected:\n15\nreceived:\n16")
}
