package narration

import (
	"raftarium/internal/rulename"
	"raftarium/kv"
	"raftarium/raft"
)

// explainRegistration completes the note for a new session. The session ID is a log index only if the service registers
// through the log.
func explainRegistration(w World, note *Note, session raft.Index) {
	if anyRuleOff(w, rulename.RegisterThroughLog) {
		note.Says = saysSessionGiven
		note.session.id = session
	} else {
		note.Says = saysSessionRegistered
		note.Index = session
	}
}

// explainRetry completes the note for a rejection that the client will retry.
func explainRetry(w World, note *Note, r *kv.Reply) {
	if r.Status != kv.NotLeader || r.Leader == raft.None {
		note.Says = SaysRequestRefused
		note.Because = refusalReason(r)
		return
	}
	note.Says = SaysRedirect
	note.Peer = r.Leader
	if handsOver := w.Server(note.Server).Status.Transferee == r.Leader; handsOver {
		note.Because = BecauseLeading
	}
}

func refusalReason(r *kv.Reply) Reason {
	switch r.Status {
	case kv.NotLeader:
		return becauseNotLeader
	case kv.Busy:
		return becauseBusy
	}
	return becauseLostTrack
}

// FindOutstanding returns the outstanding operation numbered seq, or nil. A client that leaves st.Outstanding empty has
// at most one.
func FindOutstanding(st *kv.ClientStatus, seq uint64) *kv.Outstanding {
	if st.Registration.Seq == seq && seq != 0 {
		return &st.Registration
	}
	for i := range st.Outstanding {
		if o := &st.Outstanding[i]; o.Seq == seq {
			return o
		}
	}
	if len(st.Outstanding) == 0 && st.Busy && st.Seq == seq {
		return &kv.Outstanding{Op: st.Op, Seq: st.Seq, Try: st.Try, Server: st.Server, Resting: st.Resting}
	}
	return nil
}
