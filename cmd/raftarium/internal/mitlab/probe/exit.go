package probe

import (
	"fmt"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Exit replaces os.Exit.
func Exit(status int) { reportExit(fmt.Sprintf("os.Exit(%d)", status)) }

// Fatal replaces log.Fatal.
func Fatal(a ...any) { reportExit("log.Fatal: " + fmt.Sprint(a...)) }

// Fatalf replaces log.Fatalf.
func Fatalf(format string, a ...any) { reportExit("log.Fatal: " + fmt.Sprintf(format, a...)) }

// Fatalln replaces log.Fatalln.
func Fatalln(a ...any) { reportExit("log.Fatal: " + fmt.Sprintln(a...)) }

func reportExit(how string) {
	currentServer().blockIfPausedOrCrashed(true)
	how = strings.Join(strings.Fields(how[:min(len(how), maxLine)]), " ")
	f := job.Finding{Rule: job.CourseTest, Text: "The tester ends the process with "}
	if at := caller(1).calls(); len(at) > 0 || !thisJob.Course {
		f = job.Finding{Rule: job.Exit, Text: "Your code ends the process with ", Lines: []job.Line{{Site: at}}}
	}
	f.AddMessage(how)
	failAfterStep(f)
}

// failAfterStep ends the run with a failure, after the scheduler has recorded the current step.
func failAfterStep(f job.Finding) {
	server := tape.None
	if l := currentServer(); l.isRecorded() {
		server = l.globalID
	}
	mu.Lock()
	if !started.Load() {
		failNow(server, f)
	}
	afterStep(func() { failNow(server, f) })
	mu.Unlock()
	select {}
}
