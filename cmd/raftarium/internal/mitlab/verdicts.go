package mitlab

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// This file combines the verdicts on the Raft groups of a run into one. A report shows the failure and the events of
// one group, but lists the checks and the warnings of all.

// judgeRun returns the verdict on a run, and the group to whose events it refers. tolerated has the rules of --warn.
func judgeRun(s spec, whole wholeTape, groups []*group, tolerated []string) (judge.Verdict, *group) {
	v, shown := judgeEachGroup(s, groups, whole.reported, tolerated)
	if s.sharded {
		v, shown = judgeShards(whole.events, groups, v, shown)
	}

	if f := v.Failure; f != nil {
		allClerksObserved := s.service && (s.sharded || len(groups) == 1)
		if allClerksObserved && unfinished(f.Finding) {
			f.Finding.Lines = append(judge.Overdue(whole.events, f.At), f.Finding.Lines...)
		}
		if len(groups) > 1 {
			f.Finding.Lines = append(f.Finding.Lines, groupLine(s, f, groups, shown))
		}
	}
	return v, groups[shown]
}

// judgeEachGroup judges each group by its own events. It returns the verdict and the number of the group that fails
// first. In a tie, it prefers the one with the most events.
func judgeEachGroup(s spec, groups []*group, reported *job.Finding, tolerated []string) (v judge.Verdict, shown int) {
	ourTestOfRaft := !s.course && !s.service
	verdicts := make([]judge.Verdict, len(groups))
	for i, g := range groups {
		verdicts[i] = judge.Check(g.events, ourTestOfRaft, reported, tolerated...)
		if s.service && !s.sharded {
			verdicts[i].CheckService(g.events)
		}

		earlier := failsBefore(verdicts[i].Failure, verdicts[shown].Failure)
		later := failsBefore(verdicts[shown].Failure, verdicts[i].Failure)
		if earlier || (!later && len(g.events) > len(groups[shown].events)) {
			shown = i
		}
	}
	return withChecksOf(verdicts[shown], verdicts...), shown
}

// failsBefore orders failures by time, with nil last. At one instant, that of a server precedes that of the test.
func failsBefore(a, b *judge.Failure) bool {
	if a == nil || b == nil {
		return a != nil
	}
	if a.At != b.At {
		return a.At < b.At
	}
	return a.Server != tape.None && b.Server == tape.None
}

// withChecksOf returns a verdict with the failure of v, and with the checks, unread fields and warnings of all parts.
// v must be one of the parts.
func withChecksOf(v judge.Verdict, parts ...judge.Verdict) judge.Verdict {
	v.Judged = nil
	v.Unread = nil
	v.UnreadLog = ""
	v.Warnings = nil
	for _, part := range parts {
		v.Judged = union(v.Judged, part.Judged)
		v.Unread = union(v.Unread, part.Unread)
		v.UnreadLog = cmp.Or(v.UnreadLog, part.UnreadLog)
		v.Warnings = append(v.Warnings, part.Warnings...)
		v.Warned = v.Warned || part.Warned
	}
	return v
}

// judgeShards adds the verdict on the clerks of a sharded service to the results of judgeEachGroup. It judges them on
// the whole tape, because a key moves between groups. It stops at the failure of Raft, so its own takes precedence.
//
// ofRaft and the result count the events of one group. If a group has the events 2 and 3 of the whole tape, from 0,
// its EventsUntilFailure of 1 is 3 there. countOnWholeTape converts in this direction, and localize converts back.
func judgeShards(whole []tape.Event, groups []*group, ofRaft judge.Verdict, shown int) (judge.Verdict, int) {
	ofClerks := judge.Verdict{EventsUntilFailure: len(whole), Tolerance: ofRaft.Tolerance}
	if ofRaft.Failure != nil {
		ofClerks.EventsUntilFailure = groups[shown].countOnWholeTape(ofRaft.EventsUntilFailure)
	}
	ofClerks.CheckService(whole)
	// With shards, only the course's own test checks progress.
	ofClerks.Judged = slices.DeleteFunc(ofClerks.Judged, func(p string) bool { return p == job.Progress })

	if ofClerks.Failure == nil {
		return withChecksOf(ofRaft, ofRaft, ofClerks), shown
	}
	groups[ofClerks.Group].localize(&ofClerks, whole)
	return withChecksOf(ofClerks, ofRaft, ofClerks), ofClerks.Group
}

// groupLine returns a line of evidence like `in Raft group 2 of 3, whose S1 the tester calls "server-1-0"`.
func groupLine(s spec, f *judge.Failure, groups []*group, shown int) job.Line {
	where := "the recording shows "
	if f.Server != tape.None {
		where = "in "
	}

	name := groups[shown].name
	line := fmt.Sprintf("Raft group %d of %d", shown+1, len(groups))
	if gid, ok := job.GID(name); ok && s.sharded {
		line = fmt.Sprint("group ", gid)
	}
	if name != "" {
		line += fmt.Sprintf(", whose S1 the tester calls %q", name)
	}
	return job.Line{Text: where + line, NamesServer: name != ""}
}

// unfinished reports whether a limit of virtual time, processor time or events has ended a run.
func unfinished(f *job.Finding) bool {
	outOfVirtualTime := f.Rule == job.CourseTest && !f.FromTest
	return outOfVirtualTime || f.Rule == job.TimeLimit || f.Rule == job.EventLimit
}
