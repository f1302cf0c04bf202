// Package livetest provides helpers for testing the real service. [History] checks linearizability under load, and
// [Network] simulates slow or partitioned links.
package livetest

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"
)

// Timeout only catches hung tests. No test depends on speed.
const Timeout = 2 * time.Minute

// Context returns a context that expires with the test or after Timeout.
func Context(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), Timeout)
	t.Cleanup(cancel)
	return ctx
}

// Await polls until holds returns true, failing after Timeout.
func Await(t testing.TB, name string, holds func() bool) {
	t.Helper()
	for begun := time.Now(); !holds(); time.Sleep(20 * time.Millisecond) {
		if time.Since(begun) > Timeout {
			t.Fatal("timed out waiting for", name)
		}
	}
}

// Must fails the test if err isn't nil.
func Must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// NoError is like Must, but names the step that failed, such as "adding s4".
func NoError(t testing.TB, step string, err error) {
	t.Helper()
	if err != nil {
		t.Fatalf("%s: %v", step, err)
	}
}

// WantError fails the test unless err contains text.
func WantError(t testing.TB, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Fatalf("got the error %v, want one with %q", err, text)
	}
}

// Log collects server output. It is safe for concurrent use.
type Log struct {
	mu   sync.Mutex
	text strings.Builder
}

// NewLog returns a log whose tail is printed if the test fails.
func NewLog(t testing.TB) *Log {
	l := new(Log)
	t.Cleanup(func() {
		if text := l.String(); t.Failed() {
			t.Log(text[max(0, len(text)-4000):])
		}
	})
	return l
}

// Write appends to the log.
func (l *Log) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

// String returns the log.
func (l *Log) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}
