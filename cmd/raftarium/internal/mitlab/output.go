package mitlab

import (
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// tail keeps the end of an output.
type tail []byte

func (t *tail) Write(b []byte) (int, error) {
	const kept = 1 << 20
	if *t = append(*t, b...); len(*t) > 2*kept {
		*t = slices.Delete(*t, 0, len(*t)-kept)
	}
	return len(b), nil
}

// death explains why a process has ended before its run.
func (r *runner) death(output, status string) *job.Finding {
	if _, report, ok := strings.Cut(output, "WARNING: DATA RACE\n"); ok {
		f := &job.Finding{Rule: job.Unsupported, Text: "The race detector reports a race outside your code."}
		accesses := strings.Split(report, "\n\n")
		for _, access := range accesses[:min(2, len(accesses))] {
			kind, _, _ := strings.Cut(access, " at ")
			line := job.Line{Text: strings.ToLower(kind), Site: r.files().Site(job.Stack(access), 2)}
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
	site := r.files().Site(job.Stack(stack), 4)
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
func (r *runner) testerPanic(message string, stack []job.Frame) *job.Finding {
	const mostLines = 4
	var lines, courseLines []job.Line // courseLines omits the probe
	inProbe := false                  // the innermost line is in the probe
	for _, frame := range stack {
		name, ok := strings.CutPrefix(frame.File, r.files().Root+"/")
		if frame.Function == "panic" { // the calls so far are deferred ones, which run during the panic
			lines, courseLines, inProbe = nil, nil, false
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
	if !usesNil || inProbe || len(courseLines) == 0 || r.CoursePackage == "" {
		f := &job.Finding{Rule: job.Unsupported, Text: "The tester panics outside your code: ", Lines: lines[:min(len(lines), mostLines)]}
		f.AddMessage(message)
		return f
	}
	f := &job.Finding{Rule: job.CourseTest, Text: "The test panics at a nil pointer, outside your code."}
	for _, line := range courseLines[:min(len(courseLines), mostLines)] {
		f.Lines = append(f.Lines, job.Line{Text: "in the test", Site: line.Site})
	}
	sites := r.Tree.ReturnOnlyNil(r.CoursePackage)
	if len(sites) > 0 {
		f.Text = "The test has used a nil, probably one that your code returned. A function of the skeleton does so until you write it."
	}
	for _, site := range sites {
		f.Lines = append(f.Lines, job.Line{Text: "always returns nil", Site: job.Site{site}})
	}
	return f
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
