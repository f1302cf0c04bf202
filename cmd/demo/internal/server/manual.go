//go:build !js

package main

import (
	"bytes"
	"context"
	_ "embed"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"time"

	"raftarium/cmd/internal/manual"
)

const bookPackage = "./cmd/demo/internal/book"

// noticeDelay is the time for which a request waits for the figures before it gets the notice.
const noticeDelay = 3 * time.Second

// notice stands in for a page whose figures are not ready. It reloads itself.
//
//go:embed notice.html
var notice []byte

// drawer returns a page of the manual with its figures.
type drawer func(name string) ([]byte, error)

// manualFiles returns the files of the manual in a checkout. A page with figures is drawn at its first
// request, so that the visualizer never waits for it. If that fails, the page has links in place of its
// figures, and log gets the reason.
func manualFiles(dir string, draw drawer, log io.Writer) (map[string]func() ([]byte, error), error) {
	files, err := manual.Files(os.DirFS(dir), manual.Options{})
	if err != nil {
		return nil, err
	}
	for name, withLinks := range files {
		if !manual.HasFigures(name) {
			continue
		}
		files[name] = inBackground(func() ([]byte, error) {
			page, err := draw(name)
			if err != nil {
				fmt.Fprintf(log, "note: %s has no figures: %v\n", name, err)
				return withLinks()
			}
			return page, nil
		})
	}
	return files, nil
}

// inBackground returns a function whose first call starts produce. Each call returns the result of produce,
// or the notice if that is not ready in time.
func inBackground(produce func() ([]byte, error)) func() ([]byte, error) {
	result := sync.OnceValues(produce)
	ready := make(chan struct{})
	start := sync.OnceFunc(func() {
		go func() {
			_, _ = result()
			close(ready)
		}()
	})

	return func() ([]byte, error) {
		start()
		select {
		case <-ready:
			return result()
		case <-time.After(noticeDelay):
			return notice, nil
		}
	}
}

// drawWithGo returns a drawer that builds and runs bookPackage. It draws one page at a time, so that only
// the first one compiles that program.
func drawWithGo(ctx context.Context, dir string) drawer {
	var oneAtATime sync.Mutex
	return func(name string) ([]byte, error) {
		oneAtATime.Lock()
		defer oneAtATime.Unlock()

		var messages bytes.Buffer
		cmd := exec.CommandContext(ctx, "go", "run", bookPackage, name)
		cmd.Dir = dir
		cmd.Stderr = &messages
		page, err := cmd.Output()
		if err != nil {
			return nil, fmt.Errorf("go run %s: %w\n%s", bookPackage, err, bytes.TrimSpace(messages.Bytes()))
		}
		return page, nil
	}
}
