package hunt

import (
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// These moves cut off a group of servers small enough that the rest still form a majority.

// isolateMinority cuts a server off, together with some others.
func isolateMinority(d *driver, id raft.ID) { d.separate(d.drawMinority(id, raft.None)...) }

// deposeWithMinority is like depose, but some servers stay with the old leader and keep replying to it.
func deposeWithMinority(d *driver, id raft.ID) {
	leader := d.newestLeader()
	id = d.avoiding(leader, id)
	before := d.session.Events()
	d.act(script.Transfer{To: id})
	if d.session.Events() > before { // the session has accepted the transfer
		d.after(d.cfg.Latency.Max, func(d *driver, _ raft.ID) { d.separate(d.drawMinority(leader, id)...) }, leader)
	}
}

// changeWithoutMinority changes the membership while some servers cannot learn of it. Half of the
// changes concern one of them.
func changeWithoutMinority(d *driver, id raft.ID) {
	minority := d.drawMinority(raft.None, d.newestLeader())
	if len(minority) == 0 || !d.options.supports(raft.NeedsMembership) {
		return
	}
	d.separate(minority...)
	if d.oneIn(2) {
		id = pick(d.dice, minority...)
	}
	before := d.session.Events()
	d.act(script.Promote{Servers: only(id), Force: true})
	if d.session.Events() == before { // refused, because the server isn't a learner
		changeMembers(d, id)
	}
}
