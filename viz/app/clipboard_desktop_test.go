//go:build slow && !js

package app

import (
	"errors"
	"os/exec"
	"syscall"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestEverySystemsEmptyClipboardGetsTheSameMessage(t *testing.T) {
	for system, failure := range map[string]error{
		"xclip and wl-paste": new(exec.ExitError),
		"Windows":            syscall.Errno(0),
		"xsel and macOS":     nil,
	} {
		if _, err := pastedText("", failure); !errors.Is(err, errEmptyClipboard) {
			t.Errorf("with %s, an empty clipboard gives the error %v, want %q", system, err, errEmptyClipboard)
		}
	}

	_, err := pastedText("", exec.ErrNotFound)
	expect.Equal(t, "the error if the clipboard program doesn't start", err, exec.ErrNotFound)

	text, err := pastedText("S1: 1 2", nil)
	expect.Equal(t, "the pasted text", text, "S1: 1 2")
	expect.Equal(t, "the error if the clipboard holds text", err, nil)
}
