package node

import (
	"encoding/binary"
	"fmt"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"raftarium/raft"
)

// transferContext marks the vote requests that follow a TimeoutNow.
const transferContext = "CampaignTransfer"

// fromMessage translates an etcd message to its equivalent in the paper. own is the sender's store, and asked is the
// term of the last PreVote it received.
func fromMessage(m *pb.Message, own *store, asked raft.Term) raft.Message {
	term, index, logTerm := raft.Term(m.GetTerm()), raft.Index(m.GetIndex()), raft.Term(m.GetLogTerm())
	commit, ok := raft.Index(m.GetCommit()), !m.GetReject()
	var msg raft.Message
	switch m.GetType() {
	case pb.MsgApp:
		msg = &raft.AppendEntries{Term: term, PrevIndex: index, PrevTerm: logTerm, Commit: commit, Entries: fromEntries(m.GetEntries())}
	case pb.MsgAppResp:
		r := &raft.AppendEntriesReply{Term: term, Success: ok, Index: index}
		if !ok {
			// etcd's hint is the last entry that may match. We pack it into Round, because the conflict fields mean
			// something else.
			ownTerm, _ := own.Term(m.GetIndex()) // 0 if the log is shorter
			r.ConflictTerm, r.ConflictIndex = raft.Term(ownTerm), min(raft.Index(m.GetRejectHint())+1, index)
			r.Round = m.GetLogTerm()<<32 | m.GetRejectHint()
		}
		msg = r
	case pb.MsgHeartbeat:
		msg = &raft.AppendEntries{Term: term, Commit: commit, Round: fromContext(m.GetContext())}
	case pb.MsgHeartbeatResp:
		msg = &raft.AppendEntriesReply{Term: term, Success: true, Round: fromContext(m.GetContext())}
	case pb.MsgVote:
		msg = &raft.RequestVote{Term: term, LastIndex: index, LastTerm: logTerm, Transfer: string(m.GetContext()) == transferContext}
	case pb.MsgVoteResp:
		msg = &raft.RequestVoteReply{Term: term, Granted: ok}
	case pb.MsgPreVote: // etcd sends the next term, raftarium the current one
		msg = &raft.PreVote{Term: term - 1, LastIndex: index, LastTerm: logTerm}
	case pb.MsgPreVoteResp:
		msg = &raft.PreVoteReply{Term: own.state.Term, Asked: asked, Granted: ok}
	case pb.MsgTimeoutNow:
		msg = &raft.TimeoutNow{Term: term}
	case pb.MsgSnap:
		s := fromSnapshot(m.GetSnapshot())
		msg = &raft.InstallSnapshot{Term: term, LastIndex: s.Index, LastTerm: s.Term, Config: s.Config, Size: uint64(len(s.Data)), Data: s.Data}
	default:
		panic(fmt.Sprintf("etcd sends a %v, which has no translation", m.GetType()))
	}
	return msg
}

// toMessage is the inverse of fromMessage. It returns nil for unknown messages.
func toMessage(from, to raft.ID, msg raft.Message) *pb.Message {
	m := &pb.Message{From: new(uint64(from)), To: new(uint64(to)), Term: new(uint64(msg.MessageTerm()))}
	switch msg := msg.(type) {
	case *raft.AppendEntries:
		m.Commit = new(uint64(msg.Commit))
		if msg.Round > 0 {
			m.Type, m.Context = pb.MsgHeartbeat.Enum(), toContext(msg.Round)
			break
		}
		m.Type, m.Entries = pb.MsgApp.Enum(), toEntries(msg.Entries)
		m.Index, m.LogTerm = new(uint64(msg.PrevIndex)), new(uint64(msg.PrevTerm))
	case *raft.AppendEntriesReply:
		if msg.Success && msg.Round > 0 {
			m.Type, m.Context = pb.MsgHeartbeatResp.Enum(), toContext(msg.Round)
			break
		}
		m.Type, m.Index, m.Reject = pb.MsgAppResp.Enum(), new(uint64(msg.Index)), new(!msg.Success)
		m.LogTerm, m.RejectHint = new(msg.Round>>32), new(msg.Round&(1<<32-1))
	case *raft.RequestVote:
		m.Type, m.Index, m.LogTerm = pb.MsgVote.Enum(), new(uint64(msg.LastIndex)), new(uint64(msg.LastTerm))
		if msg.Transfer {
			m.Context = []byte(transferContext)
		}
	case *raft.RequestVoteReply:
		m.Type, m.Reject = pb.MsgVoteResp.Enum(), new(!msg.Granted)
	case *raft.PreVote:
		m.Type, m.Index, m.LogTerm = pb.MsgPreVote.Enum(), new(uint64(msg.LastIndex)), new(uint64(msg.LastTerm))
		*m.Term++
	case *raft.PreVoteReply:
		m.Type, m.Reject = pb.MsgPreVoteResp.Enum(), new(!msg.Granted)
		if msg.Granted {
			*m.Term = uint64(msg.Asked) + 1
		}
	case *raft.TimeoutNow:
		m.Type = pb.MsgTimeoutNow.Enum()
	case *raft.InstallSnapshot:
		m.Type = pb.MsgSnap.Enum()
		m.Snapshot = toSnapshot(&raft.Snapshot{Index: msg.LastIndex, Term: msg.LastTerm, Config: msg.Config, Data: msg.Data})
		// etcd rejects a snapshot taken before the receiver joined, and a machine can't ask the service for a newer
		// one. As a workaround, the receiver becomes a learner slightly early.
		if !slices.Contains(msg.Config.Members(), to) {
			cs := m.Snapshot.Metadata.ConfState
			cs.Learners = append(cs.Learners, uint64(to))
		}
	default:
		return nil
	}
	return m
}

// fromContext converts a heartbeat's context, which is empty or holds the leader's read count, to a Round. It adds 1,
// because Round 0 marks an append.
func fromContext(context []byte) uint64 {
	if len(context) == 0 {
		return 1
	}
	return binary.LittleEndian.Uint64(context) + 1
}

func toContext(round uint64) []byte {
	if round == 1 {
		return nil
	}
	return binary.LittleEndian.AppendUint64(nil, round-1)
}

// toEntry converts e to an etcd entry. Commands get a prefix byte, to distinguish an empty command from etcd's no-op.
func toEntry(e *raft.Entry) *pb.Entry {
	entry := &pb.Entry{Term: new(uint64(e.Term)), Index: new(uint64(e.Index))}
	switch e.Kind {
	case raft.EntryCommand:
		entry.Data = slices.Concat([]byte{0}, e.Data)
	case raft.EntryConfig:
		kind, data, err := pb.MarshalConfChange(&pb.ConfChangeV2{Context: e.Data})
		must(err)
		entry.Type, entry.Data = &kind, data
	}
	return entry
}

func toEntries(entries []raft.Entry) []*pb.Entry {
	list := make([]*pb.Entry, len(entries))
	for i := range entries {
		list[i] = toEntry(&entries[i])
	}
	return list
}

func fromEntries(list []*pb.Entry) []raft.Entry {
	entries := make([]raft.Entry, len(list))
	for i, entry := range list {
		e := &entries[i]
		e.Term, e.Index = raft.Term(entry.GetTerm()), raft.Index(entry.GetIndex())
		switch {
		case entry.GetType() == pb.EntryConfChangeV2:
			var cc pb.ConfChangeV2
			must(proto.Unmarshal(entry.Data, &cc))
			e.Kind, e.Data = raft.EntryConfig, cc.Context
		case len(entry.Data) == 0:
			e.Kind = raft.EntryNoOp
		default:
			e.Data = entry.Data[1:]
		}
	}
	return entries
}

func toSnapshot(s *raft.Snapshot) *pb.Snapshot {
	return &pb.Snapshot{
		Metadata: &pb.SnapshotMetadata{Index: new(uint64(s.Index)), Term: new(uint64(s.Term)), ConfState: toConfState(&s.Config)},
		Data:     s.AppendTo(nil),
	}
}

func fromSnapshot(s *pb.Snapshot) *raft.Snapshot {
	snapshot, err := raft.DecodeSnapshot(s.Data)
	must(err)
	return &snapshot
}

// difference returns the delta from now to next, with next encoded in its Context. An empty delta ends joint consensus.
func difference(now, next *raft.Config) *pb.ConfChangeV2 {
	cc := &pb.ConfChangeV2{Context: next.AppendTo(nil)}
	if len(next.Outgoing) > 0 {
		cc.Transition = pb.ConfChangeTransitionJointExplicit.Enum()
	}
	add := func(kind pb.ConfChangeType, ids, except []raft.ID) {
		for _, id := range ids {
			if !slices.Contains(except, id) {
				cc.Changes = append(cc.Changes, &pb.ConfChangeSingle{Type: kind.Enum(), NodeId: new(uint64(id))})
			}
		}
	}
	add(pb.ConfChangeAddNode, next.Voters, now.Voters)
	add(pb.ConfChangeAddLearnerNode, next.Learners, now.Learners)
	add(pb.ConfChangeRemoveNode, slices.Concat(now.Voters, now.Learners), slices.Concat(next.Voters, next.Learners))
	return cc
}

func toConfState(c *raft.Config) *pb.ConfState {
	cs := &pb.ConfState{AutoLeave: new(false)}
	for _, id := range c.Voters {
		cs.Voters = append(cs.Voters, uint64(id))
	}
	for _, id := range c.Outgoing {
		cs.VotersOutgoing = append(cs.VotersOutgoing, uint64(id))
	}
	for _, id := range c.Learners {
		if c.IsVoter(id) {
			cs.LearnersNext = append(cs.LearnersNext, uint64(id))
		} else {
			cs.Learners = append(cs.Learners, uint64(id))
		}
	}
	return cs
}
