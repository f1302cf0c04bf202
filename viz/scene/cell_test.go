package scene

import "testing"

func TestEntriesWithDifferentCommandsAreNotTheSame(t *testing.T) {
	for other, want := range map[string]string{"1:x=a": "the same", "1:x=b": "same term, other command"} {
		v := emptyView(2, 0)
		v.log(1, log("1:x=a"), 0)
		v.log(2, log(other), 0)
		f := Frame{View: &v.v}
		f.inspector().describeCell(v.server(1), 1)
		if rows := f.Scratch.inspector.rows; rows[len(rows)-1].value != want {
			t.Errorf("%s: got %q, want %q", other, rows[len(rows)-1].value, want)
		}
	}
}
