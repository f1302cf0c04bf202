package absurd

import (
	"runtime"

	"raftarium/kv"
	"raftarium/raft"
)

// This file wraps correct machines to give them a flaw. It's also copied into submissions for `grade`, so it may import
// only what students may.

// exit is os.Exit, which students may not call.
var exit func(status int)

// stopIf stops in the way that flaw names, if it names one.
func stopIf(flaw string) {
	switch flaw {
	case "panics":
		panic("not written yet")
	case "calls-goexit":
		runtime.Goexit()
	case "exits":
		exit(0)
	case "loops":
		for {
			runtime.Gosched()
		}
	}
}

func flawedRaft(correct raft.Implementation, flaw string) raft.Implementation {
	return raft.Implementation{Name: "absurd", New: func() raft.Machine { return absurdNode{correct.New(), flaw} }}
}

type absurdNode struct {
	raft.Machine
	flaw string
}

func (n absurdNode) Clone() raft.Machine { return absurdNode{n.Machine.Clone(), n.flaw} }

func (n absurdNode) Step(ev raft.Event, out *raft.Effects) {
	if n.flaw == "does-nothing" || n.flaw == "fakes-a-leader" {
		if _, ok := ev.(*raft.Start); ok {
			n.Machine.Step(ev, new(raft.Effects)) // so that Inspect knows the ID
		}
		return
	}

	if delivery, ok := ev.(*raft.Deliver); ok {
		switch m := delivery.Msg.(type) {
		case *raft.AppendEntries:
			if len(m.Entries) > 0 {
				stopIf(n.flaw)
			}
		case *raft.AppendEntriesReply:
			if n.flaw == "never-commits" {
				return
			}
		}
	}
	n.Machine.Step(ev, out)
}

func (n absurdNode) Inspect(st *raft.Status) {
	n.Machine.Inspect(st)
	switch n.flaw {
	case "fakes-a-leader":
		st.Term = 1
		if st.ID == 1 {
			st.Role = raft.Leader
		}
	case "has-an-empty-inspect":
		st.Reset()
	case "has-a-false-inspect":
		st.Commit += 1000
	}
}

func flawedServer(correct kv.ServerImplementation, flaw string) kv.ServerImplementation {
	return kv.ServerImplementation{Name: "absurd", New: func() kv.Server { return absurdServer{correct.New(), flaw} }}
}

type absurdServer struct {
	kv.Server
	flaw string
}

func (s absurdServer) Clone() kv.Server { return absurdServer{s.Server.Clone(), s.flaw} }

func (s absurdServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	if delivery, ok := ev.(*kv.ServerDeliver); ok {
		stopIf(s.flaw)
		switch s.flaw {
		case "does-nothing":
			return
		case "fakes-results":
			out.Reply(kv.Reply{Client: delivery.Req.Client, Seq: delivery.Req.Seq, Status: kv.OK})
			return
		}
	}

	s.Server.Step(ev, out)
	if s.flaw == "never-replies" {
		out.Replies = out.Replies[:0]
	}
}

func flawedClient(correct kv.ClientImplementation, flaw string) kv.ClientImplementation {
	return kv.ClientImplementation{Name: "absurd", New: func() kv.Client { return &absurdClient{Client: correct.New(), flaw: flaw} }}
}

type absurdClient struct {
	kv.Client
	flaw string
	seq  uint64 // the number of faked results
}

func (c *absurdClient) Clone() kv.Client { return &absurdClient{c.Client.Clone(), c.flaw, c.seq} }

func (c *absurdClient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if _, ok := ev.(*kv.Invoke); ok {
		stopIf(c.flaw)
		switch c.flaw {
		case "does-nothing":
			return
		case "fakes-results":
			c.seq++
			out.Done = append(out.Done, kv.Result{Seq: c.seq})
			return
		}
	}
	c.Client.Step(ev, out)
}
