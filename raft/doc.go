// Package raft defines the interface between a consensus node and its driver: the events
// of a node ([Event]), the effects that it requests ([Effects]), the messages between
// nodes ([Message]) and the status of a node ([Status]).
//
// The package contains no algorithm. Package raft/core has one. A student's Raft
// implements [Machine] with the same types, and an [Implementation] creates it. Figure
// numbers and sections refer to the extended Raft paper (Ongaro and Ousterhout, 2014) and
// to Ongaro's dissertation.
//
// A machine does no I/O, reads no clock, draws no random number and starts no goroutine.
// It requests all of these as effects, and its driver answers with events. A run is
// therefore a pure function of its configuration, its seed and the actions taken. It can
// be cloned, hashed and inspected at any moment.
//
// # Writing a driver
//
// A driver connects a machine with a clock, a disk and a network. The simulation (package
// netsim/cluster) is one. A driver in real time has the duties below. The example shows
// how to store and load the state of a machine. Package kv adds the duties towards the
// service.
//
// Steps: hand over one event at a time. Carry out its effects before the next event, in
// the order of the fields of [Effects]. An Apply, Answer or Send waits until the Save
// named in its After field is durable. A crash before that drops it.
//
// After a stall, several events wait: the process was suspended, or the machine was busy.
// Handle them in this order:
//
//  1. messages and reports of durable Saves
//  2. all expired timers
//  3. reads and proposals
//
// A message can cancel an expired timer: a heartbeat resets the election timer. A timer
// ends the lease of a leader: if a [Read] with Lease is handled before the expired timer,
// a deposed leader returns stale data. So take a read from its queue first, then read the
// clock and fire all expired timers, and only then hand over the read. Timers that run on
// goroutines of their own, as with [time.AfterFunc], do not ensure this order.
//
// Clock: a timer never fires early, and the time during which the computer sleeps counts.
// A leader would otherwise keep its lease while the others elect a new one. The monotonic
// clock of package time stops on some systems during sleep. Without a clock that
// continues, set no Lease in a [Read]. [Timing.Lease] states how much the clocks of
// servers may differ in speed.
//
// Disk: a [Save] is atomic, and Saves become durable in their order. A failed write stops
// the server. Never retry it: after a failed sync, the operating system may report
// success for data that it has lost. Restart the server only from the data that the disk
// really holds. If Saves are missing that were reported as durable, remove the server
// from the cluster and add an empty one with a new ID. Keep handing over events during a
// write, set [Deliver.DiskSlow], and let a Send pass earlier ones that wait for the disk.
// Otherwise a slow disk looks like a crash.
//
// Election timeouts: an election takes two durable writes, one after the other (the
// candidate's vote and the votes of others), and a round trip. [Timing.ElectionMax] must
// exceed this time, or no server is ever elected. Most elections succeed at the first
// attempt if ElectionMin exceeds it, and the difference between the two as well.
//
// Message size: a machine does not limit the size of a command. Refuse commands that your
// network cannot carry before you propose them: an entry that never arrives blocks all
// entries after it. The messages of package raft/core are bounded by [Limits]:
//
//   - An [AppendEntries] carries at most Batch bytes of [Entry.Data], or one entry that is
//     larger. It has at most 1024 entries, and each adds up to 31 bytes.
//   - An [InstallSnapshot] carries Chunk bytes of a snapshot, or a 64th of the snapshot if
//     that is more.
//   - All other fields of a message take less than 256 bytes.
//
// The memory that the decoders allocate is proportional to their input. Check the length
// of a message before you read it from the network.
package raft
