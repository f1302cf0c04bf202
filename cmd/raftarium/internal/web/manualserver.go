//go:build !js && !noweb

package web

import (
	"context"
	"io"
	"net"
	"sync"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/host/webstart"
	"raftarium/web"
)

// manualServer serves the book and the manual for the desktop window. It starts when the first page is needed.
//
// It serves only what the program embeds. In particular, it never compiles a checkout around the working folder,
// because that could be a student's submission.
type manualServer struct {
	ctx     context.Context // stops the server
	program cli.Program
	addr    string // the preferred address

	mu      sync.Mutex
	url     string // the site's URL, or "" until the server runs
	serving sync.WaitGroup
}

// OfferManual returns a value for [Desktop].Manual, and a function that stops its server.
func OfferManual(ctx context.Context, p cli.Program) (manual func(page string) (string, error), stop func()) {
	if p.Bundle.Manual.Files == nil {
		return nil, func() {}
	}
	return offerManualAt(ctx, p, webstart.DefaultAddr)
}

// offerManualAt is like OfferManual, but prefers the given address.
func offerManualAt(ctx context.Context, p cli.Program, addr string) (manual func(page string) (string, error), stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	m := &manualServer{ctx: ctx, program: p, addr: addr}
	return m.pageURL, func() {
		cancel()
		m.mu.Lock() // wait for a start in progress
		defer m.mu.Unlock()
		m.serving.Wait()
	}
}

// pageURL returns the URL of a page such as "book.html", first starting the server if necessary.
func (m *manualServer) pageURL(page string) (string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.ctx.Err() != nil {
		return "", context.Cause(m.ctx)
	}
	if m.url == "" {
		if err := m.start(); err != nil {
			return "", err
		}
	}
	return m.url + "manual/" + page, nil
}

// start generates the manual and starts serving it. The caller must hold mu.
func (m *manualServer) start() error {
	files, err := manualFiles(m.ctx, m.program, article.ManualOptions{Notes: io.Discard}, cli.Streams{Err: io.Discard})
	if err != nil {
		return err
	}
	ln, err := m.listen()
	if err != nil {
		return err
	}
	m.url, _ = web.Addresses(ln)
	m.serving.Go(func() {
		_ = web.ServeManual(m.ctx, ln, files, m.buildPage) // only the listener can fail, which the browser then reports
	})
	return nil
}

// listen listens at the preferred address, or else on a free port. Whatever already uses that address may not be ours.
func (m *manualServer) listen() (net.Listener, error) {
	if ln, err := webstart.Listen(m.ctx, m.addr); err == nil {
		return ln, nil
	}
	return webstart.Listen(m.ctx, "127.0.0.1:0")
}

// buildPage returns the embedded page, or else builds one from the embedded source.
func (m *manualServer) buildPage(ctx context.Context) (*web.Site, error) {
	site, err := web.Embedded()
	if site != nil || err != nil {
		return site, err
	}
	return web.Build(ctx, web.Options{Source: m.program.Bundle.Source, Package: m.program.Package, Tags: webstart.PageTags, Effort: web.Quick})
}
