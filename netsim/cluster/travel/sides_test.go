package travel

import (
	"strings"
	"testing"
)

func TestAnUndonePartitionIsNamedByItsChange(t *testing.T) {
	const first = "partition s1 s2 c1 | s3 s4 s5 c2"
	for _, c := range []struct {
		lines []string
		want  string
	}{
		{[]string{first}, "the network had been partitioned"},
		{[]string{first, "heal", "partition s1 | s2"}, "the network had been partitioned"},
		{[]string{first, "partition s3 s4 s5 | s1 s2 c1 c2"}, "C2 had changed sides"},
		{[]string{first, "crash s4", "partition s1 s2 s3 c1 | s4 s5 c2"}, "S3 had changed sides"},
		{[]string{first, "partition s1 s3 c1 | s2 s4 s5 c2"}, "the partition had changed"},
		{[]string{"isolate s1", "partition s1 s2 | s3 s4 s5"}, "the partition had changed"},
	} {
		t.Run(strings.Join(c.lines, "; "), func(t *testing.T) {
			r := play(open(t, "clients 2"), second)
			for _, line := range c.lines {
				act(t, r, line)
			}
			old := r.Current()
			equal(t, "Undo of the last partition succeeds", r.Undo(), true)
			equal(t, "name of the future that keeps the undone partition", r.Name(old), "what if "+c.want)
		})
	}
}
