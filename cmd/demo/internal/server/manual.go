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
)

const bookPackage = "./cmd/demo/internal/book"

// noticeDelay is the time for which a request waits for the figures before it gets the notice.
const noticeDelay = 3 * time.Second

// notice stands in for a page whose figures are not ready. It reloads itself.
//
//go:embed notice.html
var notice []byte

// drawer returns a page of the manual with its figures, or one of its films.
type drawer func(name string) ([]byte, error)

// manualFiles returns the files of the manual in a checkout. A chapter or a film is drawn anew for each
// request, so that the visualizer never waits for it, and an author sees each edit after a reload.
func manualFiles(dir string, draw drawer, log io.Writer) (map[string]func() ([]byte, error), error) {
	files, err := manual.Files(os.DirFS(dir), manual.Options{})
	if err != nil {
		return nil, err
	}
	for _, name := range manual.DrawnFiles() {
		if path.Ext(name) == ".html" {
			page := backgroundPage{produce: func() ([]byte, error) { return drawPage(dir, name, draw, log) }}
			files[name] = page.get
		} else {
			files[name] = func() ([]byte, error) { return draw(name) }
		}
	}
	return files, nil
}

// drawPage returns a page with its figures. If that fails, the page has links in their place, and log gets the reason.
func drawPage(dir, name string, draw drawer, log io.Writer) ([]byte, error) {
	page, err := draw(name)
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

// backgroundPage is a page that may take longer to produce than a reader should wait for a reply.
type backgroundPage struct {
	produce func() ([]byte, error)

	mu      sync.Mutex
	pending *production // no request has got its result yet
}

// production is one call of produce. Its results are valid once done is closed.
type production struct {
	done chan struct{}
	page []byte
	err  error
}

// get returns the page, or the notice if that is not ready in time. The request after a notice gets the result of
// the same production, and the request after a result starts a new one.
func (b *backgroundPage) get() ([]byte, error) {
	p := b.start()
	select {
	case <-p.done:
		b.mu.Lock()
		defer b.mu.Unlock()
		if b.pending == p {
			b.pending = nil
		}
		return p.page, p.err
	case <-time.After(noticeDelay):
		return notice, nil
	}
}

// start returns the pending production, or starts one.
func (b *backgroundPage) start() *production {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.pending == nil {
		p := &production{done: make(chan struct{})}
		b.pending = p
		go func() {
			defer close(p.done)
			p.page, p.err = b.produce()
		}()
	}
	return b.pending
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
