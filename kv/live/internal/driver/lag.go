//go:build !js

package driver

import (
	"time"

	"raftarium/raft"
)

// lagTrend detects a follower that keeps falling further behind.
//
// Under load, even a healthy follower's lag fluctuates constantly, so lag only counts if the follower is still missing
// entries that were committed a full period ago.
type lagTrend struct {
	last    *notice     // the announcement behind the newest sample
	samples []lagSample // covers the last period, plus one older sample
	grows   bool
	// installed is when the leader's last snapshot was installed. That reduces the lag even if the follower will never
	// catch up, so lags aren't compared until a full period has passed without a snapshot.
	installed time.Time
}

type lagSample struct {
	time         time.Time
	leaderCommit raft.Index
	commit       raft.Index
	snapshot     raft.Index
}

func (s lagSample) lag() raft.Index { return s.leaderCommit - min(s.commit, s.leaderCommit) }

// add appends a sample, and updates t.grows by comparing it with the sample from one period earlier.
func (t *lagTrend) add(sample lagSample, period time.Duration) {
	if n := len(t.samples); n > 0 && sample.snapshot > t.samples[n-1].commit {
		t.installed = sample.time
	}
	t.samples = append(t.samples, sample)
	for len(t.samples) > 1 && sample.time.Sub(t.samples[1].time) >= period {
		t.samples = t.samples[1:]
	}
	before := t.samples[0]
	hasWholePeriod := sample.time.Sub(before.time) >= period && !before.time.Before(t.installed)
	keepsUp := sample.commit >= before.leaderCommit
	leaderIsIdle := sample.leaderCommit == before.leaderCommit
	if keepsUp || leaderIsIdle {
		t.grows = false
	} else if hasWholePeriod {
		t.grows = sample.lag() > before.lag()
	}
}

// observe takes a sample for each commit index that the leader announces.
func (t *lagTrend) observe(st *raft.Status, announced *notice, now time.Time, period time.Duration) {
	if t.last != nil && t.last.Term != st.Term {
		*t = lagTrend{}
	}
	if announced == nil || announced == t.last || announced.Term != st.Term {
		return
	}
	t.last = announced
	t.add(lagSample{now, announced.Commit, st.Commit, st.Snapshot.Index}, period)
}
