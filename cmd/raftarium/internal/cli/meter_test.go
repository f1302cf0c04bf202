package cli

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
)

// countSpaces replaces each run of spaces with its length, so that nobody has to count them in a failure.
func countSpaces(text string) string {
	return regexp.MustCompile(`  +`).ReplaceAllStringFunc(text, func(run string) string { return fmt.Sprintf("<%d spaces>", len(run)) })
}

func TestProgressAppearsOnTerminalsOnlyAndIsRemoved(t *testing.T) {
	start := time.Unix(1000, 0)
	run := func(on bool, after time.Duration) string {
		var b strings.Builder
		m := meter{w: &b, enabled: on, start: start}
		m.Show(start.Add(after), 90e9, 600e9, 1234)
		m.Show(start.Add(after+meterInterval/2), 91e9, 600e9, 1235) // too soon for an update
		m.Stop()
		m.Stop()
		return b.String()
	}
	expect.Equal(t, "progress without a terminal", run(false, time.Hour), "")
	expect.Equal(t, "progress on a terminal before meterDelay has passed", run(true, meterDelay/2), "")
	empty := "\r" + strings.Repeat(" ", 79) + "\r"
	want := empty + "1m30s of 10m0s, 1234 events, 90 times real time" + empty
	expect.Equal(t, "progress after a second on a terminal, shown once and cleared once", countSpaces(run(true, time.Second)), countSpaces(want))
}

func TestALineOfProgressFitsItsRow(t *testing.T) {
	for _, c := range []struct {
		line  string
		width int
		want  string
	}{
		{"1m30s of 2h0m0s, 1234 events, 90 times real time", 48, "1m30s of 2h0m0s, 1234 events, 90 times real time"},
		{"1m30s of 2h0m0s, 1234 events, 90 times real time", 47, "1m30s of 2h0m0s, 1234 events"},
		{"1m30s of 2h0m0s, 1234 events, 90 times real time", 20, "1m30s of 2h0m0s"},
		{"1m30s of 2h0m0s, 1234 events, 90 times real time", 5, "1m30s"},
		{"1m30s", 0, ""},
		{"1m30s", -3, ""},
		{"3 of 9: 王小明 01-election", 13, "3 of 9: 王小"},
		{"3 of 9: 王小明 01-election", 12, "3 of 9: 王小"},
		{"3 of 9: 王小明 01-election", 11, "3 of 9: 王"},
		{"3 of 9: José 01-election", 12, "3 of 9: José"},
		{"3 of 9: Jose\u0301 01-election", 12, "3 of 9: Jose\u0301"},
		{"3 of 9: a\x1b[2J\nb", 80, "3 of 9: a?[2J?b"},
		{"3 of 9: \xff", 80, "3 of 9: \uFFFD"},
	} {
		if got := fitRow(c.line, c.width); got != c.want {
			t.Errorf("fitRow(%q, %d) = %q, want %q", c.line, c.width, got, c.want)
		}
	}
}
