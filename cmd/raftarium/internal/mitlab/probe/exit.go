package probe

import (
	"fmt"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Exit replaces os.Exit.
func Exit(status int) { exit(fmt.Sprintf("os.Exit(%d)", status)) }

// Fatal replaces log.Fatal.
func Fatal(a ...any) { exit("log.Fatal: " + fmt.Sprint(a...)) }

// Fatalf replaces log.Fatalf.
func Fatalf(format string, a ...any) { exit("log.Fatal: " + fmt.Sprintf(format, a...)) }

// Fatalln replaces log.Fatalln.
func Fatalln(a ...any) { exit("log.Fatal: " + fmt.Sprintln(a...)) }

func exit(how string) {
	running().gate(true)
	how = strings.Join(strings.Fields(how[:min(len(how), maxLine)]), " ")
	f := job.Finding{Rule: job.CourseTest, Text: "The tester ends the process with "}
	if at := caller(1).calls(); len(at) > 0 || !task.Course {
		f = job.Finding{Rule: job.Exit, Text: "Your code ends the process with ", Lines: []job.Line{{Site: at}}}
	}
	f.AddMessage(how)
	abort(f)
}

// abort ends the run with a failure, after the scheduler has recorded the current step.
func abort(f job.Finding) {
	server := tape.None
	if l := running(); l.visible() {
		server = l.member
	}
	mu.Lock()
	if !started.Load() {
		fail(server, f)
	}
	soon(func() { fail(server, f) })
	mu.Unlock()
	select {}
}
