// Package modelcheck checks every execution of a three-server cluster, within small bounds. It runs the real Go code,
// which it knows only through the contracts in raft and kv.
//
// There is no clock. At each [Step], one server receives a message, times out, finishes a write, gets a request or
// restarts. [Check] tries all possible steps in every state that it reaches, until it finds no new state.
//
// A state consists of the servers, the remaining budget for steps such as restarts, and a set of facts. A fact is
// something that has happened, such as "s1 sent this message" or "s2 applied this entry", so the set only grows.
// Four ideas keep the search small:
//
//  1. The network is the set of all messages ever sent, and any of them may arrive at any time. A message that never
//     arrives is lost, and one that arrives twice is duplicated, so faults need no steps of their own. Likewise, a
//     server that is down is one that takes no steps before it restarts.
//  2. A state covers another if it has the same servers, at least the same budget, and all the other's facts. It can
//     then take every step that the other can, and reach every violation, so the other needn't be explored.
//  3. A message that doesn't change its receiver is delivered at once. That can only add facts, such as a refusal, so
//     the resulting state covers the one before.
//  4. Equal servers are shared between states, so each step of a server is computed once.
//
// These are sound only under two conditions. No step and no check may depend on the absence of a fact. And a server's
// encoding must hold everything that affects its later steps, including its disk, timers and held output.
//
// Read model.go for the bounds, safety.go and promises.go for the checks, and then search.go. The models are in
// models_test.go.
package modelcheck
