package probe

import (
	"fmt"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// This file replaces the functions that exit the process, so that the tape records why and where.

// Exit replaces os.Exit.
func Exit(status int) { reportExit(fmt.Sprintf("os.Exit(%d)", status)) }

// Fatal replaces log.Fatal.
func Fatal(a ...any) { reportExit("log.Fatal: " + fmt.Sprint(a...)) }

// Fatalf replaces log.Fatalf.
func Fatalf(format string, a ...any) { reportExit("log.Fatal: " + fmt.Sprintf(format, a...)) }

// Fatalln replaces log.Fatalln.
func Fatalln(a ...any) { reportExit("log.Fatal: " + fmt.Sprintln(a...)) }

// reportExit fails the run. The course's tester also uses log.Fatal to fail a test, so the call site determines whether
// the student's code is blamed.
func reportExit(message string) {
	currentServer().blockIfPausedOrCrashed(true) // a crashed server can no longer end the run

	calls := caller(1).studentCalls()
	f := job.Finding{Rule: job.Exit, Text: "Your code ended the process with ", Lines: []job.Line{{Site: calls}}}
	if thisJob.Course && len(calls) == 0 {
		f = job.Finding{Rule: job.CourseTest, Text: "The tester ended the process with "}
	}
	oneLine := strings.Join(strings.Fields(truncate(message, maxLine)), " ")
	f.AddMessage(oneLine)
	failAfterStep(f)
}
