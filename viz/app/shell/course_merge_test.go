package shell

import (
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
)

func TestTwoWindowsMergeTheirProgress(t *testing.T) {
	o := Options{Host: &memory{values: map[string]string{}}}
	first, second := openWith(t, wide, o), openWith(t, wide, o)
	first.OpenAddress(link.Start{Open: "lesson-1"}.Encode(), true)
	first.moveToStep(2)
	second.OpenAddress(link.Start{Open: "lesson-2"}.Encode(), true)
	second.moveToStep(3)
	got := openWith(t, wide, o).progress.Lessons
	expect.Equal(t, "the stored step of lesson 1, from the first window", got["lesson-1"].Step, 2)
	expect.Equal(t, "the stored step of lesson 2, from the second window", got["lesson-2"].Step, 3)
}
