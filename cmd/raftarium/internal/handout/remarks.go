package handout

import (
	"fmt"
	"io"
	"strings"

	"raftarium/cmd/raftarium/internal/checkout"
	"raftarium/tests/exercises/syllabus"
)

// writeRemarks tells the teacher in which ways a handout may differ from their intention. The most urgent
// remark is the last one. root and with are as for [Write], and outdated is the error of [checkout.CheckProgram].
func writeRemarks(w io.Writer, root string, with []int, outdated error) {
	if len(with) > 0 {
		fmt.Fprint(w, "note: if your students already have a handout, this one would replace their work.\n"+
			"Give them only reference, course and README.md from its folder tests/exercises.\n")
	}
	for _, number := range with {
		if e := syllabus.Numbered(number); e.Continues != "" && e.Part == "" {
			fmt.Fprintf(w, "note: raftarium has no solution of %s, so reference/%[1]s has only the\n"+
				"solution of %s. Replace these files with your own solution.\n", e.Name, e.Continues)
		}
	}
	if edited := checkout.Edited(root, ""); len(edited) > 0 {
		fmt.Fprintf(w, "note: files of exercises were edited in this checkout, and were handed out as they are: %s\n",
			strings.Join(edited, ", "))
	}

	if outdated != nil {
		fmt.Fprintf(w, "warning: %v\n", outdated)
	}
	if outdated != nil && len(with) > 0 {
		fmt.Fprintln(w, "warning: the solutions of --with come from this program, so they lack any edits of yours.")
	}
	for _, name := range checkout.Unlisted(root) {
		fmt.Fprintf(w, "warning: the handout lacks %s, because this program does not know it.\n"+
			"List the exercise in the packages syllabus and catalog, build raftarium again,\n"+
			"and write a new handout. See docs/own-exercises.md.\n", name)
	}
}
