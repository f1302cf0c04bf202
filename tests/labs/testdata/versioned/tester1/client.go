// Package tester has the client of the testers since 2025. The folders beside it extend the small lab.
package tester

import "course/labrpc"

type Clnt struct {
	network *labrpc.Network
	ends    map[string]*labrpc.ClientEnd
}

func makeClntTo(network *labrpc.Network, _ []string) *Clnt {
	return &Clnt{network, map[string]*labrpc.ClientEnd{}}
}

func (c *Clnt) Call(server, method string, request, result interface{}) bool {
	if c.ends[server] == nil {
		name := new(int)
		c.ends[server] = c.network.MakeEnd(name)
		c.network.Connect(name, server)
		c.network.Enable(name, true)
	}
	return c.ends[server].Call(method, request, result)
}
