// Package tester has the names that `raftarium lab` expects of the tester of 2026. The files of
// the folder processes are added to a copy of the folder small.
package tester

import (
	"fmt"

	"course/labrpc"
	"course/raft"
	"course/tester1/sockrpc"
)

type (
	Tgid       int
	TesterClnt sockrpc.RPCClnt
	Persister  struct{ *raft.Persister }
)

var _ = sockrpc.NewRPCSrv("tester")

// The private names differ from those of the course, which changes them.
var annotations *sockrpc.RPCClnt

// CanAnnotate reports whether a process has its connection to the tester.
func CanAnnotate() bool { return annotations != nil }

func clientFor(c *sockrpc.RPCClnt) *TesterClnt { return (*TesterClnt)(c) }

func (p *Persister) Checkpoint() *Persister { return &Persister{p.Copy()} }
func (p *Persister) RaftStateSize() int     { return len(p.ReadRaftState()) }
func (p *Persister) SnapshotSize() int      { return len(p.ReadSnapshot()) }

// Run starts a process for each disk, calls use, kills the processes and updates the disks.
func Run(network *labrpc.Network, disks []*Persister, use func([]*DaemonClnt)) {
	var all []*DaemonClnt
	for i, disk := range disks {
		var names []string
		for k := range disks {
			names = append(names, fmt.Sprint(i, k))
			network.MakeEnd(names[k])
			network.Connect(names[k], k)
			network.Enable(names[k], true)
		}
		d, _ := runDaemon(network, "counter", []string{"--max-raft-state=700"}, "tester", 0, i, names)
		d.init(disk)
		network.AddServer(i, d.forward)
		all = append(all, d)
	}
	use(all)
	for i, d := range all {
		network.DeleteServer(i)
		disks[i] = d.checkpointPersister()
		d.kill()
	}
}

// Start starts a program without peers.
func Start(program string, flags ...string) {
	d, _ := runDaemon(nil, program, flags, "tester", 0, 0, nil)
	d.init(&Persister{raft.MakePersister()})
}
