package voice_test

import (
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/voice"
)

// longestTimeout returns the true length of the longest election timeout of a server.
func (p *player) longestTimeout(s *cluster.ServerView) time.Duration {
	return s.Clock.True(p.view.Timing.ElectionMax)
}

// outlastsATimeout reports whether a time exceeds all election timeouts of some server.
func (p *player) outlastsATimeout(d time.Duration) bool {
	return p.count(func(s *cluster.ServerView) bool { return d > p.longestTimeout(s) }) > 0
}

// lacksIdleDisks reports whether a server is connected to no majority of disks without a pending write.
func (p *player) lacksIdleDisks(id raft.ID) bool {
	return !p.isMajority(p.count(func(s *cluster.ServerView) bool { return p.connected(id, s) && s.Writing == 0 && !s.DiskFull }))
}

func TestObstaclesOfElectionsFollowTheClocks(t *testing.T) {
	for steps, obstacle := range map[string]string{
		"clock all -90%; latency 400ms": "",
		"clock all -50%; latency 160ms": "",
		"clock all -90%; disk 400ms":    "",
		"clock all -50%; latency 400ms": "600 ms.",
		"clock all +900%; latency 30ms": " 30 ms.",
		"clock all +900%; disk 100ms":   "too many disks",
	} {
		t.Run(steps, func(t *testing.T) {
			p := newPlayer(t, "")
			p.do("1s; crash leader; " + steps)
			p.do("3s")
			switch {
			case obstacle == "" && (p.said("a vote takes") || p.said("A vote needs") || p.said("too many disks")):
				p.fail("a sentence names an obstacle, although the timeouts are long enough")
			case !p.said(obstacle):
				p.fail("no sentence has %q", obstacle)
			}
		})
	}
}

func TestEarlierWritesAreTheObstacleOfElections(t *testing.T) {
	for name, header := range settings {
		t.Run(name, func(t *testing.T) {
			p := newPlayer(t, header)
			p.do("1s; disk 20s; fire 3 x; 100ms; crash leader; 1s; disk 200us; 4s")
			for range 200 {
				p.do("10ms")
				if p.claim.name != "earlier writes" || p.sentence.Next != voice.NoStep {
					p.fail("the sentence must name the earlier writes, and propose nothing")
				}
			}
		})
	}
}

func TestEarlierWritesDelayACommit(t *testing.T) {
	p := newPlayer(t, figure2)
	p.do("1s; disk 20s; fire 3 x; 100ms; disk 200us; 100ms")
	p.jump()
	if !strings.Contains(p.sentence.Text, "waits for slow disks") || p.sentence.Next == voice.SpeedUpDisks {
		p.fail("the sentence must name the disks, and not propose quicker ones")
	}
}
