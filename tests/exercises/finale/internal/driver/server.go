package driver

import (
	"context"
	"fmt"
	"net"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// logLimit is the size of the log, in bytes, at which the service offers a snapshot. It is small,
// so that a short test already has snapshots.
const logLimit = 16 << 10

// Server connects a Raft node and the service above it with each other, and with the real world.
type Server struct {
	Cluster Cluster
	ID      raft.ID
	Node    raft.Machine
	Service kv.Server
	Disk    *Disk
	Observe func(before, now Status) // is called after each turn of the loop

	events []raft.Event // events that wait for the node
	timers timers[raft.TimerKey]

	unwritten []raft.Save  // Saves that wait for the next write
	writing   raft.SaveSeq // the last Save of the write in progress, or 0 if there is none
	written   chan error   // gets the result of that write
	durable   raft.SaveSeq // the last Save that is on the disk

	// These effects wait until the Save in their field After is durable.
	applies []raft.Apply
	answers []raft.Answer
	sends   []raft.Send

	inbox   chan delivery
	peers   map[raft.ID]link
	clients map[kv.ClientID]link // the link on which each client has last sent a request

	status  Status
	failure error // stops the server, or is nil
}

// Run runs the server until ctx ends or the server fails. It waits for one thing to happen, lets
// the machines react, and waits again.
func (s *Server) Run(ctx context.Context, listener net.Listener) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop() // ends the goroutines of the network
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

// receive hands the message of another server to the node, and a client's request to the service.
func (s *Server) receive(d delivery) {
	switch {
	case d.Message != nil:
		s.stepNode(&raft.Deliver{From: d.From, Msg: d.Message})
	case d.Request != nil:
		s.clients[d.Request.Client] = d.back
		s.stepService(&kv.ServerDeliver{Req: d.Request})
	}
}

// stepNode gives an event to the node. It sets the timers, and queues the other effects.
func (s *Server) stepNode(ev raft.Event) {
	var out raft.Effects
	s.Node.Step(ev, &out)

	for _, save := range out.Saves {
		save.Entries = slices.Clone(save.Entries) // the node goes on while the disk writes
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

// stepService gives an event to the service. It sends the replies, and queues the other effects
// as events for the node. There are no Reads among them, because each Get goes through the log.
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

// settle lets the node and the service react to each other, until both wait for the outside world.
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

// release carries out the effects whose Saves are durable. Entries must reach the service in the
// order of the log, but an answer or a message may overtake one that still waits.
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

// beginWrite writes all waiting Saves in the background, unless the disk is busy. The Saves that
// arrive meanwhile share the next write, so a slow disk writes more of them at a time.
func (s *Server) beginWrite() {
	if s.writing != 0 || len(s.unwritten) == 0 || s.failure != nil {
		return
	}
	saves := s.unwritten
	s.unwritten = nil
	s.writing = saves[len(saves)-1].Seq
	go func() { s.written <- s.Disk.write(saves) }()
}

// finishWrite tells the node that its Saves are durable. A failed write stops the server, because
// nobody knows what is on the disk then.
func (s *Server) finishWrite(err error) {
	if err != nil {
		s.failure = err
		return
	}
	s.durable = s.writing
	s.writing = 0
	s.events = append(s.events, &raft.Saved{Seq: s.durable})
}

// updateStatus inspects the node, for the terminal and for new connections.
func (s *Server) updateStatus() {
	var node raft.Status
	s.Node.Inspect(&node)
	now := Status{Folder: s.Cluster.Folder, ID: s.ID, Role: node.Role, Term: node.Term, Commit: node.Commit}
	s.Observe(s.status, now)
	s.status = now
}
