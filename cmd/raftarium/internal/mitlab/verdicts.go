package mitlab

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/cmd/raftarium/internal/mitlab/judge/service"
	"raftarium/netsim/cluster/recording/tape"
)

// This file merges the verdicts on a run's Raft groups. A report shows one group's failure and events, but lists every
// group's checks and warnings.

// judgeRun returns the verdict on a run and the group whose events it refers to. tolerated lists the --warn rules.
func judgeRun(s runSpec, whole wholeTape, groups []*group, tolerated []string) (judge.Verdict, *group) {
	v, shown := judgeEachGroup(s, groups, whole.reported, tolerated)
	if s.sharded {
		v, shown = judgeShards(whole.events, groups, v, shown)
	}

	if f := v.Failure; f != nil {
		allClerksObserved := s.service && (s.sharded || len(groups) == 1)
		if allClerksObserved && wasCutShort(f.Finding) {
			f.Finding.Lines = append(service.Overdue(whole.events, f.At), f.Finding.Lines...)
		}
		if len(groups) > 1 {
			f.Finding.Lines = append(f.Finding.Lines, groupLine(s, f, groups, shown))
		}
	}
	return v, groups[shown]
}

// judgeEachGroup checks each group separately, and returns the verdict and index of the first to fail. Ties go to the
// group with the most events.
func judgeEachGroup(s runSpec, groups []*group, reported *job.Finding, tolerated []string) (v judge.Verdict, shown int) {
	isOurRaftTest := !s.course && !s.service
	verdicts := make([]judge.Verdict, len(groups))
	for i, g := range groups {
		verdicts[i] = judge.Check(g.events, isOurRaftTest, reported, tolerated...)
		if s.service && !s.sharded {
			service.Check(&verdicts[i], g.events)
		}

		earlier := failsBefore(verdicts[i].Failure, verdicts[shown].Failure)
		later := failsBefore(verdicts[shown].Failure, verdicts[i].Failure)
		if earlier || (!later && len(g.events) > len(groups[shown].events)) {
			shown = i
		}
	}
	return withMergedChecks(verdicts[shown], verdicts...), shown
}

// failsBefore orders failures by time, with nil last. On a tie, a server's failure precedes the test's.
func failsBefore(a, b *judge.Failure) bool {
	if a == nil || b == nil {
		return a != nil
	}
	if a.At != b.At {
		return a.At < b.At
	}
	return a.Server != tape.None && b.Server == tape.None
}

// withMergedChecks returns v with the combined checks, unread fields and warnings of parts, which must include v.
func withMergedChecks(v judge.Verdict, parts ...judge.Verdict) judge.Verdict {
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

// judgeShards adds the verdict on a sharded service's clerks to judgeEachGroup's results. It uses the whole tape,
// because keys move between groups. It stops at any Raft failure, so a failure that it finds takes precedence.
//
// raftVerdict and the result count events within one group. If a group holds events 2 and 3 of the whole tape
// (0-based), an EventsUntilFailure of 1 corresponds to 3 on the whole tape. countOnWholeTape converts in that
// direction, and localize converts back.
func judgeShards(whole []tape.Event, groups []*group, raftVerdict judge.Verdict, shown int) (judge.Verdict, int) {
	clerkVerdict := judge.Verdict{EventsUntilFailure: len(whole), Tolerance: raftVerdict.Tolerance}
	if raftVerdict.Failure != nil {
		clerkVerdict.EventsUntilFailure = groups[shown].countOnWholeTape(raftVerdict.EventsUntilFailure)
	}
	service.Check(&clerkVerdict, whole)
	// With shards, only the course's own test checks progress.
	clerkVerdict.Judged = slices.DeleteFunc(clerkVerdict.Judged, func(p string) bool { return p == job.Progress })

	if clerkVerdict.Failure == nil {
		return withMergedChecks(raftVerdict, raftVerdict, clerkVerdict), shown
	}
	groups[clerkVerdict.Group].localize(&clerkVerdict, whole)
	return withMergedChecks(clerkVerdict, raftVerdict, clerkVerdict), clerkVerdict.Group
}

// groupLine returns a line of evidence like `in Raft group 2 of 3, whose S1 the tester calls "server-1-0"`.
func groupLine(s runSpec, f *judge.Failure, groups []*group, shown int) job.Line {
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

// wasCutShort reports whether the run hit a limit on virtual time, CPU time or events.
func wasCutShort(f *job.Finding) bool {
	outOfVirtualTime := f.Rule == job.CourseTest && !f.FromTest
	return outOfVirtualTime || f.Rule == job.TimeLimit || f.Rule == job.EventLimit
}
