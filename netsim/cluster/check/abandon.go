package check

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Abandoned records that a client gives up the operation with a sequence number, and goes on with other
// operations. The operation may still take effect, because its request may be in flight or in a log.
// This ends once a committed command shows that the client no longer waits for it (dissertation 6.3).
func (j *Judge) Abandoned(id kv.ClientID, seq uint64) {
	c := j.client(id)
	if c == nil {
		return
	}
	if o := j.operationOfResult(c, &kv.Result{Seq: seq}); o != nil {
		o.open, j.model.hasAbandoned = false, true
		c.abandoned = append(c.abandoned, o.number)
		j.leaveOpen(id, o)
	}
}

// skipIfObsolete reports whether the model must skip an entry, because it has an abandoned operation
// that comes too late. Each command says which is the lowest sequence number that its client still
// waits for. Servers skip all later entries with a lower number.
//
// Example: C1 gives up its write number 3, and sends number 4. If the log has number 3 before number 4,
// both take effect. If it has number 4 first, number 3 is skipped.
func (j *Judge) skipIfObsolete(e *raft.Entry) bool {
	cmd, err := kv.DecodeCommand(e.Data)
	if err != nil || !invocable(cmd.Op.Kind) {
		return false
	}
	knownClient := cmd.Client >= 1 && uint64(cmd.Client) <= uint64(len(j.clients))
	sessionEnded := j.cfg.Sessions > 0 && !j.sessions.has(cmd.Session)
	if !knownClient || sessionEnded {
		return false
	}

	c := &j.clients[cmd.Client-1]
	c.lowestAwaited = max(c.lowestAwaited, cmp.Or(cmd.Lowest, cmd.Seq))
	obsolete := cmd.Seq < c.lowestAwaited && slices.Contains(c.abandoned, c.numberOf(cmd.Seq))
	if !obsolete {
		return false
	}

	if j.cfg.Sessions > 0 {
		j.sessions.use(cmd.Session, e.Index)
	}
	if cmd.Op.Kind != kv.Get {
		j.skipWrite()
	}
	return true
}
