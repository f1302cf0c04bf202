package remote

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"raftarium/kv"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/wire"
)

// hangUp makes a fake server close the connection instead of responding.
const hangUp kv.Status = 255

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
			conn.Send(&wire.Response{Tag: request.Tag, Status: status})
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
	livetest.Must(t, err)
	defer c.Abort()
	_, err = c.Do(livetest.Context(t), kv.Op{Kind: kv.Append, Key: "x"})
	return err
}

func TestFailedConnectionNeedsNoTimeout(t *testing.T) {
	closing := fakeServer(t, func(wire.Request) kv.Status { return hangUp })
	leader := fakeServer(t, func(wire.Request) kv.Status { return kv.OK })
	livetest.Must(t, appendOnce(t, time.Hour, livetest.Address(t), closing, leader))
}

func TestSlowServerReceivesNoCopies(t *testing.T) {
	var requests atomic.Int64
	livetest.Must(t, appendOnce(t, time.Millisecond, fakeServer(t, func(wire.Request) kv.Status {
		requests.Add(1)
		time.Sleep(20 * time.Millisecond)
		return kv.OK
	})))
	if n := requests.Load(); n != 2 {
		t.Errorf("%d requests, want a Register and an Append", n)
	}
}

func TestWriteMovesToANewSessionOnlyIfEachTryWasRefused(t *testing.T) {
	for first, want := range map[kv.Status]error{kv.NotLeader: nil, kv.Busy: nil, kv.Lost: kv.ErrMaybe, hangUp: kv.ErrMaybe} {
		var requests atomic.Int64
		script := []kv.Status{kv.OK, first, kv.Expired, kv.OK, kv.OK}
		err := appendOnce(t, time.Hour, fakeServer(t, func(wire.Request) kv.Status { return script[requests.Add(1)-1] }))
		if !errors.Is(err, want) {
			t.Errorf("status %d, then expired: got %v, want %v", first, err, want)
		}
	}
}
