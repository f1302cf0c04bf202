package expect

import (
	"fmt"
	"testing"
)

// recorder collects the messages of failed checks.
type recorder struct{ output string }

func (r *recorder) Helper() {}

func (r *recorder) Errorf(format string, args ...any) { r.output += fmt.Sprintf(format, args...) }

func TestOnlyAFailedCheckReportsBothValues(t *testing.T) {
	tests := []struct {
		name  string
		check func(T) bool
		want  string
	}{
		{"equal numbers", func(t T) bool { return Equal(t, "term", 2, 2) }, ""},
		{"different numbers", func(t T) bool { return Equal(t, "term", 3, 2) }, "term: got 3, want 2"},
		{"different strings", func(t T) bool { return Equal(t, "x", "", "a") }, `x: got "", want "a"`},
		{"equal slices", func(t T) bool { return DeepEqual(t, "log", []int{1}, []int{1}) }, ""},
		{"nil and empty slice", func(t T) bool { return DeepEqual(t, "log", nil, []int{}) }, "log:\n got nil\nwant []"},
		{"right length", func(t T) bool { return Len(t, "votes", []int{7}, 1) }, ""},
		{"wrong length", func(t T) bool { return Len(t, "votes", []int{7}, 2) }, "votes: got 1 ([7]), want 2"},
		{"all parts present", func(t T) bool { return Contains(t, "x", "ab", "a", "b") }, ""},
		{"second part missing", func(t T) bool { return Contains(t, "x", "ab", "a", "c") }, "x: want \"c\" in it, got:\nab"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			var r recorder
			passed := tt.check(&r)

			if r.output != tt.want {
				t.Errorf("the check's failure message (empty if it passes): got %q, want %q", r.output, tt.want)
			}
			if want := tt.want == ""; passed != want {
				t.Errorf("the check's return value: got %v, want %v", passed, want)
			}
		})
	}
}
