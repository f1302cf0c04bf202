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
	"path"
	"sync"
	"time"

	"raftarium/cmd/internal/site/manual"
	"raftarium/internal/host/webstart"
)

const bookPackage = "./cmd/demo/internal/book"

// noticeDelay is how long a request waits for the figures before getting the notice instead.
const noticeDelay = 3 * time.Second

// notice is a self-reloading placeholder for a page whose figures aren't ready.
//
//go:embed notice.html
var notice []byte

// renderFunc renders the named manual page, including its figures, or film.
type renderFunc func(name string) ([]byte, error)

// manualFiles returns the manual's files for the checkout in dir. Chapters and films are rendered on every request, so
// the visualizer never waits for them and authors see their edits on reload.
func manualFiles(dir string, render renderFunc, log io.Writer) (map[string]func() ([]byte, error), error) {
	files, err := manual.Files(os.DirFS(dir), manual.Options{Notes: log})
	if err != nil {
		return nil, err
	}
	for _, name := range manual.DrawnFiles() {
		if path.Ext(name) == ".html" {
			page := backgroundPage{produce: func() ([]byte, error) { return renderPage(dir, name, render, log) }}
			files[name] = page.get
		} else {
			files[name] = func() ([]byte, error) { return render(name) }
		}
	}
	return files, nil
}

// renderPage returns a page with its figures. If rendering fails, it logs the reason and falls back to links in place
// of the figures.
func renderPage(dir, name string, render renderFunc, log io.Writer) ([]byte, error) {
	page, err := render(name)
	if err == nil {
		return page, nil
	}
	fmt.Fprintf(log, "note: %s has no figures: %v\n", name, err)

	withLinks, err := manual.Files(os.DirFS(dir), manual.Options{})
	if err != nil {
		return nil, err
	}
	return withLinks[name]()
}

// backgroundPage renders a slow page in the background, so that readers get a prompt response.
type backgroundPage struct {
	produce func() ([]byte, error)

	mu      sync.Mutex
	pending *renderJob // the job whose result hasn't been served yet, or nil
}

// renderJob is one call to produce. page and err are valid once done is closed.
type renderJob struct {
	done chan struct{}
	page []byte
	err  error
}

// get returns the page, or the notice if the page isn't ready within noticeDelay. Requests share the pending job until
// its result is served, and the next request then starts a new one.
func (b *backgroundPage) get() ([]byte, error) {
	job := b.start()
	select {
	case <-job.done:
		b.mu.Lock()
		defer b.mu.Unlock()
		if b.pending == job {
			b.pending = nil
		}
		return job.page, job.err
	case <-time.After(noticeDelay):
		return notice, nil
	}
}

// start returns the pending job, starting one if necessary.
func (b *backgroundPage) start() *renderJob {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.pending == nil {
		job := &renderJob{done: make(chan struct{})}
		b.pending = job
		go func() {
			defer close(job.done)
			job.page, job.err = b.produce()
		}()
	}
	return b.pending
}

// goRunRenderer returns a renderFunc that invokes `go run` on bookPackage. It serialises calls, so that only the first
// has to compile the program. Call stop before the process exits: it ends the current call and waits for it, so that no
// compiler is left running.
func goRunRenderer(ctx context.Context, dir string) (render renderFunc, stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var oneAtATime sync.Mutex

	render = func(name string) ([]byte, error) {
		oneAtATime.Lock()
		defer oneAtATime.Unlock()

		var messages bytes.Buffer
		cmd := exec.CommandContext(ctx, "go", "run", bookPackage, name)
		cmd.Dir = dir
		cmd.Stderr = &messages
		webstart.KillCompilersOnCancel(cmd)
		page, err := cmd.Output()
		if err != nil {
			return nil, fmt.Errorf("go run %s: %w\n%s", bookPackage, err, bytes.TrimSpace(messages.Bytes()))
		}
		return page, nil
	}
	stop = func() {
		cancel()
		oneAtATime.Lock()
		defer oneAtATime.Unlock()
	}
	return render, stop
}
