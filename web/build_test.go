package web

import (
	"context"
	"errors"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
)

func TestBuildSaysWhenThereIsNoToolchain(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	_, err := Build(t.Context(), Options{Package: "./web/testdata/page", Cache: t.TempDir()})
	if !errors.Is(err, ErrNoToolchain) || !strings.Contains(err.Error(), "go.dev") {
		t.Errorf("err = %v", err)
	}
}

func TestBuildShowsCompilerErrors(t *testing.T) {
	slow.Test(t, "compiles the runtime for WebAssembly")
	_, err := Build(t.Context(), Options{Package: "./web/testdata/broken", Cache: t.TempDir()})
	var b *BuildError
	if !errors.As(err, &b) || !strings.Contains(err.Error(), "undefinedName") || !strings.Contains(err.Error(), "./web/testdata/broken") {
		t.Errorf("err = %v", err)
	}
}

func TestBuildRefusesALibrary(t *testing.T) {
	slow.Test(t, "compiles the runtime for WebAssembly")
	_, err := Build(t.Context(), Options{Package: "./web/testdata/library", Cache: t.TempDir()})
	if err == nil || !strings.Contains(err.Error(), "not a main package") {
		t.Errorf("err = %v", err)
	}
}

func TestBuildStopsWhenCanceled(t *testing.T) {
	ctx, cancel := context.WithCancelCause(t.Context())
	cancel(errors.New("enough"))
	_, err := Build(ctx, Options{Package: "./web/testdata/page", Cache: t.TempDir()})
	if err == nil || !strings.Contains(err.Error(), "enough") {
		t.Errorf("err = %v", err)
	}
}
