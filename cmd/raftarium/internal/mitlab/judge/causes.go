package judge

import "cmp"

// The layers of a lab: the parts of the student's code that a failure can be blamed on.
const (
	RaftLayer    = "Raft"
	ServiceLayer = "service"
	LockLayer    = "lock"
	UnknownLayer = "Raft or service"
)

// The causes of a service failure. Each describes what was observed, not the bug in the code.
const (
	ChangedRetry   = "the tries have different arguments"
	BothEntries    = "two entries of one operation both took effect"
	AcrossSnapshot = "two entries of one operation both took effect, with a snapshot restored between them"
	LocalRead      = "a stale result without Start"
	OtherCommand   = "success, but another command is at that index"
	EarlyReply     = "success before the entry is applied"
	NoEntry        = "success without an entry"
	NoEffect       = "an applied entry is missing from the result"
	LostState      = "an applied entry is missing from the result, after a snapshot with it is restored"
	IgnoredVersion = "success, but the key has another version"
	ClerkSuccess   = "the Clerk returns OK, but no reply has said OK"
	NeedlessMaybe  = "ErrMaybe after the ErrVersion of a first try"
	OldResult      = "the result of an entry from before the server's restart"
	DefiniteError  = "a definite error where ErrMaybe is due"
	LateWaiter     = "the entry is applied before its handler waits"
	MissedApply    = "the index is applied, but its handler still waits"
	SameServer     = "the clerk retries only at a server that it cannot reach"
	DroppedMessage = "Raft skips a message that its select did not send on applyCh"
)

// causeTexts holds the printed wording of some causes. The constants stay as they are, because scripts find them in the
// JSON report.
var causeTexts = map[string]string{
	LocalRead:      "a Get returned an outdated value without calling Start",
	OtherCommand:   "the operation returned, although another command took its entry's index",
	EarlyReply:     "the server replied before it had applied the entry",
	NoEntry:        "a write returned OK without a log entry",
	IgnoredVersion: "a Put returned OK, although the key had a different version",
	NeedlessMaybe:  "the Clerk returned ErrMaybe, although its first try got ErrVersion",
	DefiniteError:  "the Clerk returned ErrVersion, but it should have returned ErrMaybe",
	DroppedMessage: "Raft skipped a message on applyCh, because its select took another branch",
}

// DescribeCause returns the text that a report prints for cause.
func DescribeCause(cause string) string { return cmp.Or(causeTexts[cause], cause) }

// Causes specific to the single server.
const (
	BothAttempts = "two tries of one operation both took effect"
	NoArrival    = "success, but no try has reached the server"
	LostWrite    = "a completed write is missing from the result"
	LaterValue   = "a retry returns a later value than the first try"
)

// Causes specific to a sharded service.
const (
	AcrossGroups = "two entries of one operation both took effect, in different groups"
	LostInMove   = "a group lacks a write that another group has acknowledged"
)

// The causes of a lock failure.
const (
	NotAcquired = "Acquire returned, but none of its Puts took effect"
	NotReleased = "Release returned, but none of its Puts took effect"
	Overwritten = "a Put replaced the value of the holder"
	StillWaits  = "a call still waits, although its Put took effect"
)
