// Package raft defines the interface between a consensus node and its driver.
//
// A node is a [Machine]: it handles one [Event] at a time, requests [Effects] such as sending a [Message], and exposes
// its [Status]. The algorithm itself is in package raft/core. A student's Raft implements the same interface, and
// supplies an [Implementation] that creates its machines. Figure and section numbers refer to the extended Raft paper
// (Ongaro and Ousterhout, 2014), or to Ongaro's dissertation where noted.
//
// A machine never does I/O, reads a clock, generates random numbers or starts goroutines. It requests effects instead,
// and its driver responds with events. This makes a run a pure function of its configuration, seed and actions, so it
// can be cloned, hashed and inspected at any point.
//
// # Writing a driver
//
// A driver connects a machine to a clock, a disk and a network. The simulation in package netsim/cluster is one such
// driver. A real-time driver must follow the rules below, and package kv adds more for the service. The example shows
// how to store and load a machine's state.
//
// Steps: deliver one event at a time, and carry out its effects, in the field order of [Effects], before delivering the
// next. An Apply, Answer or Send must wait until the Save named by its After field is durable, and is dropped if the
// server crashes first.
//
// Events pile up while the process is suspended or the machine is busy. After such a stall, handle them in this order:
//
//  1. messages and [Saved] notifications
//  2. all expired timers
//  3. reads and proposals
//
// Messages go first because they can cancel an expired timer, as when a heartbeat resets the election timer. Timers
// precede reads because a timer ends the leader's lease: if a lease [Read] overtakes that timer, a deposed leader can
// return stale data. To prevent this, dequeue the read, check the clock and fire all expired timers, and then deliver
// the read. Timers that run on their own goroutines, as with [time.AfterFunc], don't guarantee this order.
//
// Clock: a timer must never fire early, and must keep counting while the computer sleeps. Otherwise a leader could keep
// its lease while the other servers replace it. On some systems, Go's monotonic clock stops during sleep; if your clock
// does, don't set [Read.Lease]. See [Timing.Lease] for how much clock drift is safe.
//
// Disk: each [Save] must be atomic, and Saves must become durable in order. If a write fails, stop the server. Never
// retry it, because after a failed sync the operating system may report success for data that it has lost. Restart the
// server only from what is actually on disk. If the disk has lost Saves that were reported as durable, remove the
// server from the cluster and add an empty one with a new ID. During a write, keep delivering events, set
// [Deliver.DiskSlow], and let a Send overtake earlier ones that are waiting for the disk. Otherwise a slow disk looks
// like a crash.
//
// Election timeouts: an election takes a round trip plus two consecutive durable writes (the candidate's vote, then the
// other servers' votes). [Timing.ElectionMax] must exceed that time, or no server is ever elected. Most elections
// succeed on the first attempt if both ElectionMin and ElectionMax-ElectionMin exceed it.
//
// Message size: machines don't limit the size of a command. Don't propose commands that are too large for your network,
// because an entry that never arrives blocks all later entries. Package raft/core bounds its messages according to
// [Limits]:
//
//   - An [AppendEntries] carries at most Batch bytes of [Entry.Data], or a single larger entry. It holds at most 1024
//     entries, each with up to 31 bytes of overhead.
//   - An [InstallSnapshot] carries up to Chunk bytes or 1/64 of the snapshot, whichever is larger.
//   - A message's other fields total less than 256 bytes.
//
// Order: messages may be reordered, but try to preserve their order on a slow link. If a heartbeat overtakes entries or
// a snapshot chunk, raft/core assumes that they were lost and resends them.
//
// The decoders allocate memory in proportion to their input, so check a message's length before reading it from the
// network.
package raft
