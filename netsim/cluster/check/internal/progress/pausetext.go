package progress

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/words"
)

// If a client has paused during a stall, the fault may be the client's and not the cluster's. So the texts of the
// verdict mention such pauses. Nothing in this file moves a deadline.

// usualPause is the longest time between two requests of a client with the default timeout and its jitter.
var usualPause = kv.DefaultClientTiming.Timeout * 5 / 4

// longestSilence returns the longest time without a request in the wait of a client, which began at start.
// It returns 0 for a time that is usual, and for a client that gets no time for pauses.
func (c *client) longestSilence(start, now netsim.Time) time.Duration {
	p := &c.pauses
	if !p.waits {
		return 0
	}
	longest := max(p.longestSince(start), now.Sub(p.Since))
	if longest <= usualPause {
		return 0
	}
	return longest.Round(time.Millisecond)
}

// mayStillRetry reports whether a client is in an unusually long pause that is still allowed.
func (p *clientPauses) mayStillRetry(now netsim.Time) bool {
	return p.Until >= now && now.Sub(p.Since) > usualPause
}

// describePause returns a clause about the pause of a client, which follows the text of a violation, or "".
// start is the start of the bound.
func (m *Monitor) describePause(c *client, start, now netsim.Time) string {
	p := &c.pauses
	if extension := m.extension(p, start); extension > 0 {
		return fmt.Sprintf("; it had %v more, because %v paused for %v before a retry",
			extension.Round(time.Millisecond), words.Upper(c.id), p.longest.Round(time.Millisecond))
	}
	silence := c.longestSilence(start, now)
	if silence == 0 {
		return ""
	}
	text := fmt.Sprintf("%v sent no request for %v", words.Upper(c.id), silence)
	switch {
	case p.TooLong > 0:
		return fmt.Sprintf("; %s, and its timer of %v is longer than the allowed %v", text, p.TooLong.Round(time.Millisecond), MaxPause)
	case silence >= MaxSilence:
		return fmt.Sprintf("; a client must retry within %v, but %s", MaxSilence, text)
	}
	return "; " + text
}

// describeLongestPause is describePause for a bound of the whole cluster.
func (m *Monitor) describeLongestPause(start, now netsim.Time) string {
	text := ""
	var longest time.Duration
	for i := range m.clients {
		c := &m.clients[i]
		if silence := c.longestSilence(start, now); silence > longest && !c.Distant {
			longest = silence
			text = m.describePause(c, start, now)
		}
	}
	return text
}

// describeCommitPause is describePause for the deadline of a commit, which has expired.
func (m *Monitor) describeCommitPause() string {
	if m.logDeadline() <= m.commit.deadline {
		return "" // the leader had entries to commit, so no pause explains the stall
	}
	return m.describeLongestPause(m.commitBoundStart(), m.commit.deadline)
}
