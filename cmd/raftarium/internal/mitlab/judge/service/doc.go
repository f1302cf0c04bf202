// Package service checks a student's key-value service and lock, and adds the result to package judge's verdict on the
// Raft under them. Start reading at [Check].
//
// # The key-value service
//
// [Check] checks that the clerks' results are linearizable. It uses these types:
//
//	history      all of a tape's operations and servers (history.go, historyreader.go)
//	operation    one call to a Clerk, with its result (operation.go)
//	attempt      one RPC for an operation, with its log entry (attempt.go)
//	incarnation  a server from start to crash, with its applyCh (incarnation.go)
//	access       an operation as the linearizability search sees it (linearizable.go)
//	register     one key's value and version (linearizable.go)
//	execution    one committed entry of a write, for replaying the log (replay.go)
//	symptom      a wrong result, with its key's operations and entries (symptom.go)
//	explanation  a failure's evidence, cause and layer (explanation.go)
//	diagnosis    a symptom's explanation, plus its rule and headline (diagnosis.go)
//
// There are three kinds of sequence number. A position numbers the events on the tape. An index numbers the entries in
// one log. An order is like an index, but is comparable across the Raft groups of a sharded service.
//
// For example, a clerk appends "[1]" and retries after a lost reply, and a Get then returns "[1][1]":
//
//  1. firstWrongOnAnyKey finds no linearization that explains the Get (linearizable.go, or versions.go for versioned
//     Puts). This alone establishes that the service is wrong.
//  2. diagnose takes the history up to that result and tries the knownMistakes on it. explainRepeatedValue sees the
//     value twice and finds two committed attempts at the Append, so the cause is BothEntries.
//  3. It returns a diagnosis with facts about both attempts, which failAtResult turns into the failure.
//
// Check reads only the events up to any failure that judge.Check found, so an earlier wrong result replaces that
// failure. If a write's wrong result reveals no cause, the report uses the next wrong result instead, if that reveals
// one (diagnoseLater). waits.go explains operations that never return.
//
// To add a known mistake, declare a cause in judge/causes.go and insert a function at the right place in
// knownMistakes.
//
// # The lock
//
// From 2025 on, students build a lock on the single server, the key-value server without Raft. If that server is
// correct, Check also checks that no two clients hold the lock at once (lockhistory.go).
package service
