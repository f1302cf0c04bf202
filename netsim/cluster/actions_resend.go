package cluster

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
)

// planResend makes the network redeliver a link's old messages. Raft must tolerate this, because a network may
// duplicate a message and delay the copy indefinitely (§5.1).
func planResend(sys *system, a script.Resend) (actionFunc, error) {
	from, to := nodeOf(a.From), nodeOf(a.To)
	if !sys.sim.HasSent(from, to) {
		return nil, fmt.Errorf("%s has sent no message to %s so far: name another link, or a later time", a.From, a.To)
	}
	return func(w *World) string {
		n := w.sim.Resend(from, to, w.event)
		copies := "a copy of the only message"
		if n > 1 {
			copies = fmt.Sprintf("copies of %d earlier messages", n)
		}
		return fmt.Sprintf("The network sends %s from %s to %s", copies, words.Upper(a.From), words.Upper(a.To))
	}, nil
}
