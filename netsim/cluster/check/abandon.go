package check

import (
	"cmp"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
)

// A client may give up an operation and go on with the next one. The request may still reach the log
// later. This file decides whether such a late command takes effect in the model.

// abandon records that a client gives up an operation, which stays in the history without a result.
func (svc *service) abandon(id kv.ClientID, c *client, o *operation) {
	c.abandoned = append(c.abandoned, o.number)
	svc.anyAbandoned = true
	svc.endWithoutResult(id, o)
}

// skipIfObsolete reports whether the model must skip an entry, because it has an abandoned operation
// that comes too late. Each command says which is the lowest sequence number that its client still
// waits for. Servers skip all later entries with a lower number.
//
// Example: C1 gives up its write number 3, and sends number 4. If the log has number 3 before number 4,
// both take effect. If it has number 4 first, number 3 is skipped.
func (svc *service) skipIfObsolete(e *raft.Entry) bool {
	cmd, err := kv.DecodeCommand(e.Data)
	if err != nil || !invocable(cmd.Op.Kind) {
		return false
	}
	knownClient := cmd.Client >= 1 && uint64(cmd.Client) <= uint64(len(svc.clients))
	sessionEnded := svc.sessionLimit > 0 && !svc.sessions.has(cmd.Session)
	if !knownClient || sessionEnded {
		return false
	}

	c := &svc.clients[cmd.Client-1]
	c.lowestAwaited = max(c.lowestAwaited, cmp.Or(cmd.Lowest, cmd.Seq))
	obsolete := cmd.Seq < c.lowestAwaited && slices.Contains(c.abandoned, c.seqs.numberOf(cmd.Seq))
	if !obsolete {
		return false
	}

	svc.useSession(cmd.Session, e.Index)
	if cmd.Op.Kind != kv.Get {
		svc.skipWrite()
	}
	return true
}
