package lab

import (
	"fmt"
	"io"
	"strings"

	"raftarium/cmd/raftarium/failure"
)

// PrintLine writes the first line of [Print]: the points and the requirement.
func PrintLine(w io.Writer, res *Result) {
	mark := "ok  "
	if !res.Passed {
		mark = "FAIL"
	}
	fmt.Fprintf(w, "%s  %2d/%-2d  %s: %s", mark, res.Points, res.Of, res.Name, res.What)
	if res.Section != "" {
		fmt.Fprintf(w, " (%s)", res.Section)
	}
	fmt.Fprintln(w)
}

// Print writes a result as text for people.
func Print(w io.Writer, res *Result) {
	PrintLine(w, res)
	if res.Passed {
		return
	}
	if res.Seed != 0 {
		fmt.Fprintf(w, "      seed %d: ", res.Seed)
	} else {
		fmt.Fprint(w, "      ")
	}
	fmt.Fprintln(w, strings.TrimSpace(res.Reason))
	if res.Replay != "" {
		fmt.Fprintf(w, "      see it: %s\n", res.Replay)
		if offer := res.Offer(); offer != "" {
			fmt.Fprintf(w, "      %s\n", offer)
		}
		if told := res.told(); told != "" {
			fmt.Fprintf(w, "      have it told: %s\n", told)
		}
		for file := range strings.Lines(res.Drawn) {
			fmt.Fprintf(w, "      picture: %s\n", strings.TrimSpace(file))
		}
		if res.Small != "" {
			fmt.Fprintf(w, "      (that run was made small: there, %s)\n", res.Small)
		}
	}
}

// moment returns the value of --at that opens the failure.
func (res *Result) moment() string {
	if res.Violation > 0 {
		return failure.At(res.Violation)
	}
	return res.At
}

// replayParts returns the program and the file in Replay. Both are "" if it has another form.
func (res *Result) replayParts() (program, file string) {
	shown, ok := strings.CutSuffix(res.Replay, " --at "+res.moment())
	if !ok {
		return "", ""
	}
	if program, file, ok = cutLast(shown, " '"); ok && strings.HasSuffix(file, "'") {
		return program, "'" + file // a name in quotes may contain spaces
	}
	program, file, _ = cutLast(shown, " ")
	return program, file
}

// Program returns the command that starts the student's program, or "" without a Replay.
func (res *Result) Program() string {
	program, _ := res.replayParts()
	return program
}

// Offer returns the line of a report with the link to the failure, or "" if there is no link.
func (res *Result) Offer() string {
	if res.Link == "" || res.Program() == "" {
		return ""
	}
	return failure.Offer(res.Program(), res.Link)
}

// told returns the command that shows the causes of the failure, "" if there is none.
func (res *Result) told() string {
	program, file := res.replayParts()
	if file == "" {
		return ""
	}
	return fmt.Sprintf("%s run %s --explain", program, file)
}

// Sum returns the total points of the results, and the maximum.
func Sum(results []Result) (points, of int) {
	for i := range results {
		points, of = points+results[i].Points, of+results[i].Of
	}
	return points, of
}
