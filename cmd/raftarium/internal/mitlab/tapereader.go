package mitlab

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/cpu"
	"raftarium/netsim/cluster/recording/tape"
)

// tapeReader reads what the process of a run has left: its tape and its output.
type tapeReader struct {
	tree          *build.Tree
	coursePackage string        // see Options.CoursePackage
	withoutRaft   bool          // the lab has only one server
	timeLimit     time.Duration // see Options.Time
	hasWarnFlag   bool          // the user has named a rule with --warn
}

// wholeTape has the observations of a process, for all its Raft groups.
type wholeTape struct {
	events   []tape.Event
	length   time.Duration // in virtual time
	reported *job.Finding  // nil if the test has passed; otherwise events has a Found for it
}

// addFailure ends the tape with a failure. A panic belongs to the server of its goroutine.
func (w *wholeTape) addFailure(f *job.Finding, output string) {
	// The event only gives the time and the server. Its Finding is empty, because the judge gets f as an argument.
	e := tape.Event{Kind: tape.Found, At: w.length, Server: tape.None, Finding: new(tape.Finding)}
	w.reported = f

	_, stack := crash(output)
	if globalID, ok := job.Labeled(stack); ok && f.Rule == job.Panic {
		group, server := globalID/tape.MaxServers, globalID%tape.MaxServers
		e.Server = server
		f.Text = job.Name(e.Server) + " panics: " + f.Text
		f.NamesServer = true
		if slices.ContainsFunc(w.events, isGroupRemark) { // the next event belongs to the group that this remark names
			w.events = append(w.events, tape.Event{Kind: tape.Remark, Server: tape.None, N: group, Text: job.GroupRemark})
		}
	}
	w.events = append(w.events, e)
}

// readTape gives one form to the three ways in which a process can fail: it dies, the probe ends it, or a test of
// the course fails.
func (r tapeReader) readTape(p *process) (w wholeTape, err error) {
	events, end := p.events()
	w.events = events
	if end != nil {
		w.length = end.At
	} else if len(events) > 0 {
		w.length = events[len(events)-1].At
	}

	switch {
	case end == nil:
		w.addFailure(r.failureOfProcess(events, p), p.output)
	case end.Kind == tape.Found:
		w.reported, err = r.failureOfProbe(end, p)
	case end.N != 0: // the test has finished, but failed
		w.addFailure(r.failureOfCourseTest(events, p), p.output)
	}
	return w, err
}

// failureOfProcess explains a process that has died before the end of its test.
func (r tapeReader) failureOfProcess(events []tape.Event, p *process) *job.Finding {
	if p.timedOut {
		const text = "The run has got too little processor time within %v by the clock. The machine may be overloaded or paused."
		return &job.Finding{Rule: job.TimeLimit, Text: fmt.Sprintf(text, cpu.ClockLimit(r.timeLimit))}
	}
	f := r.death(p.output, p.exit)
	f.InUnrecordedStep = !hasStatesOfPanic(events)
	return f
}

// failureOfProbe decodes the failure with which the probe has ended a run. The probe reports an endless loop whenever
// virtual time stands still, but a real loop would have used the processor.
func (r tapeReader) failureOfProbe(found *tape.Event, p *process) (*job.Finding, error) {
	f, err := job.DecodeFinding(found)
	nearlyIdle := p.cpu < r.timeLimit/30 // less than a second, with the default limit
	if err == nil && f.Rule == job.EndlessLoop && nearlyIdle {
		f = &job.Finding{Rule: job.Unsupported, Text: "Virtual time has stood still, but not because of a loop: your code waits for something in real time."}
	}
	return f, err
}

// failureOfCourseTest quotes a failed test of the course. A report shows it only if the judge finds no earlier failure.
func (r tapeReader) failureOfCourseTest(events []tape.Event, p *process) *job.Finding {
	text := "The test fails. Our checks have found no violation."
	if r.hasWarnFlag {
		text = "The test fails. Our checks have found no violation that --warn does not name."
	}
	return &job.Finding{Rule: job.CourseTest, Text: text, FromTest: true, Lines: job.ReadLines(testerMessages(p.output, events))}
}

// death explains why a process has ended before its run.
func (r tapeReader) death(output, status string) *job.Finding {
	if _, report, ok := strings.Cut(output, "WARNING: DATA RACE\n"); ok {
		f := &job.Finding{Rule: job.Unsupported, Text: "The race detector reports a race outside your code."}
		accesses := strings.Split(report, "\n\n")
		for _, access := range accesses[:min(2, len(accesses))] {
			kind, _, _ := strings.Cut(access, " at ")
			line := job.Line{Text: strings.ToLower(kind), Site: jobTree(r.tree).Site(job.Stack(access), 2)}
			if len(line.Site) > 0 {
				f.Rule, f.Text = job.DataRace, "Two goroutines use the same variable without synchronization, and one of them writes it."
			} else {
				line.Text += ": in the tester"
			}
			f.Lines = append(f.Lines, line)
		}
		return f
	}
	message, stack := crash(output)
	if message == "" {
		return &job.Finding{Rule: job.Unsupported, Text: "The test program has ended early (" + status + ").", Lines: job.ReadLines(lastLines(output, 3))}
	}
	f := &job.Finding{Rule: job.Panic}
	f.AddMessage(message)
	site := jobTree(r.tree).Site(job.Stack(stack), 4)
	for i, call := range site {
		line := job.Line{Site: job.Site{call}}
		if i > 0 {
			line.Kind = job.Caller
		}
		f.Lines = append(f.Lines, line)
	}
	switch {
	case strings.Contains(message, "out of memory") || strings.Contains(message, "cannot allocate"):
		f.Rule = job.MemoryLimit
	case strings.Contains(message, "synctest") || strings.Contains(message, "bubble"):
		f.Rule, f.Text = job.Unsupported, "Virtual time does not support subtests, or goroutines that start in init ("+message+")."
	case len(site) == 0:
		return r.testerPanic(message, job.Stack(stack))
	}
	return f
}

// testerPanic explains a panic whose stack has none of the student's code.
func (r tapeReader) testerPanic(message string, stack []job.Frame) *job.Finding {
	const mostLines = 4
	var lines, courseLines []job.Line // courseLines omits the probe
	inProbe := false                  // the innermost line is in the probe
	for _, frame := range stack {
		name, ok := strings.CutPrefix(frame.File, jobTree(r.tree).Root+"/")
		if frame.Function == "panic" { // the calls so far are deferred ones, which run during the panic
			lines = nil
			courseLines = nil
			inProbe = false
		}
		if !ok {
			continue
		}
		line := job.Line{Site: job.Site{{File: name, Line: frame.Line}}}
		lines = append(lines, line)
		if !strings.HasPrefix(name, "labrpc/") {
			courseLines = append(courseLines, line)
		} else if len(courseLines) == 0 {
			inProbe = true
		}
	}
	usesNil := strings.Contains(message, "nil pointer dereference")
	if !usesNil || inProbe || len(courseLines) == 0 || r.coursePackage == "" {
		f := &job.Finding{Rule: job.Unsupported, Text: "The tester panics outside your code: ", Lines: lines[:min(len(lines), mostLines)]}
		f.AddMessage(message)
		return f
	}
	f := &job.Finding{Rule: job.CourseTest, Text: "The test panics at a nil pointer, outside your code."}
	for _, line := range courseLines[:min(len(courseLines), mostLines)] {
		f.Lines = append(f.Lines, job.Line{Text: "in the test", Site: line.Site})
	}
	sites := r.tree.ReturnOnlyNil(r.coursePackage)
	if len(sites) > 0 {
		f.Text = "The test has used a nil, probably one that your code returned. A function of the skeleton does so until you write it."
	}
	for _, site := range sites {
		f.Lines = append(f.Lines, job.Line{Text: "always returns nil", Site: job.Site{site}})
	}
	return f
}

// hasStatesOfPanic reports whether the probe has recorded the states of the servers at a panic.
func hasStatesOfPanic(events []tape.Event) bool {
	return slices.ContainsFunc(events, func(e tape.Event) bool { return e.Kind == tape.Remark && e.Text == job.PanicRemark })
}

// crash returns the message of a panic or a fatal error, or "", and the stack of its goroutine.
func crash(output string) (message, stack string) {
	m := regexp.MustCompile(`(?m)^(?:panic|fatal error): `).FindStringIndex(output)
	if m == nil {
		return "", ""
	}
	message, stack, _ = strings.Cut(output[m[1]:], "\ngoroutine ")
	for _, end := range []string{" [recovered", "\n[signal ", "\nruntime stack:"} {
		message, _, _ = strings.Cut(message, end)
	}
	stack, _, _ = strings.Cut(stack, "\n\n")
	return strings.Join(strings.Fields(message), " "), stack
}

func lastLines(text string, n int) []string {
	lines := strings.Split(strings.TrimSpace(text[max(len(text)-1000, 0):]), "\n")
	return lines[max(len(lines)-n, 0):]
}
