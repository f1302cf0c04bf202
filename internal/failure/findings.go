package failure

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// This file finds the evidence that the terms in the servers' logs can't show.

// diskDifference is an entry that has one term in a server's memory, and another on its disk.
type diskDifference struct {
	server       raft.ID
	index        raft.Index
	memory, disk raft.Term
	termOnDisk   func(raft.Index) raft.Term // 0 if the disk has no such entry
}

// findDiskDifference returns the last such entry up to v's index, on one of the servers that v names. It returns nil if
// there is none, or if those servers' logs differ in memory too.
func findDiskDifference(s *cluster.Session, view *cluster.View, v *check.Violation) *diskDifference {
	readsDisks := v.Property == check.AckDurable || v.Property == check.LeaderTruth
	readsSaves := v.Property == check.LogMatching || v.Property == check.LeaderCompleteness
	if view.Playback != nil || (!readsDisks && !readsSaves) {
		return nil
	}
	var named []*cluster.ServerView
	for i := range view.Servers {
		if server := &view.Servers[i]; server.Up && v.Involves(server.ID) {
			named = append(named, server)
		}
	}
	if len(named) < 2 || !agreeInMemory(named, v.Index) {
		return nil
	}

	for i := v.Index; i > 0; i-- {
		for _, server := range named {
			entry := server.Raft.Entry(i)
			termOnDisk := func(i raft.Index) raft.Term {
				term, _ := s.OnDisk(server.ID, i)
				return term
			}
			if entry == nil || termOnDisk(i) == 0 || termOnDisk(i) == entry.Term {
				continue
			}
			// A checker that reads the saves has already seen a write that is still in progress.
			if isBeingSaved := s.Judge().TermAt(server.ID, i) == entry.Term; readsDisks || !isBeingSaved {
				return &diskDifference{server: server.ID, index: i, memory: entry.Term, disk: termOnDisk(i), termOnDisk: termOnDisk}
			}
		}
	}
	return nil
}

// agreeInMemory reports whether the servers' logs all reach index last, and hold the same entries up to there.
func agreeInMemory(servers []*cluster.ServerView, last raft.Index) bool {
	for _, s := range servers {
		if s.Raft.Last() < last {
			return false
		}
		for i := s.Raft.FirstIndex(); i <= last; i++ {
			own, other := s.Raft.Entry(i), servers[0].Raft.Entry(i)
			if other != nil && (own.Term != other.Term || !slices.Equal(own.Data, other.Data)) {
				return false
			}
		}
	}
	return true
}

// sentence describes the difference, or returns "" if d is nil.
func (d *diskDifference) sentence() string {
	if d == nil {
		return ""
	}
	return fmt.Sprintf("The logs differ only on disk: %s's entry %d has term %d in memory, but term %d on its disk.",
		words.Name(d.server), d.index, d.memory, d.disk)
}

// renumberedRetry gives both sequence numbers of a write that v reports as executed twice. It returns "" if they're
// equal or unknown.
func renumberedRetry(view *cluster.View, v *check.Violation) string {
	repeat := duplicateExecution(view, v)
	if repeat == nil {
		return ""
	}
	first, found := commandAt(view, v.Server, repeat.First)
	if !found || first.Seq == repeat.Seq {
		return ""
	}
	return fmt.Sprintf("%s's retry (entry %d) has sequence number %d, but entry %d has number %d.",
		words.Client(repeat.Client), repeat.Index, repeat.Seq, repeat.First, first.Seq)
}

// commandAt returns the committed command at index i, which server id has applied. The view keeps only the recent
// commands, and the server may have compacted its log.
func commandAt(view *cluster.View, id raft.ID, i raft.Index) (command kv.Command, found bool) {
	for _, e := range view.Service.Executions {
		if e.Index == i {
			return e.Command, true
		}
	}
	if s := view.Server(id); s != nil && s.Raft.Entry(i) != nil {
		command, err := kv.DecodeCommand(s.Raft.Entry(i).Data)
		return command, err == nil
	}
	return command, false
}
