package narration

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Text returns the note as a sentence.
func (n *Note) Text() string { return wordings[n.Says](n) }

// Brief returns the sentence without its reason or its details, or "" if it has no shorter form.
func (n *Note) Brief() string {
	switch {
	case n.Action == (script.Partition{}).Verb():
		return "A partition divides the network"
	case n.Says == SaysWin && n.Because == becauseVotesReceived:
		return winBrief(n)
	case n.Says == SaysCommit:
		return commitBrief(n)
	case n.Says == SaysAppendRefused:
		return appendRefusedBrief(n)
	case n.Says == SaysTornWrite:
		return tornWriteBrief(n)
	case n.Says == SaysMachineStopped:
		return machineStoppedBrief(n)
	case n.Says == SaysMembershipChange:
		return changeBrief(n)
	}
	return ""
}

// wordings maps each statement to the function that formats it. Those that run for every operation and commit avoid
// package fmt, which would take up a seventh of a narrated run's time.
var wordings = [statementCount]func(*Note) string{
	SaysOther:           lineText,
	SaysCommentary:      lineText,
	SaysOperationBegins: lineText,
	SaysOperationWaits:  lineText,
	SaysRestart:         lineText,
	SaysMachineStopped:  machineStoppedText,
	saysNetworkFull:     networkFullText,
	saysViolation:       violationText,
	saysRecordedFailure: recordedFailureText,

	SaysPreVote:            preVoteText,
	SaysCandidacy:          candidacyText,
	SaysVote:               voteText,
	SaysVoteRefused:        voteRefusedText,
	SaysVoteIgnored:        voteIgnoredText,
	SaysWin:                winText,
	SaysLeaderStepsDown:    stepDownText,
	SaysCandidateStepsDown: stepDownText,
	saysTermIgnored:        termIgnoredText,
	saysYield:              yieldText,
	saysYieldEnds:          yieldEndsText,
	saysTransferDone:       transferDoneText,
	saysTransferAborted:    transferAbortedText,
	saysTransferLost:       transferLostText,
	SaysTransferRefused:    transferRefusedText,
	saysStaleLeader:        staleLeaderText,
	saysLateAppend:         lateAppendText,

	SaysCommit:            commitText,
	SaysAppendRefused:     appendRefusedText,
	SaysEntriesRemoved:    entriesRemovedText,
	SaysTornWrite:         tornWriteText,
	saysNothingTorn:       nothingTornText,
	saysWriteUnconfirmed:  writeUnconfirmedText,
	SaysCompaction:        compactionText,
	SaysSnapshotBegins:    snapshotBeginsText,
	saysSnapshotChunk:     snapshotChunkText,
	SaysSnapshotInstalled: snapshotInstalledText,
	saysSnapshotRecorded:  snapshotRecordedText,
	saysSnapshotRestored:  snapshotRestoredText,

	SaysMembershipChange: changeText,
	saysConfigUsed:       configUsedText,
	saysServerLeaves:     serverLeavesText,

	SaysRequest:           requestText,
	saysReply:             replyText,
	SaysRedirect:          redirectText,
	SaysRequestRefused:    requestRefusedText,
	SaysReplyLost:         replyLostText,
	SaysResult:            resultText,
	SaysGivenUp:           givenUpText,
	saysReadAsksMajority:  readAsksMajorityText,
	saysReadWaitsForRound: readWaitsForRoundText,
	SaysRead:              readText,

	SaysDuplicate:         duplicateText,
	saysSessionGiven:      sessionGivenText,
	saysSessionRegistered: sessionRegisteredText,
	saysSessionEnded:      sessionEndedText,
	saysSessionEvicted:    sessionEvictedText,
	saysSessionMissing:    sessionMissingText,
	saysExpiryLost:        expiryLostText,
	saysExpiryRefused:     expiryRefusedText,
}

// server, peer and client return display names for the corresponding fields.
func (n *Note) server() string { return words.Name(n.Server) }
func (n *Note) peer() string   { return words.Name(n.Peer) }
func (n *Note) client() string { return "C" + words.Digits(n.Client) }

func lineText(n *Note) string { return n.Line }

func machineStoppedBrief(n *Note) string {
	if clients := n.Named.Clients(); n.Server == raft.None && len(clients) > 0 {
		return words.Upper(clients[0]) + " stops"
	}
	return n.server() + " stops"
}

func machineStoppedText(n *Note) string { return machineStoppedBrief(n) + ": " + n.Line }

func networkFullText(n *Note) string {
	return fmt.Sprintf("The network is full: %d messages are in flight, and further ones are lost", n.capacity)
}

func violationText(n *Note) string {
	if n.property == "" { // the checker's sentence would give a seeded bug's rule away
		return "A violation happens here"
	}
	return fmt.Sprintf("Violation of %s: %s", n.property.InSentence(), n.Line)
}

func recordedFailureText(n *Note) string { return fmt.Sprintf("Failed (%s): %s", n.property, n.Line) }
