package suite

import (
	"bytes"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// A service with [cluster.Code.AtLeastOnce] may perform a retry again. Once it has, the users can no longer
// predict their values. But each write must still take effect. So a Get may return an old value only if its
// Put is in the log twice, and may lack an Append only if a Put can have replaced it.

// puts follows the Puts in the committed log.
type puts struct {
	applied raft.Index    // the last entry that any server has applied
	copies  map[kv.Op]int // the number of entries with each Put
}

// watchedServer is a server that shows its applied entries to a run.
type watchedServer struct {
	kv.Server
	run *run
}

// Step handles one event.
func (s watchedServer) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	if applied, ok := ev.(*kv.Applied); ok {
		for i := range applied.Entries {
			s.run.recordEntry(&applied.Entries[i])
		}
	}
	s.Server.Step(ev, out)
}

// watchPuts returns code whose servers report their entries to the run, if the service may repeat writes.
func (r *run) watchPuts(code cluster.Code) cluster.Code {
	newServer := code.Server.New
	if code.AtLeastOnce && newServer != nil {
		r.puts.copies = map[kv.Op]int{}
		code.Server.New = func() kv.Server { return watchedServer{newServer(), r} }
	}
	return code
}

// recordEntry records an entry that a server applies.
func (r *run) recordEntry(e *raft.Entry) {
	if e.Index <= r.puts.applied || e.Kind != raft.EntryCommand {
		return
	}
	r.puts.applied = e.Index
	command, err := kv.DecodeCommand(e.Data)
	if err != nil || command.Op.Kind != kv.Put {
		return
	}

	r.puts.copies[command.Op]++
	for _, u := range r.users {
		if u.key == command.Op.Key {
			u.replacedAppends = u.appends
		}
	}
}

// hasRepeatedWrite reports whether a service that may perform a retry again has committed one.
func (r *run) hasRepeatedWrite() bool {
	v := r.s.Judge().Quick()
	return r.atLeastOnce && !v.Judges(check.ExactlyOnce)
}

// isRepeatedPut reports whether the service has performed a Put again.
func (r *run) isRepeatedPut(key string, value []byte) bool {
	return r.hasRepeatedWrite() && r.puts.copies[kv.Op{Kind: kv.Put, Key: key, Value: string(value)}] > 1
}

// failAppends ends the test because a value does not have exactly the user's Appends. After a repeated write,
// it does so only if one of them is missing.
func (u *user) failAppends(value []byte, format string, args ...any) {
	if !u.run.hasRepeatedWrite() {
		failf(format, args...)
	}
	rest := value
	for j := u.replacedAppends; j < u.appends; j++ {
		want := appended(u.number, j)
		var found bool
		if _, rest, found = bytes.Cut(rest, []byte(want)); !found {
			failf("%s has appended %q to %s, but a later Get returns %q: a write may take effect twice, but it must take effect, and in the order of its client",
				u.id, want, u.key, shorten(value))
		}
	}
}
