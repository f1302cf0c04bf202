package hunt

import (
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Membership changes. Some runs add and remove two extra servers.

// newcomers returns the two extra servers, or nil if the cluster is too large.
func (s *schedule) newcomers() []raft.ID {
	n := raft.ID(s.cfg.Servers)
	if n+2 > script.MaxServers {
		return nil
	}
	return []raft.ID{n + 1, n + 2}
}

func only(ids ...raft.ID) script.Target { return script.Target{IDs: ids} }

// changes adds, promotes or removes servers. The run skips steps that do not fit its
// configuration.
func (s *schedule) changes(at time.Duration) {
	if s.fixed || s.leases() || s.newcomers() == nil {
		return
	}
	s.changing = true
	who := raft.ID(1 + s.below(s.cfg.Servers+2))
	switch s.below(3) {
	case 0:
		s.add(at, script.Add{Servers: only(who)})
		s.add(at, script.Promote{Servers: only(who)})
	case 1:
		s.add(at, script.Add{Servers: only(s.newcomers()...)})
		s.add(at+s.faultDuration(), script.Promote{Servers: all})
	default:
		s.add(at, script.Remove{Servers: only(who), Joint: s.once(2)})
		s.add(at+s.faultDuration(), script.Add{Servers: only(who)})
	}
}

// members is the story of a membership change during a partition. It has four variants:
//   - Two learners are promoted together, so that old and new majorities need not overlap.
//   - A leader with one follower removes two servers in turn, until the pair is a majority.
//   - A leader promotes a server and crashes when only one follower has the entry.
//   - The same with six voters, and the next leader removes the old one at once. Each of the
//     two then has a majority of its own configuration.
func (s *schedule) members(at time.Duration) time.Duration {
	fresh := s.newcomers()
	if s.fixed || s.cfg.Servers != 5 || fresh == nil {
		s.changes(at)
		return at + 500*time.Millisecond
	}
	s.changing = true
	const ms = time.Millisecond
	ids, way := s.roles(), s.way()
	a, b := ids[0], ids[1]
	c, d := ids[2], ids[3]
	e := ids[4]
	partition := func(at time.Duration, groups ...[]raft.ID) {
		var named [][]script.Endpoint
		for _, g := range groups {
			var list []script.Endpoint
			for _, id := range g {
				list = append(list, endpoint(id))
			}
			named = append(named, list)
		}
		s.add(at, script.Partition{Groups: named})
	}
	at = s.quiet(at)
	// Restore the initial configuration.
	for _, id := range ids {
		s.add(at, script.Add{Servers: only(id)})
	}
	for _, id := range fresh {
		s.add(at, script.Remove{Servers: only(id)})
	}
	at += 150 * ms
	s.add(at, script.Promote{Servers: all})
	at += 150 * ms
	s.add(at, script.Add{Servers: only(fresh...)})
	s.campaign(at, only(a))
	at += 100*ms + 10*way
	switch s.below(4) {
	case 0:
		partition(at, []raft.ID{a, b, fresh[0], fresh[1]}, []raft.ID{c, d, e})
		s.add(at, script.Promote{Servers: only(fresh...)})
		at += s.between(4*way, 16*way)
		s.add(at, script.Timeout{Servers: only(c, fresh[0])})
	case 1:
		partition(at, []raft.ID{a, b}, []raft.ID{c, d, e}, fresh)
		s.add(at, script.Remove{Servers: only(d)})
		at += s.between(0, 4*way)
		s.add(at, script.Remove{Servers: only(e)})
		at += s.between(4*way, 60*way)
		s.add(at, script.Timeout{Servers: only(b, c)})
	case 2:
		partition(at, []raft.ID{a, b}, []raft.ID{c, d, e}, fresh)
		s.add(at, script.Promote{Servers: only(fresh[0])})
		at += s.between(way, 4*way)
		s.add(at, script.Crash{Servers: only(a)})
		partition(at, []raft.ID{b, c, d}, append([]raft.ID{a, e}, fresh...))
		at += way
		s.campaign(at, only(b))
	case 3:
		f, g := fresh[0], fresh[1]
		s.add(at, script.Promote{Servers: only(f)})
		at += 12 * way
		partition(at, []raft.ID{a, g}, []raft.ID{b, c, d, e, f})
		s.add(at, script.Promote{Servers: only(g)})
		at += 4 * way
		s.add(at, script.Crash{Servers: only(a, g)})
		s.campaign(at, only(b))
		at += s.between(2*way, 3*way) // b is about to win; e and f must not get its entries
		partition(at, []raft.ID{b, c, d}, []raft.ID{e, f})
		s.add(at, script.Remove{Servers: only(a)})
		s.add(at+way, script.Remove{Servers: only(a)})
		at += 6 * way
		s.add(at, script.Restart{Servers: only(a, g)})
		partition(at, []raft.ID{b, c, d}, []raft.ID{a, e, f, g})
		s.add(at, script.Timeout{Servers: only(a)})
		at += 6 * way
		s.campaign(at, only(a))
	}
	at += 20 * way
	s.add(at, script.Heal{})
	s.add(at, script.Restart{Servers: all})
	return at + 50*ms
}

// settle promotes the extra servers by joint consensus during the recovery, where the change
// must complete.
func (s *schedule) settle() {
	for i, a := range []script.Action{
		script.Add{Servers: only(s.newcomers()...)}, script.Promote{Servers: only(s.newcomers()...), Joint: true},
	} {
		s.later(time.Duration(i+1)*300*time.Millisecond, a)
	}
}
