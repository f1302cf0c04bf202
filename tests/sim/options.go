package sim

import (
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Option configures a new cluster. Later options override earlier ones.
type Option func(*settings) error

type settings struct {
	config     script.Config
	code       cluster.Code
	customCode bool // the code includes a machine that the raftarium command lacks
	timeout    time.Duration
}

// Servers sets the number of servers, from 1 to 25. The default is 3.
func Servers(n int) Option { return Set("servers", fmt.Sprint(n)) }

// Seed sets the random seed. The default is 1.
func Seed(seed uint64) Option { return Set("seed", fmt.Sprint(seed)) }

// Set changes any scenario setting, as in Set("loss", "10%") or Set("without", "pre-vote,check-quorum").
func Set(name, value string) Option {
	return func(s *settings) error { return s.config.Set(name, value) }
}

// Timeout limits each wait for a reply, leader or condition, in virtual time. The default is 30 s.
func Timeout(d time.Duration) Option {
	return func(s *settings) error {
		if d <= 0 || d > script.MaxDuration {
			return fmt.Errorf("timeout %v: it must be above 0 and at most %v, like 10*time.Second", d, script.MaxDuration)
		}
		s.timeout = d
		return nil
	}
}

// Raft replaces raftarium's Raft.
func Raft(node raft.Implementation) Option {
	return func(s *settings) error {
		s.code.Raft, s.customCode = node, true
		return nil
	}
}

// Service replaces raftarium's key-value server and client.
func Service(server kv.ServerImplementation, client kv.ClientImplementation) Option {
	return func(s *settings) error {
		s.code.Server, s.code.Client, s.customCode = server, client, true
		return nil
	}
}
