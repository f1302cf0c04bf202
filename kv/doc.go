// Package kv defines the interface of the replicated key-value service.
//
// A [Client] sends each operation ([Op]) in a [Request] to a [Server], which runs on top of a consensus node (package
// raft) and returns a [Reply]. Both are state machines. Programs that just want to use the store call a [Service].
//
// The implementations live elsewhere. Package kv/server contains the server, its store, and the sessions that make each
// write take effect exactly once. Package kv/client contains the client.
//
// # Writing a driver
//
// A driver must follow the rules in package raft, plus these.
//
// Steps: start the server machine before its consensus node, which may restore a snapshot immediately. Pass each
// [raft.Apply] to the server as [Restored] and [Applied], and each [raft.Answer] as [Answered]. Finish all of the
// current step's effects before passing the server's Compacts, Reads and Proposals to the node. If
// [ServerEffects.Refused] is set, stop the server, because its state doesn't match the log.
//
// After a stall, treat client requests like reads and proposals: deliver them after the node's pending messages and all
// expired timers. Otherwise a lease read may return stale data.
//
// Client IDs: give each client a [ClientID] that has never been used, even in an earlier run of the program. The
// service remembers each ID's sequence numbers forever, so it would skip a second client's operations as duplicates,
// and might still reply [OK]. If clients register sessions ([ServerStart.Sessions], [ClientStart.Sessions]), an ID can
// be reused once no more replies to its previous owner can arrive. Give each client a unique [ClientStart.Nonce], so
// that a delayed registration doesn't open a second session.
//
// Requests: the service trusts the ClientID and session in a request, so check that they belong to the sender. Don't
// accept [Expire] from clients; it's for operators.
//
// Message size: beyond the key and value, the overhead is at most 61 bytes for a request and 56 for its log entry. A
// reply adds at most 40 bytes to its value. A [CompareAndSwap] adds its old value plus up to 10 bytes. The service
// doesn't limit key or value sizes, and values grow with each Append. Because a Get returns the whole value and is
// retried until its reply arrives, reject requests that would make a value too large for your network.
package kv
