package voice_test

import (
	"regexp"
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// olderEntries has two submatches, a list of nouns and a term. Both are empty if the sentence names no entry.
const olderEntries = `(?:All earlier entries are now committed too|(.+), from term (\d+), committed with it)`

var listSeparator = regexp.MustCompile(`, | and `)

// commitsWith reports whether an entry of an earlier term was committed together with the subject. A list of
// nouns must name every entry of that commit, in the order of the log.
func (p *player) commitsWith(noun, list string, term raft.Term) bool {
	e := p.subjectEntry(noun)
	if e == nil {
		return false
	}
	var included []raft.Entry
	for _, older := range p.entries {
		isCommitted := p.view.Ledger.CommittedTerm(older.Index) == older.Term
		if isCommitted && older.Index < e.Index && p.committedIn[older.Index] == p.committedIn[e.Index] {
			included = append(included, older)
		}
	}
	if len(included) == 0 || included[0].Term >= e.Term {
		return false
	}
	isNamed := func(name string, older raft.Entry) bool {
		return name != noun && namesEntry(name, &older) && older.Term == term
	}
	return list == "" || slices.EqualFunc(listSeparator.Split(list, -1), included, isNamed)
}

// confirms reports whether an event delivers a follower's confirmation of an entry to its leader.
func confirms(r *netsim.Record, follower, leader raft.ID, e *raft.Entry) bool {
	reply, ok := r.Payload.(*raft.AppendEntriesReply)
	arrives := r.Kind == netsim.Delivery && r.Peer == netsim.NodeID(follower) && r.Node == netsim.NodeID(leader)
	return ok && arrives && reply.Success && reply.Term == e.Term && reply.Index >= e.Index
}

// lastConfirmed returns the last index that a follower had confirmed by the end of an event.
func (p *player) lastConfirmed(id raft.ID, event netsim.EventID) (last raft.Index) {
	for _, r := range p.records {
		if reply, ok := r.Payload.(*raft.AppendEntriesReply); ok && reply.Success && r.Peer == netsim.NodeID(id) && r.ID <= event {
			last = reply.Index
		}
	}
	return last
}

// copyOf may precede the name of a removed entry; see namesCopyRightly.
const copyOf = `(?:an older copy of |another copy of )?`

// namesCopyRightly reports whether the caption calls a removed entry a copy exactly if another entry with its operation
// was applied, and "older" only if that entry has a later term. noun is the removed entry's name.
func (p *player) namesCopyRightly(noun string, removed *raft.Entry) bool {
	isCalledCopy := strings.Contains(p.statement, " copy of ")
	command := facts.CommandOf(removed)
	applied := p.view.Service.Find(command.Client, command.Seq)
	if applied == nil || strings.HasPrefix(noun, "entry ") {
		return !isCalledCopy
	}

	isOtherEntry := applied.Index != removed.Index || applied.Term != removed.Term
	isCalledOlder := strings.Contains(p.statement, "an older copy")
	return isCalledCopy == isOtherEntry && (!isCalledOlder || applied.Term > removed.Term)
}

// sentCompactedEntries reports whether a leader has sent a follower entries that its snapshot already covered.
func (p *player) sentCompactedEntries(leader, follower raft.ID) bool {
	wasCompacted := func(payload any, sentIn netsim.EventID) bool {
		request, ok := payload.(*raft.AppendEntries)
		if !ok || len(request.Entries) == 0 {
			return false
		}
		compactedIn := p.compactedIn[logPlace{leader, request.Entries[0].Index}]
		return compactedIn != 0 && compactedIn <= sentIn
	}
	inFlight := slices.ContainsFunc(p.view.InFlight, func(m cluster.MessageView) bool {
		return m.From.Server == leader && m.To.Server == follower && wasCompacted(m.Payload, m.Cause)
	})
	return inFlight || slices.ContainsFunc(p.records, func(r netsim.Record) bool {
		return r.Peer == netsim.NodeID(leader) && r.Node == netsim.NodeID(follower) && wasCompacted(r.Payload, r.Cause)
	})
}

var logClaims = []claim{
	{name: "commit", pattern: `S# committed NOUN when # of # UNIT(?:, a majority,)? had confirmed it(?:. ` + olderEntries + `)?`, count: 3,
		happened: func(p *player, m match) bool {
			leader, e := p.server(m.server(1)), p.subjectEntry(m[2])
			if e == nil || leader.Raft.Commit < e.Index || e.Term != leader.Raft.Term {
				return false
			}
			committed := p.committedBy[logPlace{leader.ID, e.Index}]
			confirmations := 0 // of the followers, up to the commit
			for _, id := range p.view.Config.Voters {
				if slices.ContainsFunc(p.records, func(r netsim.Record) bool { return r.ID <= committed && confirms(&r, id, leader.ID, e) }) {
					confirmations++
				}
			}
			ownWrite := m.number(3) - confirmations // the leader counts itself once its disk has the entry
			tellsOfOlder := !strings.HasSuffix(m[0], "had confirmed it.")
			return (ownWrite == 0 || ownWrite == 1) && p.isMajority(m.number(3)) && (!tellsOfOlder || p.commitsWith(m[2], m[5], m.term(6)))
		},
		holds: func(p *player, m match) bool { return leading(p.server(m.server(1))) && m.number(4) == p.size() }},
	{name: "commit of an older entry", pattern: `S# committed NOUN. ` + olderEntries,
		happened: func(p *player, m match) bool { return p.commitsWith(m[2], m[3], m.term(4)) },
		holds:    func(p *player, m match) bool { return leading(p.server(m.server(1))) }},
	{name: "commit without a reason", pattern: `S# committed NOUN at index #`,
		holds: func(p *player, m match) bool {
			s, e := p.server(m.server(1)), p.subjectEntry(m[2])
			return leading(s) && e != nil && e.Index == m.index(3) && s.Raft.Commit >= e.Index
		}},
	{name: "refused AppendEntries", pattern: `S# refused an AppendEntries, so S# went back to index # to retry`,
		happened: func(p *player, m match) bool {
			return p.isRecent(delivered(p, m.server(1), m.server(2), func(r *raft.AppendEntriesReply) bool { return !r.Success && m.index(3) <= r.Index }))
		},
		holds: func(p *player, m match) bool { return leading(p.server(m.server(2))) }},
	{name: "catch-up", pattern: `S# lacked # entries, so S# went back to index #(?:. S# (is catching up|has them now))?`,
		happened: func(p *player, m match) bool {
			// A follower whose log is too short replies with its last index plus 1.
			refusal := delivered(p, m.server(1), m.server(3), func(r *raft.AppendEntriesReply) bool {
				return !r.Success && r.ConflictTerm == 0 && r.ConflictIndex == m.index(4)
			})
			isOnlyUpdated := m[6] == "has them now" && refusal.ID != 0
			return p.isRecent(refusal) || isOnlyUpdated
		},
		holds: func(p *player, m match) bool {
			leader, follower := p.server(m.server(3)), p.server(m.server(1))
			lastMissing := m.index(4) + m.index(2) - 1
			hasThem := follower.Raft.Last() >= lastMissing
			isProgressTrue := m[6] == "" || (m[5] == m[1] && hasThem == (m[6] == "has them now"))
			return leading(leader) && leader.Raft.Last() >= lastMissing && p.connected(leader.ID, follower) && isProgressTrue
		}},
	{name: "catch-up of two", pattern: `S# lacked # entries, so S# went back to index #. S# lacked #(. Both have them now)?`,
		happened: func(p *player, m match) bool {
			refusal := delivered(p, m.server(1), m.server(3), func(r *raft.AppendEntriesReply) bool {
				return !r.Success && r.ConflictTerm == 0 && r.ConflictIndex == m.index(4)
			})
			lastMissing := m.index(4) + m.index(2) - 1
			otherLacked := p.lastConfirmed(m.server(5), refusal.ID) <= lastMissing-m.index(6)
			isOnlyUpdated := m[7] != "" && refusal.ID != 0
			return m[5] != m[1] && otherLacked && (p.isRecent(refusal) || isOnlyUpdated)
		},
		holds: func(p *player, m match) bool {
			leader, first, second := p.server(m.server(3)), p.server(m.server(1)), p.server(m.server(5))
			lastMissing := m.index(4) + m.index(2) - 1
			haveThem := min(first.Raft.Last(), second.Raft.Last()) >= lastMissing
			lackedNoMore := second.Raft.Last() >= lastMissing-m.index(6)
			return leading(leader) && leader.Raft.Last() >= lastMissing && lackedNoMore && haveThem == (m[7] != "")
		}},
	{name: "overwrite", pattern: `S# overwrites ` + copyOf + `NOUN with the leader's entry(. (?:The old entry|That copy) was never committed)?`,
		happened: func(p *player, m match) bool {
			s, old := p.server(m.server(1)), p.subjectEntry(m[2])
			if old == nil || has(s, old) || s.Raft.Last() < old.Index || m[3] != "" && !p.isSuperseded(old) {
				return false
			}
			if !p.namesCopyRightly(m[2], old) {
				return false
			}
			isOld := func(e raft.Entry) bool { return e.Index == old.Index && e.Term == old.Term }
			// The disk may not have the new entry yet, or may never have had the old one.
			hadIt := slices.ContainsFunc(s.Overwritten, isOld) || slices.ContainsFunc(p.held[s.ID], isOld)
			return hadIt && len(p.rowWith(s, old)) <= 1 && p.isRecent(delivered(p, 0, s.ID, func(a *raft.AppendEntries) bool {
				return a.PrevIndex < old.Index && old.Index <= a.PrevIndex+raft.Index(len(a.Entries))
			}))
		}},
	{name: "removal of several", pattern: `S# removes # (?:uncommitted )?entries, including ` + copyOf + `NOUN, to match the leader's log(. They were never committed)?`,
		happened: func(p *player, m match) bool {
			s, named := p.server(m.server(1)), p.subjectEntry(m[3])
			if named == nil || has(s, named) || !p.namesCopyRightly(m[3], named) {
				return false
			}
			row := p.rowWith(s, named)
			isCommitted := func(e raft.Entry) bool { return p.view.Ledger.CommittedTerm(e.Index) == e.Term }
			canNeverCommit := len(row) > 0 && p.isSuperseded(&row[0]) && !slices.ContainsFunc(row, isCommitted)
			deniesCommit := m[4] != "" || strings.Contains(m[0], "uncommitted")
			return len(row) == m.number(2) && (!deniesCommit || canNeverCommit)
		}},
	{name: "removal", pattern: `S# removes its log entries from index # onward`,
		happened: func(p *player, m match) bool {
			truncatesAlways := slices.Contains(p.view.Without, "truncate-only-on-conflict")
			return p.isRecent(delivered(p, 0, m.server(1), func(a *raft.AppendEntries) bool {
				return a.PrevIndex < m.index(2) && (len(a.Entries) > 0 || truncatesAlways)
			}))
		}},
	{name: "conflict", pattern: `S# has NOUN at index #, but the cluster has committed another entry there`, obstacle: true,
		holds: func(p *player, m match) bool {
			e := p.server(m.server(1)).Raft.Entry(m.index(3))
			return namesEntry(m[2], e) && p.isSuperseded(e)
		}},
	{name: "never commits", pattern: `NOUN can never commit at index #: (?:the majority has committed another entry|another entry is committed) there`, obstacle: true,
		holds: func(p *player, m match) bool {
			has := func(s *cluster.ServerView) bool {
				e := s.Raft.Entry(m.index(2))
				return namesEntry(m[1], e) && p.isSuperseded(e)
			}
			return p.count(has) > 0 && len(p.view.Network.Cuts) > 0
		}},
	{name: "append", pattern: `S# has appended NOUN to its log at index #. To commit it, a majority must store it`,
		holds: func(p *player, m match) bool {
			s := p.server(m.server(1))
			e := s.Raft.Entry(m.index(3))
			return namesEntry(m[2], e) && p.leads(s.ID, e.Term)
		}},
}

var snapshotClaims = []claim{
	{name: "compaction", pattern: `S# compacts its log up to index # into a snapshot`,
		happened: func(p *player, m match) bool {
			s := p.server(m.server(1))
			return s.Raft.Applied >= m.index(2) && (s.Raft.Snapshot.Index >= m.index(2) || s.Writing > 0)
		}},
	{name: "compacted entries", pattern: `S# sent S# compacted entries that it still had in memory. The paper's leader would send its snapshot`,
		happened: func(p *player, m match) bool { return p.sentCompactedEntries(m.server(1), m.server(2)) }},
	{name: "snapshot transfer", pattern: `S# is too far behind, so S# sends it a snapshot up to index #`,
		happened: func(p *player, m match) bool {
			return p.isRecent(delivered(p, m.server(2), m.server(1), func(s *raft.InstallSnapshot) bool { return s.LastIndex == m.index(3) }))
		},
		holds: func(p *player, m match) bool { return p.server(m.server(1)).Raft.Commit < m.index(3) }},
	{name: "installed snapshot", pattern: `S# installs a snapshot up to index #`,
		happened: func(p *player, m match) bool {
			received := delivered(p, 0, m.server(1), func(s *raft.InstallSnapshot) bool { return s.LastIndex == m.index(2) })
			return received.ID != 0 && p.server(m.server(1)).Raft.Snapshot.Index >= m.index(2)
		}},
}

// rowWith returns the entries that share a row below the logs with an entry that a server has lost, or nil.
func (p *player) rowWith(s *cluster.ServerView, lost *raft.Entry) []raft.Entry {
	for row := range facts.Overwrites(&p.view, s) {
		if slices.ContainsFunc(row, func(e raft.Entry) bool { return e.Index == lost.Index && e.Term == lost.Term }) {
			return row
		}
	}
	return nil
}
