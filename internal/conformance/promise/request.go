package promise

import "raftarium/raft"

// request is a request to S1, together with the prefix of the sender's log that it describes.
type request struct {
	kind raft.MessageKind
	from raft.ID
	term raft.Term
	log  log // up to the candidate's last entry, the request's last entry, or the end of the snapshot

	prev   raft.Index // AppendEntries only
	commit raft.Index // the leader's commit index, which an InstallSnapshot doesn't carry
}

func voteRequest(candidate raft.ID, term raft.Term, l log) request {
	return request{kind: raft.KindRequestVote, from: candidate, term: term, log: l}
}

// proposal returns a Propose with one command.
func proposal(handle raft.Handle) *raft.Propose {
	return &raft.Propose{Proposals: []raft.Proposal{{Handle: handle, Data: []byte("command")}}}
}

// event builds a fresh message on each call, because the server may retain it. data is an InstallSnapshot's Data.
func (r request) event(data []byte) *raft.Deliver {
	ev := &raft.Deliver{From: r.from}
	switch r.kind {
	case raft.KindRequestVote:
		ev.Msg = &raft.RequestVote{Term: r.term, LastIndex: r.log.last(), LastTerm: r.log.lastTerm()}
	case raft.KindAppendEntries:
		ev.Msg = &raft.AppendEntries{
			Term: r.term, PrevIndex: r.prev, PrevTerm: r.log.termAt(r.prev), Entries: r.log.entriesAfter(r.prev), Commit: r.commit,
		}
	default:
		ev.Msg = &raft.InstallSnapshot{
			Term: r.term, LastIndex: r.log.last(), LastTerm: r.log.lastTerm(),
			Config: raft.Config{Voters: allServers()}, Size: uint64(len(data)), Data: data,
		}
	}
	return ev
}
