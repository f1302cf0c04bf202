package exam

import (
	"raftarium/kv"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
)

// In this exercise, a retry may take effect again. So a client that appends "a" may read "aa", if both of
// its tries are in the log. A test of values must accept that, and nothing else.

// replay has the values that result if each write in the committed log takes effect, also a repeated one.
type replay struct {
	applied raft.Index
	values  map[string]string
}

// replayLog starts to follow the log of a run that has not begun.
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
	if e.Index <= l.applied { // another server has applied it first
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

// read lets a client read a key after its writes. once is the value if each write takes effect once. read
// returns the value that the client has got, and the one that all servers must have.
func (l *replay) read(r *lab.T, c kv.ClientID, key, once string) (got, want string) {
	r.Wait(lab.Millis(20)) // a last copy of a write may still be on its way
	r.Ask(c, soon, "get", key)
	got = string(r.See().Clients[c-1].Last.Value)

	verdict := r.Judge().Quick()
	hasRepeatedWrite := !verdict.Judges(check.ExactlyOnce)
	if hasRepeatedWrite && got != once { // a service may also skip the repetition
		return got, l.values[key]
	}
	return got, once
}
