package shardkv

import (
	"fmt"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"course/kvraft"
	"course/labrpc"
	"course/raft"
	"course/shardkv/shardcfg"
)

const (
	key     = "key"
	servers = 3
)

var gids = [...]int{4, 7}

type Move struct {
	Shard, Num, Call int
	Value            string
}

type Moved struct{ Value, Err string }

type Mover struct{ store *kvraft.Store }

func (m *Mover) FreezeShard(a Move, reply *Moved)  { m.execute("Get", a, reply) }
func (m *Mover) DeleteShard(a Move, reply *Moved)  { m.execute("Put", a, reply) }
func (m *Mover) InstallShard(a Move, reply *Moved) { m.execute("Put", a, reply) }

func (m *Mover) execute(method string, a Move, reply *Moved) {
	var result kvraft.Result
	m.store.Execute(kvraft.Request{Command: kvraft.Command{Method: method, Key: key, Value: a.Value, Clerk: 2, Number: a.Call}}, &result)
	if *reply = (Moved{result.Value, "OK"}); !result.Done {
		reply.Err = "ErrWrongLeader"
	}
}

type cluster struct {
	*labrpc.Network
	t      *testing.T
	owner  atomic.Int32
	stores [len(gids)][servers]*kvraft.Store
	calls  int
}

func newCluster(t *testing.T) *cluster {
	c := &cluster{Network: labrpc.MakeNetwork(), t: t}
	t.Cleanup(c.Cleanup)
	return c
}

func serverName(group, i int) string { return fmt.Sprintf("server-%d-%d", gids[group], i) }

func (c *cluster) dial(from string, group int) (ends []*labrpc.ClientEnd) {
	for to := 0; to < servers; to++ {
		name := fmt.Sprint(from, group, to)
		ends = append(ends, c.MakeEnd(name))
		c.Connect(name, serverName(group, to))
		c.Enable(name, true)
	}
	return ends
}

func (c *cluster) clerk() *Clerk {
	return MakeClerk([][]*labrpc.ClientEnd{c.dial("clerk", 0), c.dial("clerk", 1)}, &c.owner)
}

func (c *cluster) start(group int) {
	for i := 0; i < servers; i++ {
		store, s := kvraft.StartKVServer(c.dial(fmt.Sprint("peer", i), group), i, raft.MakePersister(), -1), labrpc.MakeServer()
		c.t.Cleanup(store.Kill)
		for _, object := range []interface{}{store, store.Node(), &Mover{store}} {
			s.AddService(labrpc.MakeService(object))
		}
		c.stores[group][i] = store
		c.AddServer(serverName(group, i), s)
	}
}

func (c *cluster) stop(group int) {
	for i, store := range c.stores[group] {
		c.DeleteServer(serverName(group, i))
		store.Kill()
	}
}

func (c *cluster) call(group int, method, value string) (reply Moved) {
	c.calls++
	for i, ends := 0, c.dial("mover", group); reply.Err != "OK"; i++ {
		reply = Moved{}
		ends[i%servers].Call("Mover."+method, Move{shardcfg.Key2Shard(key), 2, c.calls, value}, &reply)
		time.Sleep(10 * time.Millisecond)
	}
	return reply
}

func (c *cluster) move(from, to int) { c.finishMove(from, to, c.call(from, "FreezeShard", "").Value) }

func (c *cluster) finishMove(from, to int, value string) {
	c.call(to, "InstallShard", value)
	c.call(from, "DeleteShard", "")
	c.owner.Store(int32(to))
}

// TestMove stands for a test of the course. With BUG=lost-reply, a retry follows the move. With
// BUG=early-copy, a write follows the freeze. With BUG=old-configuration, the clerk misses the move.
func TestMove(t *testing.T) {
	c, bug := newCluster(t), os.Getenv("BUG")
	c.start(0)
	clerk, done := c.clerk(), make(chan bool)
	clerk.Append(key, "<1>")
	go func() { clerk.Append(key, "<2>"); close(done) }()
	time.Sleep(5 * time.Millisecond)
	for to := 0; to < servers; to++ {
		c.Enable(fmt.Sprint("clerk", 0, to), bug != "lost-reply")
	}
	c.start(1)
	value := c.call(0, "FreezeShard", "").Value
	if bug == "early-copy" {
		<-done
		clerk.Append(key, "<late>")
	}
	if c.finishMove(0, 1, value); bug == "old-configuration" {
		c.owner.Store(0)
		c.stop(0)
	}
	<-done
	if clerk.Append(key, "<3>"); clerk.Get(key) != "<1><2><3>" {
		t.Fatal("the value is wrong")
	}
}
