package driver

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

// scriptedNode has the given effects at its next step, and records its events.
type scriptedNode struct {
	raft.Machine
	next   raft.Effects
	events []raft.Event
}

func (n *scriptedNode) Step(ev raft.Event, out *raft.Effects) {
	n.events = append(n.events, ev)
	*out = n.next
	n.next = raft.Effects{}
}

func (*scriptedNode) Inspect(*raft.Status) {}

// recordingService records the indexes of its entries, and the handles of its answers.
type recordingService struct {
	kv.Server
	got []string
}

func (s *recordingService) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	switch ev := ev.(type) {
	case *kv.Applied:
		s.got = append(s.got, fmt.Sprint("entry ", ev.Entries[0].Index))
	case *kv.Answered:
		s.got = append(s.got, fmt.Sprint("answer ", ev.Answer.Handle))
	case *kv.Restored:
		out.Refused = "no JSON"
	}
}

// idleServer returns a server without a network, whose loop the test replaces.
func idleServer(t *testing.T) (*Server, *scriptedNode, *recordingService) {
	node := new(scriptedNode)
	service := new(recordingService)
	return &Server{
		ID: 1, Node: node, Service: service, Disk: mustOpen(t, t.TempDir()), Observe: func(_, _ Status) {},
		timers:  timers[raft.TimerKey]{},
		written: make(chan error, 1),
		peers:   map[raft.ID]link{2: make(link, 8)},
	}, node, service
}

func (s *Server) carryOut(node *scriptedNode, effects raft.Effects) {
	node.next = effects
	s.stepNode(&raft.TimerFired{})
	s.settle()
}

func TestEffectsWaitForTheirOwnSave(t *testing.T) {
	s, node, service := idleServer(t)
	for _, seq := range []raft.SaveSeq{1, 2, 0} {
		effects := raft.Effects{
			Applies: []raft.Apply{{After: seq, Entries: []raft.Entry{{Index: raft.Index(len(node.events) + 1)}}}},
			Answers: []raft.Answer{{After: seq, Handle: raft.Handle(seq)}},
		}
		effects.Send(2, seq, &raft.RequestVote{Term: raft.Term(seq)})
		if seq > 0 {
			effects.Saves = []raft.Save{{Seq: seq}}
		}
		s.carryOut(node, effects)
	}

	for durable, want := range [][]string{{"answer 0"}, {"entry 1", "answer 1"}, {"entry 2", "entry 3", "answer 2"}} {
		if durable > 0 {
			s.finishWrite(<-s.written)
			s.settle()
			if saved, ok := node.events[len(node.events)-1].(*raft.Saved); !ok || int(saved.Seq) != durable {
				t.Errorf("after a write, the node's last event is %#v, want raft.Saved with Seq %d", node.events[len(node.events)-1], durable)
			}
		}
		if !slices.Equal(service.got, want) {
			t.Errorf("with %d of 2 Saves durable, the service got %q, want %q", durable, service.got, want)
		}
		service.got = nil
		if sent := len(s.peers[2]); sent != 1 {
			t.Fatalf("with %d of 2 Saves durable, %d new messages went to s2, want 1", durable, sent)
		}
		if got := (<-s.peers[2]).Message.MessageTerm(); int(got) != durable {
			t.Errorf("with %d of 2 Saves durable, s2 got the message that waits for Save %d, want the one for Save %d", durable, got, durable)
		}
	}
}

func TestAFailedWriteStopsTheServerAndReleasesNothing(t *testing.T) {
	s, node, _ := idleServer(t)
	if err := os.Remove(s.Disk.path); err != nil {
		t.Fatalf("removing the disk's file to make writes fail: %v", err)
	}
	effects := raft.Effects{Saves: []raft.Save{{Seq: 1}}}
	effects.Send(2, 1, &raft.RequestVote{})
	s.carryOut(node, effects)

	s.finishWrite(<-s.written)
	s.settle()
	expect.Equal(t, "the server stopped with an error after writing to a removed file", s.failure != nil, true)
	expect.Equal(t, "messages sent to s2 although their Save failed", len(s.peers[2]), 0)
}

func TestARefusedSnapshotStopsTheServer(t *testing.T) {
	s, node, service := idleServer(t)
	s.carryOut(node, raft.Effects{Applies: []raft.Apply{{Snapshot: &raft.Snapshot{Index: 1}, Entries: []raft.Entry{{Index: 2}}}}})
	expect.Equal(t, "the server stopped with an error after the service refused a snapshot", s.failure != nil, true)
	expect.DeepEqual(t, "entries and answers that the service got after the refused snapshot", service.got, nil)
}

func TestOnlyTheExpectedServerIsAccepted(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatalf("opening s1's port: %v", err)
	}
	defer listener.Close()
	port := listener.Addr().(*net.TCPAddr).Port
	own := Cluster{Folder: t.TempDir(), Ports: []int{port, port, port}}
	other := Cluster{Folder: t.TempDir(), Ports: own.Ports}
	go func() {
		for accepted := accept(t.Context(), listener); ; {
			select {
			case conn := <-accepted:
				go conn.serve(t.Context(), Status{Folder: own.Folder, ID: 1, Term: 7}, nil)
			case <-t.Context().Done():
				return
			}
		}
	}()

	ctx := context.Background()
	if status, err := own.Ask(ctx, 1); err != nil || status.Term != 7 {
		t.Errorf("asking s1 at its own port: got the status %+v (error %v), want term 7", status, err)
	}
	if _, err := own.Ask(ctx, 2); !errors.Is(err, ErrWrongServer) {
		t.Errorf("asking for s2 at a port where s1 listens: got the error %v, want ErrWrongServer", err)
	}
	if _, err := other.Ask(ctx, 1); !errors.Is(err, ErrWrongServer) {
		t.Errorf("asking for s1 at a port where another cluster's s1 listens: got the error %v, want ErrWrongServer", err)
	}
}
