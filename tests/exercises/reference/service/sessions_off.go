//go:build no_sessions

package service

import (
	"raftarium/kv"
	"raftarium/raft"
)

// sessions is exercise 7. Without it, a repeated request takes effect again.
type sessions struct{}

func (s *server) executeOnce(c *kv.Command, at raft.Index, out *kv.ServerEffects) []byte {
	return s.execute(c, at, out)
}

func readSessions(b []byte) (sessions, []byte, error) { return sessions{}, b, nil }
func (t sessions) clone() sessions                    { return t }
func (t *sessions) appendState(b []byte) []byte       { return b }
func (t *sessions) inspect(*kv.ServerStatus)          {}
