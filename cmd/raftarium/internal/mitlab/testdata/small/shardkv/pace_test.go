package shardkv

import (
	"os"
	"testing"
	"time"
)

// Ping is a call that needs no entry.
func (m *Mover) Ping(_ Move, reply *Moved) { reply.Err = "OK" }

// TestDeadline stands for a test of the course that gives a controller little time after a long
// log. With BUG=hurried-clerk, it also gives a clerk little time.
func TestDeadline(t *testing.T) {
	c := newCluster(t)
	c.start(0)
	clerk := c.clerk()
	for i := 0; i < 200; i++ {
		clerk.Append(key, ".")
	}
	began, end := time.Now(), c.dial("mover", 0)[0]
	for i := 0; i < 100; i++ {
		end.Call("Mover.Ping", Move{}, &Moved{})
	}
	if time.Since(began) > time.Second {
		t.Fatal("the controller is late")
	}
	began = time.Now()
	clerk.Get(key)
	if os.Getenv("BUG") == "hurried-clerk" && time.Since(began) > 10*time.Millisecond {
		t.Fatal("the clerk is late")
	}
}
