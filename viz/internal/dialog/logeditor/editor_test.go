package logeditor

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget/widgettest"
)

// typed returns an editor of two servers after some keys.
func typed(keys string) *Editor {
	var e Editor
	e.Load(script.Given{}, 2, script.Premises{})
	for key := range strings.SplitSeq(keys, "/") {
		e.Press(Key(key))
	}
	return &e
}

func TestKeysEditTheLogs(t *testing.T) {
	for keys, want := range map[string]string{
		"1/1/2/Enter/1":       "[[1 1 2] [1]]",
		"1/ /1/2":             "[[1 12] []]",
		"1/2/Backspace/3":     "[[1 3] []]",
		"1/2/Home/Delete":     "[[2] []]",
		"Enter/Enter/4":       "[[] [] [4]]",
		"1/Enter/-/Enter/-":   "[[1] [] []]",
		"1/1/0/Enter/1":       "[[1 10] [1]]",
		"1/1/ArrowLeft/1/0":   "[[1 10] []]",
		"1/0/Enter/-/Enter/9": "[[10] [] [9]]",
		"1/+":                 "[[1] [] []]",
	} {
		if got := fmt.Sprint(typed(keys).Logs); got != want {
			t.Errorf("the keys %q give the logs %s, want %s (each server's entry terms)", strings.Split(keys, "/"), got, want)
		}
	}
	if got := typed("1/Enter/Enter").Press("Enter"); got != (Start{}) {
		t.Errorf("Enter below the last log gives %#v, want Start{}", got)
	}
}

func TestImpossibleLogsCannotStart(t *testing.T) {
	e := typed("2/1")
	s := widgettest.New(t, nil, func(s *widgettest.Screen) { e.Draw(s.Surface, s.Dialog) })
	expect.Equal(t, "OK is disabled for a log with the decreasing terms 2, 1", s.Node("dialog/ok").Disabled, true)
	if got := s.Node("editor/status").Label; !strings.HasPrefix(got, "Impossible") {
		t.Errorf("a log with the decreasing terms 2, 1 has the status %q, want it to begin with 'Impossible'", got)
	}
	s.Press("editor/1/2")
	e.Press("2")
	s.Layout()
	if s.Node("dialog/ok").Disabled {
		t.Errorf("OK is disabled for the repaired logs %v, with the status %q, want it enabled", e.Logs, s.Node("editor/status").Label)
	}
}
