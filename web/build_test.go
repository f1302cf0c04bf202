package web

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/usercache"
)

func TestBuildSaysWhenThereIsNoToolchain(t *testing.T) {
	usercache.Replace(t)
	t.Setenv("PATH", t.TempDir())
	_, err := Build(t.Context(), Options{Package: "./web/testdata/page"})
	if !errors.Is(err, ErrNoToolchain) {
		t.Errorf("Build with an empty PATH returned %v, want ErrNoToolchain", err)
	}
	expect.Contains(t, "the error with an empty PATH", fmt.Sprint(err), "go.dev")
}

func TestBuildShowsCompilerErrors(t *testing.T) {
	slow.Test(t, "compiles the runtime for WebAssembly")
	usercache.Replace(t)
	_, err := Build(t.Context(), Options{Package: "./web/testdata/broken"})
	var b *BuildError
	if !errors.As(err, &b) {
		t.Errorf("Build of testdata/broken returned %T (%v), want a *BuildError", err, err)
	}
	expect.Contains(t, "Build's error for testdata/broken", fmt.Sprint(err), "undefinedName", "./web/testdata/broken")
}

func TestBuildRefusesALibrary(t *testing.T) {
	slow.Test(t, "compiles the runtime for WebAssembly")
	usercache.Replace(t)
	_, err := Build(t.Context(), Options{Package: "./web/testdata/library"})
	expect.Contains(t, "Build's error for testdata/library", fmt.Sprint(err), "not a main package")
}

func TestBuildStopsWhenCanceled(t *testing.T) {
	usercache.Replace(t)
	ctx, cancel := context.WithCancelCause(t.Context())
	cancel(errors.New("enough"))
	_, err := Build(ctx, Options{Package: "./web/testdata/page"})
	expect.Contains(t, "Build's error, which should give the cancellation's cause", fmt.Sprint(err), "enough")
}
