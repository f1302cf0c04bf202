package remote

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// hangUp makes a fake server close the connection instead of responding.
const hangUp kv.Status = 255

// giveUp makes the caller cancel during a try.
const giveUp kv.Status = 254

// statusName also names the statuses that package kv doesn't know.
func statusName(s kv.Status) string {
	names := map[kv.Status]string{
		hangUp: "hang-up", giveUp: "caller gives up",
		wire.Invalid: "invalid", wire.TooLarge: "too large", wire.Superseded: "superseded", wire.Unfinished: "unfinished",
	}
	return cmp.Or(names[s], s.String())
}

func fakeServer(t *testing.T, answer func(wire.Request) kv.Status) string {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		conn := wire.Accept(w, r, wire.Status{Cluster: "fake"})
		if conn == nil {
			return
		}
		defer conn.Close()
		for b, err := conn.Receive(1000); err == nil; b, err = conn.Receive(1000) {
			request, _ := wire.DecodeRequest(b)
			status := answer(request)
			if status == hangUp {
				return
			}
			response := &wire.Response{Tag: request.Tag, Status: status}
			if status == wire.Invalid {
				response.Value = []byte("6 is not a known operation")
			}
			conn.Send(response)
		}
	}))
	t.Cleanup(s.Close)
	return s.Listener.Addr().String()
}

// appendOnce appends with a new client whose tries have a timeout.
func appendOnce(t *testing.T, timeout time.Duration, addresses ...string) error {
	defer func(old kv.ClientTiming) { timing = old }(timing)
	timing.Timeout = timeout
	c, err := New("", addresses, wire.Security{})
	livetest.NoError(t, "creating the client", err)
	defer c.Abort()
	_, err = c.Do(livetest.Context(t), kv.Op{Kind: kv.Append, Key: "x"})
	return err
}

func TestClientSkipsAFailedConnectionWithoutWaiting(t *testing.T) {
	closing := fakeServer(t, func(wire.Request) kv.Status { return hangUp })
	leader := fakeServer(t, func(wire.Request) kv.Status { return kv.OK })
	livetest.NoError(t, "appending past a dead server and one that hangs up", appendOnce(t, time.Hour, livetest.Address(t), closing, leader))
}

func TestSlowServerReceivesNoCopies(t *testing.T) {
	var requests atomic.Int64
	livetest.NoError(t, "appending at a slow server", appendOnce(t, time.Millisecond, fakeServer(t, func(wire.Request) kv.Status {
		requests.Add(1)
		time.Sleep(20 * time.Millisecond)
		return kv.OK
	})))
	if n := requests.Load(); n != 2 {
		t.Errorf("the server received %d requests, want 2: a Register and an Append", n)
	}
}

func TestWriteMovesToANewSessionOnlyIfEachTryWasRefused(t *testing.T) {
	for first, want := range map[kv.Status]error{kv.NotLeader: nil, kv.Busy: nil, kv.Lost: kv.ErrMaybe, hangUp: kv.ErrMaybe} {
		var requests atomic.Int64
		script := []kv.Status{kv.OK, first, kv.Expired, kv.OK, kv.OK}
		err := appendOnce(t, time.Hour, fakeServer(t, func(wire.Request) kv.Status { return script[requests.Add(1)-1] }))
		if !errors.Is(err, want) {
			t.Errorf("Append answered with %q, then expired: got the error %v, want %v", statusName(first), err, want)
		}
	}
}

func TestErrorHasNoEffectOnlyIfEachTryWasRefused(t *testing.T) {
	defer func(old kv.ClientTiming) { timing = old }(timing)
	timing = kv.ClientTiming{Timeout: time.Hour, Backoff: time.Microsecond}
	maybe := func(kind kv.Kind, script ...kv.Status) bool {
		ctx, cancel := context.WithCancel(livetest.Context(t))
		defer cancel()
		var requests atomic.Int64
		c, err := New("", []string{fakeServer(t, func(wire.Request) kv.Status {
			status := script[min(int(requests.Add(1)), len(script))-1]
			if status == giveUp {
				cancel()
				return hangUp
			}
			return status
		})}, wire.Security{})
		livetest.NoError(t, "creating the client", err)
		defer c.Abort()
		if _, err = c.Call(ctx, wire.Request{Op: kv.Op{Kind: kind, Key: "x"}}); err == nil {
			t.Fatalf("%v answered with %q, then %q succeeded, want an error", kind, statusName(script[0]), statusName(script[len(script)-1]))
		}
		return errors.Is(err, kv.ErrMaybe)
	}
	for first, open := range map[kv.Status]bool{kv.NotLeader: false, kv.Busy: false, kv.Lost: true, hangUp: true} {
		for last, unknown := range map[kv.Status]bool{
			wire.Invalid: false, wire.Unfinished: false, wire.TooLarge: false, kv.Expired: false, wire.Superseded: true, giveUp: true,
		} {
			// A membership change advances with each try, unless it is impossible.
			changeMayHaveBegun := last != wire.Invalid && (open || unknown || first == kv.Busy)
			for kind, want := range map[kv.Kind]bool{
				kv.Put: open || unknown, kv.CompareAndSwap: open || unknown, kv.Get: false, kv.Register: false,
				wire.AddMember: changeMayHaveBegun, wire.RemoveMember: changeMayHaveBegun,
			} {
				name := cmp.Or(map[kv.Kind]string{wire.AddMember: "AddMember", wire.RemoveMember: "RemoveMember"}[kind], kind.String())
				expect.Equal(t, fmt.Sprintf("%s answered with %q, then %q: error is ErrMaybe", name, statusName(first), statusName(last)), maybe(kind, first, last), want)
			}
		}
	}
}

func TestUnknownOperationErrorAdvisesAnUpgrade(t *testing.T) {
	c, err := New("", []string{fakeServer(t, func(wire.Request) kv.Status { return wire.Invalid })}, wire.Security{})
	livetest.NoError(t, "creating the client", err)
	defer c.Abort()
	_, err = c.Call(livetest.Context(t), wire.Request{Op: kv.Op{Kind: kv.CompareAndSwap, Key: "x"}})
	expect.Contains(t, "error from a swap that the server doesn't know", fmt.Sprint(err), "does not support cas: it needs a newer version of raftarium; the operation had no effect")
}

func TestUnsentWriteHasNoEffect(t *testing.T) {
	ctx, cancel := context.WithCancel(livetest.Context(t))
	c, err := New("", []string{fakeServer(t, func(r wire.Request) kv.Status {
		if cancel(); r.Kind != kv.Register {
			t.Errorf("the server received %v, want only a Register", r.Op)
		}
		return hangUp
	})}, wire.Security{})
	livetest.NoError(t, "creating the client", err)
	defer c.Abort()
	write := func(when, key, want string) {
		_, err := c.Do(ctx, kv.Op{Kind: kv.CompareAndSwap, Key: key})
		expect.Contains(t, "error from a swap "+when, fmt.Sprint(err), want, "had no effect")
	}
	write("without a key", "", "the key is empty")
	write("cancelled during the registration", "x", "canceled")
	for range maxOperations {
		c.slots <- struct{}{}
	}
	write("cancelled while waiting for a slot", "x", "canceled")
}

// The server names its own address, which a client behind a proxy may not reach.
func TestIdleClientFollowsTheMembersAndKeepsItsProxy(t *testing.T) {
	t.Parallel()
	var bypassed, second atomic.Int64
	status := wire.Status{ID: 1, Cluster: "fake", Commit: 1}
	status.Members = map[raft.ID]string{1: member(t, status, &bypassed), 2: member(t, wire.Status{ID: 2, Cluster: "fake"}, &second)}
	c, err := New("", []string{member(t, status, new(atomic.Int64))}, wire.Security{})
	livetest.NoError(t, "creating the client", err)
	defer c.Abort()
	c.mu.Lock()
	c.open(c.endpoints[0])
	c.mu.Unlock()
	livetest.Await(t, "a connection to each member", func() bool { return second.Load() > 0 })
	c.mu.Lock()
	defer c.mu.Unlock()
	expect.Equal(t, "number of the client's endpoints (s1's proxy and s2)", len(c.endpoints), 2)
	expect.Equal(t, "connections that bypassed the proxy", bypassed.Load(), 0)
	expect.Equal(t, "the client's address for s1, which must stay the proxy's", c.newest.Members[1], c.firstAddress)
}

// member starts a server with a status. It counts its connections, and responds to no request.
func member(t *testing.T, status wire.Status, connections *atomic.Int64) string {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if conn := wire.Accept(w, r, status); conn != nil {
			defer conn.Close()
			connections.Add(1)
			conn.Receive(0)
		}
	}))
	t.Cleanup(s.Close)
	return s.Listener.Addr().String()
}

func TestStatusGivesUpOnASilentServer(t *testing.T) {
	t.Parallel()
	paused, err := net.Listen("tcp", "127.0.0.1:0")
	livetest.NoError(t, "listening as the silent server", err)
	defer paused.Close()
	c, err := New("", []string{member(t, wire.Status{
		ID: 1, Leader: 1, Term: 1, Cluster: "fake", Members: map[raft.ID]string{2: paused.Addr().String()}, Lags: []wire.Lag{{ID: 2, Entries: 7}},
	}, new(atomic.Int64))}, wire.Security{})
	livetest.NoError(t, "creating the client", err)
	defer c.Abort()
	// On a busy machine, the connection's own timeout can come first.
	livetest.Await(t, "Status to report that s2 doesn't reply and lags by 7 entries", func() bool {
		r := c.Status(t.Context())
		return len(r) == 2 && r[1].Lag == 7 && r[1].Err.Error() == r[1].Address+" does not reply"
	})
}

// redirectingServer starts a follower that names a leader. It calls refused before each response.
func redirectingServer(t *testing.T, leader string, refused func()) string {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		conn := wire.Accept(w, r, wire.Status{ID: 1, Cluster: "fake"})
		if conn == nil {
			return
		}
		defer conn.Close()
		for b, err := conn.Receive(1000); err == nil; b, err = conn.Receive(1000) {
			request, _ := wire.DecodeRequest(b)
			refused()
			conn.Send(&wire.Response{Tag: request.Tag, Status: kv.NotLeader, Leader: 2, Value: []byte(leader)})
		}
	}))
	t.Cleanup(s.Close)
	return s.Listener.Addr().String()
}

func TestErrorExplainsALeadersAddressThatTheUserHasNotGiven(t *testing.T) {
	for _, isGiven := range []bool{false, true} {
		t.Run(fmt.Sprint("address given=", isGiven), func(t *testing.T) {
			ctx, cancel := context.WithCancel(livetest.Context(t))
			leader := livetest.Address(t) // nothing listens there
			var requests atomic.Int64
			follower := redirectingServer(t, leader, func() {
				if requests.Add(1) == 3 {
					cancel()
				}
			})
			addresses := []string{follower}
			if isGiven {
				addresses = append(addresses, leader)
			}
			c, err := New("", addresses, wire.Security{})
			livetest.NoError(t, "creating the client", err)

			_, err = c.Do(ctx, kv.Op{Kind: kv.Get, Key: "x"})
			c.Abort()
			cancel()

			explanation := follower + " says that the leader is at " + leader
			if got := strings.Contains(fmt.Sprint(err), explanation); got == isGiven {
				t.Errorf("the error %q contains %q: got %v, want %v", err, explanation, got, !isGiven)
			}
		})
	}
}
