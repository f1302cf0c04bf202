package driver

import (
	"context"
	"fmt"
	"net"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// logLimit is the log size, in bytes, at which the service takes a snapshot. It's small so that even a short test
// exercises snapshots.
const logLimit = 16 << 10

// Server connects a Raft node and its service to each other and to the real world.
type Server struct {
	Cluster Cluster
	ID      raft.ID
	Node    raft.Machine
	Service kv.Server
	Disk    *Disk
	Observe func(before, now Status) // called after each iteration of the loop

	events []raft.Event // events queued for the node
	timers timers[raft.TimerKey]

	unwritten []raft.Save  // Saves queued for the next write
	writing   raft.SaveSeq // the last Save being written, or 0 if the disk is idle
	written   chan error   // receives that write's result
	durable   raft.SaveSeq // the last Save that is on the disk

	// These effects are held back until the Save named by their After field is durable.
	applies []raft.Apply
	answers []raft.Answer
	sends   []raft.Send

	inbox   chan delivery
	peers   map[raft.ID]link
	clients map[kv.ClientID]link // where to reply: the link of each client's latest request

	status  Status
	failure error // setting this stops the server
}

// Run runs the server until ctx is done or the server fails. It waits for one thing to happen, lets the machines react,
// and waits again.
func (s *Server) Run(ctx context.Context, listener net.Listener) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop() // stops the network goroutines
	accepted := accept(ctx, listener)
	s.start(ctx)

	for s.failure == nil {
		key, expired := s.timers.next()
		select {
		case d := <-s.inbox:
			s.receive(d)
		case <-expired:
			delete(s.timers, key)
			s.stepNode(&raft.TimerFired{Key: key})
		case err := <-s.written:
			s.finishWrite(err)
		case conn := <-accepted:
			go conn.serve(ctx, s.status, s.inbox)
		case <-ctx.Done():
			return nil
		}
		s.settle()
	}
	return s.failure
}

// start connects to the other servers, and gives both machines their first event. The service
// comes first, because the node may hand it a snapshot at once.
func (s *Server) start(ctx context.Context) {
	s.timers = timers[raft.TimerKey]{}
	s.written = make(chan error, 1)
	s.inbox = make(chan delivery)
	s.clients = map[kv.ClientID]link{}
	s.peers = map[raft.ID]link{}
	for _, peer := range Servers {
		if peer != s.ID {
			s.peers[peer] = s.Cluster.connect(ctx, peer, s.inbox)
		}
	}

	saved := s.Disk.Saved
	s.stepService(&kv.ServerStart{ID: s.ID, LogLimit: logLimit})
	s.stepNode(&raft.Start{
		ID: s.ID, Servers: slices.Clone(Servers), Timing: raft.DefaultTiming,
		State: saved.State, Snapshot: saved.Snapshot, Log: slices.Clone(saved.Entries), Extra: saved.Extra,
	})
	s.settle()
}

// receive routes Raft messages to the node, and client requests to the service.
func (s *Server) receive(d delivery) {
	switch {
	case d.Message != nil:
		s.stepNode(&raft.Deliver{From: d.From, Msg: d.Message})
	case d.Request != nil:
		s.clients[d.Request.Client] = d.back
		s.stepService(&kv.ServerDeliver{Req: d.Request})
	}
}

// stepNode passes ev to the node. It updates the timers immediately, and queues the other effects.
func (s *Server) stepNode(ev raft.Event) {
	var out raft.Effects
	s.Node.Step(ev, &out)

	for _, save := range out.Saves {
		save.Entries = slices.Clone(save.Entries) // the node keeps running during the write
		s.unwritten = append(s.unwritten, save)
	}
	for _, t := range out.Timers {
		if t.Cancel {
			delete(s.timers, t.Key)
		} else {
			s.timers.set(t.Key, t.Min, t.Max)
		}
	}
	s.applies = append(s.applies, out.Applies...)
	s.answers = append(s.answers, out.Answers...)
	s.sends = append(s.sends, out.Sends...)
}

// stepService passes ev to the service. It sends the replies, and queues the other effects as events for the node.
// There are no Reads to handle, because every Get goes through the log.
func (s *Server) stepService(ev kv.ServerEvent) {
	if s.failure != nil {
		return
	}
	var out kv.ServerEffects
	s.Service.Step(ev, &out)
	if out.Refused != "" {
		s.failure = fmt.Errorf("the service cannot restore its snapshot: %s", out.Refused)
		return
	}

	for _, reply := range out.Replies {
		s.clients[reply.Client].send(packet{From: s.ID, Reply: reply})
	}
	for _, compact := range out.Compacts {
		s.events = append(s.events, &compact)
	}
	if len(out.Proposals) > 0 {
		s.events = append(s.events, &raft.Propose{Proposals: out.Proposals})
	}
}

// settle lets the node and the service react to each other, until both are waiting for the outside world.
func (s *Server) settle() {
	s.release()
	for len(s.events) > 0 && s.failure == nil {
		ev := s.events[0]
		s.events = s.events[1:]
		s.stepNode(ev)
		s.release()
	}
	s.beginWrite()
	s.updateStatus()
}

// release carries out the effects whose Saves are durable. Entries must reach the service in log order, but answers and
// messages may overtake ones that are still held back.
func (s *Server) release() {
	for len(s.applies) > 0 && s.applies[0].After <= s.durable {
		s.apply(s.applies[0])
		s.applies = s.applies[1:]
	}
	for _, answer := range s.answers {
		if answer.After <= s.durable {
			s.stepService(&kv.Answered{Answer: answer})
		}
	}
	for _, send := range s.sends {
		if send.After <= s.durable {
			s.peers[send.To].send(packet{From: s.ID, Message: send.Msg})
		}
	}
	s.answers = slices.DeleteFunc(s.answers, func(answer raft.Answer) bool { return answer.After <= s.durable })
	s.sends = slices.DeleteFunc(s.sends, func(send raft.Send) bool { return send.After <= s.durable })
}

// apply hands a snapshot or committed entries to the service.
func (s *Server) apply(a raft.Apply) {
	if a.Snapshot != nil {
		s.stepService(&kv.Restored{Index: a.Snapshot.Index, State: a.Snapshot.Data})
	}
	if len(a.Entries) > 0 {
		s.stepService(&kv.Applied{Entries: a.Entries})
	}
}

// beginWrite writes the queued Saves in the background, unless the disk is busy. Saves that arrive in the meantime are
// batched into the next write, so a slower disk gets bigger batches.
func (s *Server) beginWrite() {
	if s.writing != 0 || len(s.unwritten) == 0 || s.failure != nil {
		return
	}
	saves := s.unwritten
	s.unwritten = nil
	s.writing = saves[len(saves)-1].Seq
	go func() { s.written <- s.Disk.write(saves) }()
}

// finishWrite tells the node that its Saves are durable. A failed write stops the server, because it leaves the disk's
// contents unknown.
func (s *Server) finishWrite(err error) {
	if err != nil {
		s.failure = err
		return
	}
	s.durable = s.writing
	s.writing = 0
	s.events = append(s.events, &raft.Saved{Seq: s.durable})
}

// updateStatus refreshes the status that Observe and new connections receive.
func (s *Server) updateStatus() {
	var node raft.Status
	s.Node.Inspect(&node)
	now := Status{Folder: s.Cluster.Folder, ID: s.ID, Role: node.Role, Term: node.Term, Commit: node.Commit}
	s.Observe(s.status, now)
	s.status = now
}
