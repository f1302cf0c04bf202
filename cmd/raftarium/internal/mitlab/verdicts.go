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

// judgeGroups returns the verdict on a run, and the group to whose events it refers. o.events must be the whole tape.
// tolerated has the rules of --warn.
func (o *outcome) judgeGroups(groups []*group, tolerated []string) (v judge.Verdict, shown *group) {
	ourTestOfRaft := !o.course && !o.service
	verdicts := make([]judge.Verdict, len(groups))
	for i, g := range groups {
		verdicts[i] = judge.Check(g.events, ourTestOfRaft, o.reported, tolerated...)
		if o.service && !o.sharded {
			verdicts[i].CheckService(g.events)
		}
	}
	number := groupToShow(groups, verdicts)
	v = withChecksOf(verdicts[number], verdicts...)

	if o.sharded {
		ofService := judgeShards(o.events, v, groups[number])
		decisive := v
		if ofService.Failure != nil { // it precedes any failure of Raft
			number = ofService.Group
			groups[number].localize(&ofService, o.events)
			decisive = ofService
		}
		v = withChecksOf(decisive, v, ofService)
	}

	if f := v.Failure; f != nil {
		allClerksObserved := o.service && (o.sharded || len(groups) == 1)
		if allClerksObserved && unfinished(f.Finding) {
			f.Finding.Lines = append(judge.Overdue(o.events, f.At), f.Finding.Lines...)
		}
		if len(groups) > 1 {
			f.Finding.Lines = append(f.Finding.Lines, o.groupLine(f, groups, number))
		}
	}
	return v, groups[number]
}

// groupToShow returns the number of the group that fails first. In a tie, it prefers the one with the most events.
func groupToShow(groups []*group, verdicts []judge.Verdict) (best int) {
	for i, v := range verdicts {
		earlier := failsBefore(v.Failure, verdicts[best].Failure)
		later := failsBefore(verdicts[best].Failure, v.Failure)
		if earlier || (!later && len(groups[i].events) > len(groups[best].events)) {
			best = i
		}
	}
	return best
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

// judgeShards judges the clerks of a sharded service on the whole tape, because a key moves between groups. It stops
// at the failure of ofRaft, which refers to the events of shown.
func judgeShards(whole []tape.Event, ofRaft judge.Verdict, shown *group) judge.Verdict {
	v := judge.Verdict{EventsUntilFailure: len(whole), Tolerance: ofRaft.Tolerance}
	if ofRaft.Failure != nil {
		v.EventsUntilFailure = shown.countOnWholeTape(ofRaft.EventsUntilFailure)
	}
	v.CheckService(whole)
	// With shards, only the course's own test checks progress.
	v.Judged = slices.DeleteFunc(v.Judged, func(p string) bool { return p == job.Progress })
	return v
}

// groupLine returns a line of evidence like `in Raft group 2 of 3, whose S1 the tester calls "server-1-0"`.
func (o *outcome) groupLine(f *judge.Failure, groups []*group, shown int) job.Line {
	where := "the recording shows "
	if f.Server != tape.None {
		where = "in "
	}

	name := groups[shown].name
	line := fmt.Sprintf("Raft group %d of %d", shown+1, len(groups))
	if gid, ok := job.GID(name); ok && o.sharded {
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
