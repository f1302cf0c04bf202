package mitlab

// The labs allow a clerk to wait at a partitioned leader, so none of our tests keeps a leader cut off for long. A
// separate run does, in order to warn about a clerk that never tries another server. That run isn't a test: any failure in
// it is ignored.

import (
	"context"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge/service"
)

// stickyClerkRun takes the place of a test's name in that run.
const stickyClerkRun = "sticky-clerk"

// strandClerks has c1 write and c3 read at a leader that stays cut off. Both can reach the new leader, which serves c2.
func strandClerks(p *plan) {
	p.expectLeader().complete(c1, job.Put).complete(c3, job.Get)
	p.connectClerk(c1, leader).connectClerk(c3, leader).connectClerk(c2, allBut(leader)).cutOff(leader)
	p.begin(job.Append).enqueue(c3, job.Get).awaitEntry(c3)
	p.connectClerk(c1, everyone).connectClerk(c3, everyone)
	p.expectLeader().complete(c2, job.Fill)

	// Each wait gives up after three seconds, so a clerk gets at least a minute. One that has finished costs no time.
	for range 20 {
		p.complete(c1).complete(c3)
	}
}

// stickyClerkWarnings performs that run if the service has passed the test with a deposed leader.
func stickyClerkWarnings(ctx context.Context, s *search) ([]Warning, error) {
	test := slices.IndexFunc(s.report.Tests, func(t TestReport) bool { return t.Name == deposedTest && t.Result == Passed })
	if test < 0 || s.Total > 0 { // don't spend a submission's time budget on advice
		return nil, nil
	}

	spec := s.spec(test, s.Seeds[0])
	spec.test = stickyClerkRun
	o, err := s.run(ctx, spec)
	if err != nil {
		return nil, context.Cause(ctx) // only an interrupt may change the exit status
	}
	if finding := service.StickyClerk(o.events[:o.EventsUntilFailure]); finding != nil {
		return []Warning{{Finding: *finding}}, nil
	}
	return nil, nil
}
