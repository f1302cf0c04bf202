package dialog_test

import (
	"testing"

	"raftarium/viz/internal/dialog"
	"raftarium/viz/internal/widget"
)

func TestParsePositionAcceptsCommonTimeAndEventFormats(t *testing.T) {
	for text, want := range map[string]widget.Visit{
		"2.1s": {At: 2.1e9}, "2.1": {At: 2.1e9}, " 2,1 S": {At: 2.1e9}, "1:30.5": {At: 90.5e9}, "0:01.755": {At: 1.755e9},
		"1:00:00": {At: 3600e9}, "750 ms": {At: 750e6}, "2 min": {At: 120e9}, "0": {}, "#1820": {Event: 1820}, "Event 7": {Event: 7},
	} {
		if got, err := dialog.ParsePosition(text); err != nil || got != want {
			t.Errorf("ParsePosition(%q) = %+v, %v, want %+v", text, got, err, want)
		}
	}
}

func TestParsePositionRejectsMalformedAndOutOfRangeInput(t *testing.T) {
	for _, text := range []string{"", "soon", "-1s", "#", "#1.5", "1,500ms", "25h", "1e99"} {
		if got, err := dialog.ParsePosition(text); err == nil {
			t.Errorf("ParsePosition(%q) = %+v, want an error", text, got)
		}
	}
}
