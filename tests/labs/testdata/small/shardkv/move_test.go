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

const key = "key"

type Move struct {
	Shard, Num int
	Value      string
}

type Moved struct{ Value, Err string }

type Mover struct{ store *kvraft.Store }

func (m *Mover) FreezeShard(a Move, reply *Moved)  { m.execute("Get", a, reply) }
func (m *Mover) InstallShard(a Move, reply *Moved) { m.execute("Put", a, reply) }

func (m *Mover) execute(method string, a Move, reply *Moved) {
	var result kvraft.Result
	m.store.Execute(kvraft.Request{Command: kvraft.Command{Method: method, Key: key, Value: a.Value, Number: a.Num}}, &result)
	if *reply = (Moved{result.Value, "OK"}); !result.Done {
		reply.Err = "ErrWrongLeader"
	}
}

// TestMove stands for a test of the course. With BUG=lost-reply, a retry follows the move.
func TestMove(t *testing.T) {
	const servers = 3
	network := labrpc.MakeNetwork()
	defer network.Cleanup()
	dial := func(from string, group int) (ends []*labrpc.ClientEnd) {
		for to := 0; to < servers; to++ {
			name := fmt.Sprint(from, group, to)
			ends = append(ends, network.MakeEnd(name))
			network.Connect(name, fmt.Sprintf("server-%d-%d", group, to))
			network.Enable(name, true)
		}
		return ends
	}
	start := func(group int) {
		for i := 0; i < servers; i++ {
			store, s := kvraft.StartKVServer(dial(fmt.Sprint("peer", i), group), i, raft.MakePersister(), -1), labrpc.MakeServer()
			t.Cleanup(store.Kill)
			for _, object := range []interface{}{store, store.Node(), &Mover{store}} {
				s.AddService(labrpc.MakeService(object))
			}
			network.AddServer(fmt.Sprintf("server-%d-%d", group, i), s)
		}
	}
	call := func(group int, method, value string) (reply Moved) {
		for i, ends := 0, dial("mover", group); reply.Err != "OK"; i++ {
			reply = Moved{}
			ends[i%servers].Call("Mover."+method, Move{shardcfg.Key2Shard(key), 2, value}, &reply)
			time.Sleep(10 * time.Millisecond)
		}
		return reply
	}
	var owner atomic.Int32
	start(0)
	clerk, done := MakeClerk([][]*labrpc.ClientEnd{dial("clerk", 0), dial("clerk", 1)}, &owner), make(chan bool)
	clerk.Append(key, "<1>")
	go func() { clerk.Append(key, "<2>"); close(done) }()
	time.Sleep(5 * time.Millisecond)
	for to := 0; to < servers; to++ {
		network.Enable(fmt.Sprint("clerk", 0, to), os.Getenv("BUG") != "lost-reply")
	}
	start(1)
	call(1, "InstallShard", call(0, "FreezeShard", "").Value)
	owner.Store(1)
	<-done
	if clerk.Append(key, "<3>"); clerk.Get(key) != "<1><2><3>" {
		t.Fatal("the value is wrong")
	}
}
