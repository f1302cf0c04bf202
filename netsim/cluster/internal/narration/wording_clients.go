package narration

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster/internal/mark"
)

func requestText(n *Note) string {
	if n.Attempt > 1 {
		return fmt.Sprintf("%s tries again with %s: %s (request %d, try %d)", n.client(), n.server(), OpText(n.Op), n.Seq, n.Attempt)
	}
	return n.client() + " asks " + n.server() + ": " + OpText(n.Op) + " (request " + words.Digits(n.Seq) + ")"
}

func replyText(n *Note) string {
	if n.reply.Status == mark.Uninterpreted {
		return fmt.Sprintf("%s replies to %s: {%s}", n.server(), n.client(), n.reply.Value)
	}
	return fmt.Sprintf("%s replies to %s: %s", n.server(), n.client(), DescribeMessage(n.reply))
}

func redirectText(n *Note) string {
	if n.Because == BecauseLeading {
		return fmt.Sprintf("%s is handing over to %s and redirects %s there", n.server(), n.peer(), n.client())
	}
	return fmt.Sprintf("%s is not the leader and redirects %s to %s", n.server(), n.client(), n.peer())
}

func requestRefusedText(n *Note) string {
	var why string
	switch n.Because {
	case becauseBusy:
		why = "is too busy for " + n.client() + "'s request"
	case becauseNotLeader:
		why = "is not the leader and does not know who is"
	case becauseLostTrack:
		why = "lost track of " + n.client() + "'s operation"
	}
	return fmt.Sprintf("%s %s; %s will try again", n.server(), why, n.client())
}

func replyLostText(n *Note) string {
	return fmt.Sprintf("%s's reply to %s is lost: %[2]s still waits for %s (request %d)", n.server(), n.client(), OpText(n.Op), n.Seq)
}

func resultText(n *Note) string {
	if n.Because == becauseSessionExpired {
		return fmt.Sprintf("%s's session has expired: %s may or may not have happened, and %[1]s does not ask again", n.client(), OpText(n.Op))
	}
	text := n.client() + " is done: " + OpText(n.Op)
	switch n.Op.Kind {
	case kv.Get:
		text += " returned " + quotedEnd(n.value)
	case kv.CompareAndSwap:
		text += " " + resultVerb(n.result)
	}
	text += n.Line
	if n.attempts > 1 {
		text += fmt.Sprintf(", after %d tries", n.attempts)
	}
	return text
}

// quotedEnd quotes at most the last 24 bytes of a value.
func quotedEnd(value []byte) string {
	from := max(0, len(value)-24)
	// Do not begin in the middle of a character.
	for from > 0 && from < len(value) && !utf8.RuneStart(value[from]) {
		from++
	}
	end := strings.TrimRight(string(value[from:]), " ")
	if from > 0 {
		end = "..." + end
	}
	return strconv.Quote(end)
}

// resultVerb returns the verb for a result. A compare-and-swap that fails does not "take effect".
func resultVerb(r opResult) string {
	switch r {
	case resultApplied:
		return "took effect"
	case resultUnknownSwap:
		return "was executed"
	}
	return words.SwapResult(r == resultSwapped)
}

func givenUpText(n *Note) string {
	var why string
	switch n.Because {
	case becauseNoReply:
		why = "has not replied in time"
	case becauseRefused:
		why = "has refused the request"
	case becauseNotLeader:
		why = "replies that it does not lead"
	case becauseBusy:
		why = "is busy"
	case becauseLostTrack:
		why = "lost track of the operation"
	}
	return fmt.Sprintf("%s %s, and %s does not retry: %s has no result", n.server(), why, n.client(), OpText(n.Op))
}

func readAsksMajorityText(n *Note) string {
	return n.server() + " asks a majority whether it still leads, before it answers " + pendingGet(n.reader)
}

func readWaitsForRoundText(n *Note) string {
	return n.server() + " waits for the next round of heartbeats, before it answers " + pendingGet(n.reader)
}

func pendingGet(r *kv.Reader) string {
	if r == nil {
		return "a Get"
	}
	return fmt.Sprintf("C%d's Get of %s", r.Client, r.Key)
}

func readText(n *Note) string {
	var how string
	switch n.Because {
	case becauseLease:
		until := n.leaseEnds.Duration().Milliseconds()
		how = fmt.Sprintf("under its lease, until %d.%03d s", until/1000, until%1000)
	case becauseUnconfirmed:
		how = "without asking another server"
	case becauseReadIndex:
		how = "by read index"
	}
	return fmt.Sprintf("%s answers %s's Get as of entry %d %s", n.server(), n.client(), n.Index, how)
}
