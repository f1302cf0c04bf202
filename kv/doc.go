// Package kv defines the interface of the replicated key-value service: its operations,
// the messages between clients and servers, and two state machines, [Server] and
// [Client]. They run on top of a consensus node (package raft).
//
// Like package raft, this package contains no algorithm. Package kv/server has the store,
// the sessions that make each write take effect exactly once, and the server.
// Package kv/client has the client.
//
// # Writing a driver
//
// The duties of a driver of package raft apply here too. Further duties:
//
// Steps: start the server machine before its consensus node, which may restore a snapshot
// immediately. Hand each [raft.Apply] to the server as [Restored] and [Applied], and each
// [raft.Answer] as [Answered]. First carry out all effects of the current step. Then hand
// the server's Compacts, Reads and Proposals to the node. If [ServerEffects].Refused is
// not empty, stop the server: its state does not match the log.
//
// After a stall, a request counts as a read or a proposal. Hand it over after the waiting
// messages of the consensus node and after all expired timers. Otherwise a Get by lease
// may return stale data.
//
// Client IDs: give each client a [ClientID] that no client had before, not even in an
// earlier run of the same program. The service remembers the sequence numbers of each ID
// forever. It treats the operations of a second client with that ID as duplicates and
// does not execute them, although it may answer [OK]. If clients register sessions
// ([ServerStart].Sessions, [ClientStart].Sessions), an ID may be reused as soon as no
// reply to the earlier client can arrive. Give each client its own [ClientStart].Nonce, so
// that a delayed registration opens no second session.
//
// Requests: the service trusts the ClientID and the session in a request. Accept from
// each client only its own ones, and no [Expire], which is for operators.
//
// Message size: a request takes up to 61 bytes more than its key and value, its log entry
// up to 56, and a reply up to 40 more than its value. A [CompareAndSwap] adds its old value
// and up to 10 bytes. The service limits neither keys nor values, and each Append makes a
// value longer. A Get returns the whole value, and a client repeats a Get until the reply
// arrives. Refuse requests that would make a value too large for your network.
package kv
