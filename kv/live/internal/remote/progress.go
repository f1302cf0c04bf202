package remote

import (
	"context"
	"time"

	"raftarium/kv/live/internal/wire"
)

// On a slow link, a large value can outlast any fixed timeout. A call is making progress while its request is still
// arriving at the server, or a slow response is arriving here. Meanwhile it doesn't resend, and its caller may extend
// the deadline.

const (
	// transferTimeout is how long a call waits after the last sign of progress.
	transferTimeout = 2 * time.Second
	// slowFrame is how long a response may take to arrive before it counts as slow. It is also the minimum interval
	// between progress reports.
	slowFrame = 100 * time.Millisecond
	// maxProgressAttempts is how many of a call's uploads count as progress: one to a follower, one to the leader, and
	// one to its successor. Without a leader, the attempts would never end.
	maxProgressAttempts = 3
)

// activity records when a transfer on conn last made progress.
type activity struct {
	conn *wire.Conn
	time time.Time
}

func (a activity) within(d time.Duration, on *wire.Conn) bool {
	return a.conn == on && time.Since(a.time) < d
}

// upload tracks the transmission of a call's latest attempt.
type upload struct {
	activity        // the server's last progress report; time is zero until the first
	attempt  int    // how many attempts the call has sent
	position uint64 // 1-based position among conn's requests
}

type progressKey struct{}

// WithProgress returns a context that makes calls run f whenever they make progress. f must not block.
func WithProgress(ctx context.Context, f func()) context.Context {
	return context.WithValue(ctx, progressKey{}, f)
}

// watchSlowFrames calls report several times a second while a slow frame is arriving. Fast frames don't count, or
// responses to other calls would keep a stuck call waiting.
func watchSlowFrames(conn *wire.Conn, report func()) {
	var frame uint64 // 1-based number of the incomplete frame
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

// resendInterval is the minimum wait before resending an outstanding request on the same connection. TCP doesn't lose
// requests, and a duplicate would only burden a slow server or link.
const resendInterval = 5 * time.Second
