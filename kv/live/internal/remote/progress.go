package remote

import (
	"context"
	"time"

	"raftarium/kv/live/internal/wire"
)

// On a slow link, a large value outlasts any fixed timeout. A call advances while its request is still
// arriving at the server, and while a slow response is arriving here. It then sends no copies, and its
// caller may extend its deadline.

const (
	// transferTimeout is the time for which a call waits after the last sign that a value is on its way.
	transferTimeout = 2 * time.Second
	// slowFrame is the time after which an incomplete response counts as slow, and the least time
	// between two reports of its progress.
	slowFrame = 100 * time.Millisecond
	// maxProgressTries is the number of tries whose upload counts as progress of a call: one to a
	// follower, one to the leader, and one to its successor. Without a leader, the tries would never end.
	maxProgressTries = 3
)

// activity is the last sign of a transfer on a connection.
type activity struct {
	conn *wire.Conn
	time time.Time
}

func (a activity) within(d time.Duration, on *wire.Conn) bool {
	return a.conn == on && time.Since(a.time) < d
}

// upload is the way of a call's last request to its server.
type upload struct {
	activity        // the last report that it is still on its way; the time is zero before the first
	try      int    // among those of the call that have left, from 1
	position uint64 // among the requests on conn, from 1
}

type progressKey struct{}

// WithProgress returns a context whose calls run f each time that they advance. f must not block.
func WithProgress(ctx context.Context, f func()) context.Context {
	return context.WithValue(ctx, progressKey{}, f)
}

// watchSlowFrames runs report several times a second while a slow frame arrives. Quick frames do not
// count, because the responses to other calls would then keep a stuck call waiting.
func watchSlowFrames(conn *wire.Conn, report func()) {
	var frame uint64 // the number of the incomplete frame, from 1
	var last time.Time
	conn.OnProgress(func(int) {
		switch {
		case frame != conn.Received()+1:
			frame = conn.Received() + 1
			last = time.Now()
		case time.Since(last) >= slowFrame:
			last = time.Now()
			report()
		}
	})
}

// resendInterval is the least time between two tries on one connection, unless the first
// was answered. TCP loses no request, and a copy would only burden a slow server or link.
const resendInterval = 5 * time.Second
