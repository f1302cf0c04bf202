package scenarios

import (
	"fmt"
	"time"

	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

func figure8Futures(r *run) {
	const ms = time.Millisecond
	expect := func(what string, got any, want string) {
		r.t.Helper()
		if fmt.Sprint(got) != want {
			r.t.Errorf("%s: got %v, want %s", what, got, want)
		}
	}
	future := func(n int) *run {
		return open(r.t, r.name, r.seed, func(sc *script.Scenario) { sc.Current, sc.Steps = n-1, sc.Futures[n-1].Steps })
	}
	var logs [5][]raft.Term
	var leaders []string
	for i, s := range r.to(1755 * ms).Servers {
		for _, e := range s.Raft.Log {
			logs[i] = append(logs[i], e.Term)
		}
		if s.Raft.Role == raft.Leader {
			leaders = append(leaders, fmt.Sprintf("S%d (term %d)", s.ID, s.Raft.Term))
		}
	}
	expect("the entries' terms in the logs of S1 to S5 at 1.755s", logs, "[[1 1 2 2] [1 1 2 2] [1 1 2 2] [1 1 2 3] [1 1 2 3]]")
	expect("leaders at 1.755s", leaders, "[S1 (term 4) S5 (term 3)]")
	expect("S1's commit index at 1.755s", r.server(1).Raft.Commit, "0")
	expect("the number of S3's overwritten entries at 1.755s", len(r.server(3).Overwritten), "1")
	expect("committed entries at 1.92s, while S3 is down", r.to(1920*ms).Stats.Committed, "3")

	var answered []time.Duration
	for n, term := range []string{"2", "2", "3"} {
		f, at := future(n+1), 1755*ms
		for at < 3*time.Second && f.to(at).Clients[0].Busy {
			at += ms
		}
		answered = append(answered, at)
		expect(fmt.Sprintf("future %d: violations", n+1), f.end().Violations, "[]")
		expect(fmt.Sprintf("future %d: term of the committed entry 4", n+1), f.session.Judge().CommittedTerm(4), term)
	}
	if answered[1] > answered[0] {
		r.t.Errorf("future 2 answers C1 at %v, want no later than future 1, at %v", answered[1], answered[0])
	}
	if r.seed == 0 && answered[1] == answered[0] {
		r.t.Errorf("futures 1 and 2 both answer C1 at %v, want future 2 earlier with the file's seed", answered[0])
	}
	if answered[2] < 2400*ms {
		r.t.Errorf("future 3 answers C1 at %v, want 2.4s or later", answered[2])
	}
	if v := future(4).end().Violations; len(v) == 0 || v[0].Property != check.LeaderCompleteness {
		r.t.Errorf("future 4 counts copies of old entries: got the violations %v, want leader completeness first", v)
	}
}
