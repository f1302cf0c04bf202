package narration

import "raftarium/raft"

// conceal prepares a note for a run with a seeded bug, in which the user must find the missing rule. It removes
// details that show a rule to be missing, and claims that hold only if a rule is on. It doesn't know which
// rule is missing, so its omissions are no clue either.
//
// Each note except an action's passes through here. None is dropped, so a symptom such as saysTermIgnored still shows.
func conceal(w World, note *Note) {
	note.property = "" // the user must find the violated property too
	note.staleVoter = raft.None
	if note.config != nil {
		note.config.bothMajorities = false
	}
	if note.Says == saysSessionRegistered { // the session's ID may not be the index of an entry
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
