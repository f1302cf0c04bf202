package narration

import "raftarium/raft"

// conceal redacts a note for a run with a seeded bug, where the user has to find the missing rule. It removes details
// that would reveal a missing rule, and claims that hold only if a rule is on. It doesn't know which rule is missing,
// so the omissions themselves give nothing away.
//
// Every note except an action's passes through here. None is dropped, so symptoms such as saysTermIgnored still appear.
func conceal(w World, note *Note) {
	note.property = "" // the user must find the violated property too
	note.staleVoter = raft.None
	if note.config != nil {
		note.config.bothMajorities = false
	}
	if note.Says == saysSessionRegistered { // the session ID might not be a log index
		note.Says = saysSessionGiven
		note.session.id = note.Index
		note.Index = 0
	}

	switch note.Because {
	case becauseTimeoutDespiteLeader:
		note.Because = becauseTimeout
	case becauseUnconfirmed:
		note.Because = becauseReadIndex
	case becauseLeastRecentlyUsed: // the servers may evict different sessions
		note.Because = BecauseUnstated
	case BecauseMajorityStored, BecauseJointMajorities: // the one commit without a majority would stand out
		note.Because = BecauseUnstated
		note.Named = Endpoints{}
		note.servers = nil
		note.outgoing = nil
		listDisks(w, note)
	}
}
