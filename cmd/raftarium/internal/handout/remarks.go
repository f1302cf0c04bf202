package handout

import (
	"fmt"
	"io"
	"strings"
)

// writeRemarks tells the teacher what the handout lacks, and how to give it out.
func writeRemarks(w io.Writer, p *plan) {
	if p.site == nil {
		fmt.Fprint(w, "note: the exercises refer to the book, and the README tells students to ask you for its address.\n"+
			"To link to it instead, publish the site from `raftarium web --out`, and give handout its address with --url.\n")
	}
	fmt.Fprint(w, "note: use the same version of raftarium for all of a course's handouts, solutions and updates.\n"+
		"Files from another version may not compile in your students' copies.\n")
	if len(p.solutions) > 0 || p.last != wholeCourse {
		fmt.Fprint(w, "note: if your students already have a handout, this one would replace their work.\n"+
			"Give them only reference, course and README.md from its tests/exercises folder.\n"+
			"For new exercises, see \"Hand out one week at a time\" in the manual's page on teaching.\n")
	}
	for _, e := range p.last.exercises() {
		if isTeacherAdded(e) {
			fmt.Fprintf(w, "note: students get these files from %s unchanged, so keep your solution elsewhere: %s\n",
				e.Name, strings.Join(filesIn(p.shipped, e), ", "))
		}
	}
	if len(p.leftOut) > 0 {
		fmt.Fprintf(w, "note: the handout leaves out the files below. If students need one, see \"What students get\" in the\n"+
			"manual's page on your own exercises, and run `go generate`.\n  %s\n", strings.Join(p.leftOut, "\n  "))
	}
}
