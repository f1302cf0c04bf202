package web

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestAnOpenerThatFailsMeansNoBrowser(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "xdg-open"), []byte("#!/bin/sh\nexit 3\n"), 0o700); err != nil {
		t.Fatalf("writing the fake xdg-open: %v", err)
	}
	t.Setenv("PATH", dir)
	t.Setenv("DISPLAY", ":1")
	if err := openBrowser(t.Context(), "http://127.0.0.1:1/", nil); !errors.Is(err, ErrNoBrowser) {
		t.Errorf("if xdg-open finds no browser, the error is %v, want %q", err, ErrNoBrowser)
	}
}
