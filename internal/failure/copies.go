package failure

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// copyHistory follows each server's copies of the entry at a violation's index, to find the servers that dropped a copy
// after acknowledging it. It reads the logs that the servers have asked to save, so it dates a drop by the step that
// decided it, and not by the end of the write.
type copyHistory struct {
	index  raft.Index
	copies [raft.MaxServers][]entryCopy // indexed by ID-1, oldest first; only the last may still exist
}

// entryCopy is a period in which a server had one entry at the index.
type entryCopy struct {
	server  raft.ID
	term    raft.Term
	stored  netsim.EventID
	acked   netsim.EventID // a step in which the server acknowledged the copy, or 0
	dropped check.Moment   // zero while the copy exists
}

// newCopyHistory returns nil unless a missing copy could explain v.
func newCopyHistory(v *check.Violation) *copyHistory {
	needsCopies := v.Property == check.LeaderTruth || slices.Contains(lostEntryProperties, v.Property)
	if v.Index == 0 || !needsCopies {
		return nil
	}
	return &copyHistory{index: v.Index}
}

// update records the effects of the event that s has just run.
func (h *copyHistory) update(s *cluster.Session) {
	for id := raft.ID(1); int(id) <= len(h.copies); id++ {
		if !s.Glance(id).Away {
			h.updateServer(s, id)
		}
	}
	if record, ok := s.Trace(s.Events()); ok {
		h.noteMessage(s, record.Peer, record.Cause, record.Payload)
	}
}

// finish records the acknowledgements that are still in flight at the failure.
func (h *copyHistory) finish(s *cluster.Session) {
	for _, f := range s.InFlight(nil) {
		h.noteMessage(s, f.From, f.Cause, f.Payload)
	}
}

func (h *copyHistory) updateServer(s *cluster.Session, id raft.ID) {
	list := &h.copies[id-1]
	term := s.Judge().TermAt(id, h.index)
	if n := len(*list); n > 0 && (*list)[n-1].dropped.Event == 0 {
		current := &(*list)[n-1]
		if current.term == term {
			return
		}
		current.dropped = check.Moment{At: s.Now(), Event: s.Events()}
	}
	if term != 0 {
		*list = append(*list, entryCopy{server: id, term: term, stored: s.Events()})
	}
}

// noteMessage records payload if it acknowledges a copy. cause is the step that sent it, which may be long past.
func (h *copyHistory) noteMessage(s *cluster.Session, from netsim.NodeID, cause netsim.EventID, payload any) {
	reply, ok := payload.(*raft.AppendEntriesReply)
	if !ok || !reply.Success || reply.Index < h.index {
		return
	}
	step, ok := s.Trace(cause)
	if !ok || step.Node != from { // an action has sent a copy of an old message
		return
	}

	list := h.copies[from-1]
	for i := len(list) - 1; i >= 0; i-- {
		c := &list[i]
		existed := c.stored <= step.ID && (c.dropped.Event == 0 || step.ID <= c.dropped.Event)
		if existed && reply.Term >= c.term {
			c.acked = cmp.Or(c.acked, step.ID)
			return
		}
	}
}

// droppedAfterAcknowledging returns each server's last acknowledged copy of the entry with the given term, if its disk
// no longer has that entry. The latest drop comes first.
func (h *copyHistory) droppedAfterAcknowledging(s *cluster.Session, term raft.Term) (dropped []entryCopy) {
	for _, list := range h.copies {
		for _, c := range slices.Backward(list) {
			if c.term != term || c.acked == 0 {
				continue
			}
			onDisk, compacted := s.OnDisk(c.server, h.index)
			if c.dropped.Event != 0 && onDisk != term && !compacted {
				dropped = append(dropped, c)
			}
			break
		}
	}
	slices.SortStableFunc(dropped, func(a, b entryCopy) int { return cmp.Compare(b.dropped.Event, a.dropped.Event) })
	return dropped
}
