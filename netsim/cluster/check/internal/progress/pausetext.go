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
	present := now.Sub(c.pauses.Since) // since its last request
	longest := max(c.pauses.longestSince(start), present)
	if !c.pauses.isWaiting || longest <= usualPause {
		return 0
	}
	return longest.Round(time.Millisecond)
}

// mayStillRetry reports whether a client has sent no request for unusually long, while its timer still runs.
func (p *clientPauses) mayStillRetry(now netsim.Time) bool {
	return now.Sub(p.Since) > usualPause && now <= p.Until
}

// describePause returns a clause about the pause of a client, which follows the text of a violation, or "".
// start is the start of the bound. Examples:
//
//	; it had 9s more, because C1 paused for 1s before a retry
//	; C1 sent no request for 2s, and its timer of 30s is longer than the allowed 10s
//	; a client must retry within 20s, but C1 sent no request for 20s
//	; C1 sent no request for 2s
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
	case p.TooLong > 0: // the length of a timer that exceeds MaxPause
		return fmt.Sprintf("; %s, and its timer of %v is longer than the allowed %v", text, p.TooLong.Round(time.Millisecond), MaxPause)
	case silence >= MaxSilence:
		return fmt.Sprintf("; a client must retry within %v, but %s", MaxSilence, text)
	}
	return "; " + text
}

// describeLongestPause is describePause for the client with the longest silence. It skips distant clients, because
// they do not count for the bounds of the whole cluster.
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
