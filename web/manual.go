package web

import (
	"context"
	_ "embed"
	"html/template"
	"net"
)

// ServeManual is like [Serve], but serves a manual without waiting for the page. manual is as for
// [Site.WithManualOnDemand].
//
// ServeManual calls page when a reader first follows a link to a live run. The browser shows a notice meanwhile. If
// page fails, the notice gives the reason, and tells the reader to paste the link into the desktop window. A reload
// tries again.
func ServeManual(ctx context.Context, ln net.Listener, manual map[string]func() ([]byte, error), page func(context.Context) (*Site, error)) error {
	manualOnly := &Site{Files: filesOnDemand(manual)}
	manualOnly.finish()
	build := func(ctx context.Context) (*Site, error) {
		site, err := page(ctx)
		if err != nil {
			return nil, err
		}
		return site.WithManualOnDemand(manual)
	}

	ctx, cancel := context.WithCancel(ctx)
	noFolders := func(context.Context) []string { return nil } // the page's source never changes
	b := &rebuilder{ctx: ctx, build: build, folders: noFolders, notice: pageNotice, site: manualOnly, buildIsDue: true}
	defer b.builds.Wait()
	defer cancel()
	return Serve(ctx, ln, b)
}

//go:embed page/preparing.html
var pageNoticeText string

var pageNotice = template.Must(template.New("notice").Parse(pageNoticeText))
