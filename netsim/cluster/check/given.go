package check

import (
	"raftarium/kv"
	"raftarium/raft"
)

// Given records that the run starts with entries on the disks, as in an exam question. Call it before
// the first Started. The commands of these entries are writes of the given client, which sends no
// requests. committed has the entries, from index 1 on, that were committed before the run.
func (j *Judge) Given(client kv.ClientID, committed []raft.Entry) {
	j.givenClient = client
	var before server
	for i := range committed {
		j.appliesOther(raft.None, &before, &committed[i])
	}
}

// performGiven executes a command of a given log in the model. No client has invoked it, but the
// history needs the write to explain the results of Gets. So it becomes an operation that begins and
// ends at this first application: no earlier Get can have seen it, and each later one must see it.
func (j *Judge) performGiven(cmd *kv.Command, index raft.Index) {
	if j.cfg.Sessions > 0 && !j.sessions.use(cmd.Session, index) {
		return
	}
	o := operation{
		number: uint32(cmd.Seq), kind: cmd.Op.Kind, key: j.model.key(cmd.Op.Key), value: cmd.Op.Value,
		callTick: j.tick, callAt: j.now, appliedTick: j.tick + 1, appliedAt: j.now,
	}
	j.tick += 2
	j.write(o.kind, o.key, o.value)
	if j.keepsInHistory(&o, false) {
		r := pendingRecord(cmd.Client, &o)
		r.ret, r.retAt, r.event = j.tick, j.now, j.event
		tableAdd(&j.history, r)
	}
}
