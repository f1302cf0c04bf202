// Command etcd is raftarium with etcd's Raft in place of its own. See docs/contributing/etcd.md.
package main

import (
	"raftarium/cmd/raftarium/command"
	"raftarium/tests/peers/etcd/node"
)

func main() { command.Main(command.Program{Name: "go run .", Code: node.Code()}) }
