package lab

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/internal/worker"
)

// sampleOf returns the trace of a test in which a student's functions run. Each is "NAME:LINE", the outermost first.
func sampleOf(calls string) string {
	trace := "raftarium/tests/exercises/internal/spy.(*Probe).Step(0x1)\n\t/src/probe.go:9 +0x1\n" +
		"raftarium/tests/exercises/lab.(*Exercise).play(0x1)\n\t/src/play.go:9 +0x1\n" +
		"main.main()\n\t/src/main.go:9 +0x1\n"
	for call := range strings.FieldsSeq(calls) {
		function, line, _ := strings.Cut(call, ":")
		if !strings.Contains(function, ".") {
			function = "main." + function
		}
		trace = fmt.Sprintf("%s(0x1)\n\t/src/node.go:%s +0x1\n%s", function, line, trace)
	}
	return "goroutine 7 [running]:\nmain.other(0x1)\n\t/src/node.go:1 +0x1\n\ngoroutine 1 [runnable]:\n" + trace
}

func TestATimeLimitNamesTheFunctionThatStaysOnTheStack(t *testing.T) {
	for _, c := range []struct {
		name   string
		stacks []string
		want   string
	}{
		{"callee returns", []string{"Step:1 loop:20 others:30", "Step:1 loop:20"}, "node.go:20, in loop"},
		{"different callees", []string{"Step:1 loop:20 others:30", "Step:1 loop:20 termAt:40"}, "node.go:20, in loop"},
		{"same callee from different lines", []string{"Step:1 loop:20 others:30", "Step:1 loop:21 others:30"}, "node.go:20, in loop"},
		{"inside a library call", []string{"Step:1 loop:20 slices.Sort:5", "Step:1 loop:20 slices.Sort:5"}, "node.go:20, in loop"},
		{"callback from a library", []string{"Step:1 slices.SortFunc:5 loop:20", "Step:1 slices.SortFunc:5 loop:22"}, "node.go:20, in loop"},
		{"blocked on one line", []string{"Step:1 blocks:20", "Step:1 blocks:20"}, "node.go:20, in blocks"},
		{"no common function", []string{"Step:1 slow:20", "Clone:50"}, "node.go:20, in slow"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var samples []string
			for _, stack := range c.stacks {
				samples = append(samples, sampleOf(stack))
			}
			if got, want := tooSlow(1, samples).Dies, " Your code was last seen at "+c.want; !strings.HasSuffix(got, want) {
				t.Errorf("for the stacks %q (function:line, outermost first), got the message %q, want the suffix %q", c.stacks, got, want)
			}
		})
	}
}

func TestATimeLimitNamesNoFunctionOfTheHarness(t *testing.T) {
	for _, folder := range []string{"netsim/cluster/hunt", "netsim/cluster/check", "tests/internal/driver", "tests/exercises/03-persistence/exam"} {
		sample := sampleOf(module + "/" + folder + ".run:154")
		expect.Contains(t, "the time limit's message for a stack in the harness package "+folder, tooSlow(1, []string{sample}).Dies, "None of your functions")
	}
}

func TestARecursionIsNamedByItsRepeatedCalls(t *testing.T) {
	const overflow = "runtime: goroutine stack exceeds 1000000000-byte limit\nfatal error: stack overflow\n"
	for _, c := range []struct{ name, heading, stack, want string }{
		{"one function", worker.DeepStackHeading, "Step:1 last:9 last:9 last:9", "the call at node.go:9, in last"},
		{"a helper on top", worker.DeepStackHeading, "Step:1 send:9 send:9 send:9 send:8 termAt:3", "the call at node.go:9, in send"},
		{"two functions", overflow, "pong:7 ping:5 pong:7 ping:5 pong:7 ping:5", "the calls at node.go:5, in ping; and node.go:7, in pong"},
		{"inside a library", overflow, "Step:1 fmt.print:2 fmt.print:2 fmt.print:2", "A call at node.go:1, in Step, recursed"},
		{"an ordinary panic", "panic: oh no\n", "Step:1 last:9 last:9 last:9", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, trace, _ := strings.Cut(sampleOf(c.stack), "\n\n")
			got := explainRecursion("the student's output" + c.heading + trace)
			if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
				t.Errorf("for the stack %q (function:line, outermost first), got %q, want a sentence with %q", c.stack, got, c.want)
			}
		})
	}
}
