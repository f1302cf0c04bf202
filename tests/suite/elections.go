package suite

import "time"

// initialElection implements [InitialElection].
func initialElection(r *run) {
	r.oneLeader()
	// Some followers may not know about the leader yet.
	r.wait(50 * time.Millisecond)
	first := r.term()
	if first == 0 {
		failf("the servers are still in term 0, although a leader was elected")
	}
	r.wait(2 * electionTimeout)
	second := r.term()
	if second != first {
		failf("the term went from %d to %d, although there was no fault", first, second)
	}
	r.oneLeader()
}

// reElection implements [ReElection]. It also checks that no server is elected without a majority.
func reElection(r *run) {
	first := r.oneLeader()
	r.disconnect(first)
	r.oneLeader()
	r.connect(first)
	second := r.oneLeader()
	other := r.serverAfter(second, 1)
	r.disconnect(second, other)
	r.wait(2 * electionTimeout)
	r.expectNoLeader()
	r.connect(other)
	r.oneLeader()
	r.connect(second)
	r.oneLeader()
}

// manyElections implements [ManyElections].
func manyElections(r *run) {
	r.oneLeader()
	for range 10 {
		a, b, c := r.randomServer(), r.randomServer(), r.randomServer()
		r.disconnect(a, b, c)
		r.oneLeader()
		r.connect(a, b, c)
	}
	r.oneLeader()
}
