package hunt

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Moves that cut off or stop a group of servers, without which the others are still a majority.

// drawMinority draws such a group. It tries the server preferred first, and never takes the server excluded.
// It tries each other one with a probability of two thirds, and takes it if the rest is still a majority.
// So it can always take a learner. Both arguments may be None.
func (d *driver) drawMinority(preferred, excluded raft.ID) []raft.ID {
	var order []raft.ID // the servers to try, shuffled
	var rest uint32     // the servers outside the group: see serverBit
	for id := raft.ID(1); int(id) <= len(d.watcher.glances); id++ {
		if d.session.Glance(id).Away {
			continue
		}
		rest |= serverBit(id)
		if id != preferred && id != excluded && !d.oneIn(3) {
			order = slices.Insert(order, d.below(len(order)+1), id)
		}
	}
	if preferred != raft.None && rest&serverBit(preferred) != 0 {
		order = slices.Insert(order, 0, preferred)
	}

	var minority []raft.ID
	for _, id := range order {
		if d.session.Judge().Majority(rest &^ serverBit(id)) {
			rest &^= serverBit(id)
			minority = append(minority, id)
		}
	}
	slices.Sort(minority)
	return minority
}

// serverBit returns the bit of a server in the judge's sets.
func serverBit(id raft.ID) uint32 { return 1 << (id - 1) }

// isolateMinority cuts a server off, together with some others.
func isolateMinority(d *driver, id raft.ID) { d.separate(d.drawMinority(id, raft.None)...) }

// deposeWithMinority is like depose, but some servers stay with the old leader, and go on answering it.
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
	if d.session.Events() == before { // the session has refused, because the server is no learner
		changeMembers(d, id)
	}
}
