package mitlab

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// singleSuite returns our tests of the key-value server without Raft.
func singleSuite() []Test {
	return []Test{
		{"single-basic", "reads and writes a key without faults", "", singleBasic},
		{"single-retry", "executes an operation only once, even if a request or a reply is lost", "", singleRetry},
		{"single-concurrent", "stays linearizable when several clerks use one key", "", singleConcurrent},
	}
}

// lockSuite returns our tests for the lock built on the single server.
func lockSuite() []Test {
	return []Test{
		{"lock-basic", "makes a second client wait until the first releases the lock", "", lockBasic},
		{"lock-retry", "has at most one holder and can be released, even if a request or a reply is lost", "", lockRetry},
		{"lock-concurrent", "has at most one holder when several clients compete", "", lockConcurrent},
	}
}

func isLockTest(name string) bool { return slices.Contains(NamesOf(lockSuite()), name) }

// isSingleTest reports whether one of our tests runs the single server, with or without the lock.
func isSingleTest(name string) bool {
	return isLockTest(name) || slices.Contains(NamesOf(singleSuite()), name)
}

func singleBasic(p *plan) {
	p.complete(c1, job.Get, job.Stale, job.Get, job.Append, job.Get, job.Put, job.Append, job.Stale, job.Get)
	p.complete(c2, job.Get, job.Append, job.Fill).complete(c1, job.Get)
}

func singleRetry(p *plan) {
	for _, op := range []job.Op{job.Append, job.Put, job.Get} {
		for _, loss := range []job.Op{job.LoseReply, job.LoseRequest} {
			p.interrupt(loss, op).reconnect()
			p.interrupt(loss, op).complete(c2, job.Get, job.Append).reconnect()
		}
	}
}

func singleConcurrent(p *plan) {
	p.runAllClerks(job.Append, job.Get, job.Append)
	p.stallPercent(40).loadEvery(20*ms).wait(3000*ms, 4000*ms).stallPercent(off).settle()
}

func lockBasic(p *plan) {
	p.complete(c1, job.Acquire).enqueue(c2, job.Acquire).wait(500*ms, 600*ms).complete(c1, job.Unlock).complete(c2)
	p.enqueue(c1, job.Acquire).wait(500*ms, 600*ms).complete(c2, job.Unlock).complete(c1, job.Unlock).complete(c2, job.Acquire, job.Unlock)
}

func lockRetry(p *plan) {
	// The first round interrupts the Put that creates the key, and the second a later one.
	for range 2 {
		p.interrupt(job.LoseReply, job.Acquire).connectClerk(c1, everyone).complete(c1, job.Unlock)
	}
	// c1 gets ErrMaybe, but c2 has taken the lock.
	p.interrupt(job.LoseRequest, job.Acquire).complete(c2, job.Acquire).connectClerk(c1, everyone).wait(1000*ms, 1200*ms)
	p.complete(c2, job.Unlock).complete(c1, job.Unlock)
	// c1's release gets ErrMaybe while c2 holds the lock. c1 must not free c2's lock.
	p.complete(c1, job.Acquire).interrupt(job.LoseReply, job.Unlock).complete(c2, job.Acquire).connectClerk(c1, everyone).wait(1000*ms, 1200*ms)
	p.enqueue(c3, job.Acquire).wait(1000*ms, 1200*ms).complete(c2, job.Unlock).complete(c3, job.Unlock).complete(c1)
	for _, loss := range []job.Op{job.LoseReply, job.LoseRequest} {
		p.complete(c1, job.Acquire).interrupt(loss, job.Unlock).connectClerk(c1, everyone).complete(c1).complete(c2, job.Acquire, job.Unlock)
	}
}

func lockConcurrent(p *plan) { p.runAllClerks(job.Acquire, job.Unlock) }
