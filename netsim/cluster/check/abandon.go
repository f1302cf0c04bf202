package check

import (
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// Abandoned records that a client gives up the operation with a sequence number, and continues
// its session. The operation stays pending: it may take effect until a command shows that the
// client no longer waits for it (dissertation 6.3).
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

// isObsolete reports whether an entry has an abandoned operation that can no longer take effect.
func (j *Judge) isObsolete(e *raft.Entry) bool {
	cmd, err := kv.DecodeCommand(e.Data)
	if err != nil || !invocable(cmd.Op.Kind) || cmd.Client < 1 || uint64(cmd.Client) > uint64(len(j.clients)) ||
		j.cfg.Sessions > 0 && !j.sessions.has(cmd.Session) {
		return false
	}
	c := &j.clients[cmd.Client-1]
	if cmd.Lowest == 0 {
		cmd.Lowest = cmd.Seq
	}
	if c.lowestAwaited = max(c.lowestAwaited, cmd.Lowest); cmd.Seq >= c.lowestAwaited || !slices.Contains(c.abandoned, c.numberOf(cmd.Seq)) {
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
