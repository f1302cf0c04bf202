package exam

import (
	"raftarium/kv"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
)

// In this exercise, a retry may take effect again: a client that appends "a" may read "aa" if both attempts are in the
// log. Tests must tolerate that, but no other discrepancy.

// replay computes the values that result from applying every committed write, including duplicates.
type replay struct {
	applied raft.Index
	values  map[string]string
}

// replayLog starts tracking r's log. Call it before the run begins.
func replayLog(r *lab.T) *replay {
	log := &replay{values: map[string]string{}}
	r.Tap.AddServer(func(_ raft.ID, ev kv.ServerEvent, _ *kv.ServerEffects) {
		if applied, ok := ev.(*kv.Applied); ok {
			for i := range applied.Entries {
				log.apply(&applied.Entries[i])
			}
		}
	})
	return log
}

func (l *replay) apply(e *raft.Entry) {
	if e.Index <= l.applied { // already seen on another server
		return
	}
	l.applied = e.Index
	command, err := kv.DecodeCommand(e.Data)
	if e.Kind != raft.EntryCommand || err != nil {
		return
	}
	switch op := command.Op; op.Kind {
	case kv.Put:
		l.values[op.Key] = op.Value
	case kv.Append:
		l.values[op.Key] += op.Value
	}
}

// read has client c read key, and returns the result and the value that all servers should have. once is the expected
// value if no write is duplicated.
func (l *replay) read(r *lab.T, c kv.ClientID, key, once string) (got, want string) {
	r.Wait(lab.Millis(20)) // a duplicate write may still be in flight
	r.Ask(c, waitLimit, "get", key)
	got = string(r.See().Clients[c-1].Last.Value)

	verdict := r.Judge().Quick()
	hasRepeatedWrite := !verdict.Judges(check.ExactlyOnce)
	if hasRepeatedWrite && got != once { // a service is also allowed to skip duplicates
		return got, l.values[key]
	}
	return got, once
}
