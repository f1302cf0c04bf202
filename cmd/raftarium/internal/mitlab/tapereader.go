package mitlab

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/host/cpu"
	"raftarium/netsim/cluster/recording/tape"
)

// tapeReader interprets a finished process's tape and output.
type tapeReader struct {
	tree          *build.Tree
	coursePackage string        // see Options.CoursePackage
	withoutRaft   bool          // the lab has only one server
	timeLimit     time.Duration // see Options.Time
	hasWarnFlag   bool          // the user passed --warn
}

// wholeTape holds a process's events for all its Raft groups.
type wholeTape struct {
	events   []tape.Event
	length   time.Duration // in virtual time
	reported *job.Finding  // nil if the test passed; otherwise events contains a matching Found
}

// addFailure appends f to the tape. A panic is attributed to the server that owns the goroutine.
func (w *wholeTape) addFailure(f *job.Finding, output string) {
	// The event supplies only the time and server. Its Finding is empty because judge.Check gets f as an argument.
	e := tape.Event{Kind: tape.Found, At: w.length, Server: tape.None, Finding: new(tape.Finding)}
	w.reported = f

	_, stack := parseCrash(output)
	if globalID, ok := job.Labeled(stack); ok && f.Rule == job.Panic {
		group, server := globalID/tape.MaxServers, globalID%tape.MaxServers
		e.Server = server
		f.Text = job.Name(e.Server) + " panicked: " + f.Text
		f.NamesServer = true
		if slices.ContainsFunc(w.events, isGroupRemark) { // the next event belongs to the group that this remark names
			w.events = append(w.events, tape.Event{Kind: tape.Remark, Server: tape.None, N: group, Text: job.GroupRemark})
		}
	}
	w.events = append(w.events, e)
}

// readTape decodes p's tape and normalizes the three ways a run can fail: the process dies, the probe stops it, or a
// course test fails.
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
		w.addFailure(r.processFailure(events, p), p.output)
	case end.Kind == tape.Found:
		w.reported, err = r.probeFailure(end, p)
	case end.N != 0: // the test finished but failed
		w.addFailure(r.courseTestFailure(events, p), p.output)
	}
	return w, err
}

// processFailure explains a process that died before its test finished.
func (r tapeReader) processFailure(events []tape.Event, p *process) *job.Finding {
	if p.timedOut {
		const text = "The run got too little processor time to finish within %v of real time. Your computer may be overloaded, or may have been asleep."
		return &job.Finding{Rule: job.TimeLimit, Text: fmt.Sprintf(text, cpu.ClockLimit(r.timeLimit))}
	}
	f := r.explainDeath(p.output, p.exit)
	f.InUnrecordedStep = !recordedPanicStates(events)
	return f
}

// probeFailure decodes the failure that made the probe stop the run. The probe reports an endless loop whenever virtual
// time stands still, so this also checks that the process really used CPU time.
func (r tapeReader) probeFailure(found *tape.Event, p *process) (*job.Finding, error) {
	f, err := job.DecodeFinding(found)
	nearlyIdle := p.cpu < r.timeLimit/30 // less than a second, with the default limit
	if err == nil && f.Rule == job.EndlessLoop && nearlyIdle {
		f = &job.Finding{Rule: job.Unsupported, Text: "Virtual time stopped advancing, but not because of a loop: your code was waiting for something in real time."}
	}
	return f, err
}

// courseTestFailure quotes a failed course test's messages. It's reported only if the checkers find no earlier failure.
func (r tapeReader) courseTestFailure(events []tape.Event, p *process) *job.Finding {
	text := "The test failed, but raftarium's checks found no violation."
	if r.hasWarnFlag {
		text = "The test failed, but raftarium's checks found no violation, apart from any that you named with --warn."
	}
	return &job.Finding{Rule: job.CourseTest, Text: text, FromTest: true, Lines: job.ReadLines(testerMessages(p.output, events))}
}

// explainDeath works out from a process's output why it died mid-run.
func (r tapeReader) explainDeath(output, status string) *job.Finding {
	if _, report, ok := strings.Cut(output, "WARNING: DATA RACE\n"); ok {
		f := &job.Finding{Rule: job.Unsupported, Text: "The race detector found a race outside your code."}
		accesses := strings.Split(report, "\n\n")
		for _, access := range accesses[:min(2, len(accesses))] {
			kind, _, _ := strings.Cut(access, " at ")
			line := job.Line{Text: strings.ToLower(kind), Site: jobTree(r.tree).Site(job.Stack(access), 2)}
			if len(line.Site) > 0 {
				f.Rule, f.Text = job.DataRace, "Two goroutines used the same variable without synchronization, and at least one of them wrote to it."
			} else {
				line.Text += ": in the tester"
			}
			f.Lines = append(f.Lines, line)
		}
		return f
	}
	message, stack := parseCrash(output)
	if message == "" {
		return &job.Finding{Rule: job.Unsupported, Text: "The test program ended early (" + status + ").", Lines: job.ReadLines(lastLines(output, 3))}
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
		f.Rule, f.Text = job.Unsupported, "raftarium's virtual time doesn't work with subtests, or with goroutines that start in init ("+message+")."
	case len(site) == 0:
		return r.testerPanic(message, job.Stack(stack))
	}
	return f
}

// testerPanic explains a panic whose stack has none of the student's code.
func (r tapeReader) testerPanic(message string, stack []job.Frame) *job.Finding {
	const maxLines = 4
	var lines, courseLines []job.Line // courseLines omits the probe
	inProbe := false                  // the innermost line is in the probe
	for _, frame := range stack {
		name, ok := strings.CutPrefix(frame.File, jobTree(r.tree).Root+"/")
		if frame.Function == "panic" { // the frames so far were deferred calls run by the panic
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
		f := &job.Finding{Rule: job.Unsupported, Text: "The tester panicked outside your code: ", Lines: lines[:min(len(lines), maxLines)]}
		f.AddMessage(message)
		return f
	}
	f := &job.Finding{Rule: job.CourseTest, Text: "The test panicked on a nil pointer, outside your code."}
	for _, line := range courseLines[:min(len(courseLines), maxLines)] {
		f.Lines = append(f.Lines, job.Line{Text: "in the test", Site: line.Site})
	}
	sites := r.tree.NilStubs(r.coursePackage)
	if len(sites) > 0 {
		f.Text = "The test panicked on a nil pointer, which your code probably returned. Some of the skeleton's functions return nil until you write them."
	}
	for _, site := range sites {
		f.Lines = append(f.Lines, job.Line{Text: "always returns nil", Site: job.Site{site}})
	}
	return f
}

// recordedPanicStates reports whether the probe recorded the servers' states during a panic.
func recordedPanicStates(events []tape.Event) bool {
	return slices.ContainsFunc(events, func(e tape.Event) bool { return e.Kind == tape.Remark && e.Text == job.PanicRemark })
}

// parseCrash extracts the message and goroutine stack of a panic or fatal error. Both are "" if there was none.
func parseCrash(output string) (message, stack string) {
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
