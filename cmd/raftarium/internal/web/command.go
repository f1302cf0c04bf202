//go:build !js && !noweb

package web

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"path/filepath"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/internal/format/link"
	"raftarium/internal/host/outfile"
	"raftarium/internal/host/webstart"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/web"
)

// webOptions holds the options for `raftarium web`.
type webOptions struct {
	opening.Options
	noOpen    bool
	addr, out string
	url       string
	source    string
}

// Command returns the `web` command.
func Command(p cli.Program, s cli.Streams) *cobra.Command {
	o := webOptions{}
	cmd := &cobra.Command{
		Use:   "web [SCENARIO | FOLDER]",
		Short: "Open the visualizer in a browser, or export it as a website",
		Long: `web serves the visualizer from this computer and opens it in your browser. It
needs Go to build the page, unless you got this program from a release archive.

With --out, it writes a static site instead. You can copy that folder to any web
host, and your readers need only a browser.

To open a course of your own, name a FOLDER of scenario files. The library then
shows your files, sorted by name, instead of the built-in lessons.`,
		Example: `  raftarium web
  raftarium web figure-8 --at 1.5s
  raftarium web --no-open --addr 127.0.0.1:9000
  raftarium web --out public
  raftarium web my-course --out public
  raftarium web --out public --source https://example.org/raftarium/blob/main`,
		Args:              cli.ScenarioArg,
		ValidArgsFunction: opening.CompleteScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Scenario = cli.First(args)
			if o.out == "-" {
				return cli.Misusef("--out: found \"-\", but a site is many files: name a directory")
			}
			if o.out != "" && cmd.Flags().Changed("addr") {
				return cli.Misusef("--out writes files, and --addr serves them: use only one of these flags")
			}
			if o.out == "" && o.url != "" {
				return cli.Misusef("--url is the address of a static site: add --out, as in --out public")
			}
			if _, err := web.ParseURL(o.source); o.source != "" && err != nil {
				return cli.Misusef("--source: %w", err)
			}
			return runWeb(cmd.Context(), p, o, s)
		},
	}
	f := cmd.Flags()
	f.StringVar(&o.At, "at", "", opening.AtUsage)
	f.BoolVar(&o.noOpen, "no-open", false, "only print the address")
	f.StringVar(&o.addr, "addr", webstart.DefaultAddr, "serve at this `address`; 0.0.0.0:8777 lets other computers connect, and port 0 picks a free port")
	f.StringVar(&o.out, "out", "", "write a static site into this `directory` instead of serving")
	f.StringVar(&o.url, "url", "", "with --out: the `address` at which you will publish the site, so that links to it get a picture in chat apps")
	f.StringVar(&o.source, "source", "", "the `address` of the source code on the web, so that the manual can link to it")
	return cmd
}

// siteContents holds the user-supplied content of a site.
type siteContents struct {
	start      string // the initial URL fragment, without "#"
	course     []web.Scenario
	courseName string
}

// runWeb serves the site, or writes it to a folder.
func runWeb(ctx context.Context, p cli.Program, o webOptions, s cli.Streams) error {
	contents, err := readSiteContents(ctx, p, o, s)
	if err != nil {
		return err
	}
	manual := article.ManualOptions{Source: o.source, CourseName: contents.courseName, Notes: s.Err}
	for _, file := range contents.course {
		manual.Course = append(manual.Course, scenarios.New(file.Name, file.Text))
	}

	if o.out != "" {
		// Compressing the page and drawing the manual ignore ctx. A site stays usable if its write is abandoned.
		_, err := cli.Await(ctx, func() (struct{}, error) { return struct{}{}, writeSite(ctx, p, o, contents, manual, s) })
		return err
	}
	return listenAndServe(ctx, p, o, contents, manual, s)
}

// readSiteContents reads the scenario or course folder named on the command line.
func readSiteContents(ctx context.Context, p cli.Program, o webOptions, s cli.Streams) (c siteContents, err error) {
	if opening.IsFolder(o.Scenario) {
		c.courseName, c.course, err = opening.ReadCourse(ctx, p, o.Options, s)
		if err != nil {
			return c, err
		}
		o.Scenario = ""
	}

	run, err := opening.Resolve(ctx, p, o.Options, s)
	if err != nil {
		return c, err
	}
	start := link.Start{At: run.At, AtZero: run.AtZero}
	if sc := run.Scenario; sc != nil {
		if len(sc.Source.Text) > link.MaxScenario {
			return c, cli.Misusef("%s is too long for a page, where the limit is %d MB", sc.Source.Name, link.MaxScenario>>20)
		}
		start.Scenario = sc.Source.Text
		start.Name = filepath.Base(sc.Source.Name)
	}
	c.start = cmp.Or(run.Address, start.Encode())
	return c, nil
}

// writeSite implements --out.
func writeSite(ctx context.Context, p cli.Program, o webOptions, contents siteContents, manual article.ManualOptions, s cli.Streams) (err error) {
	var published *url.URL
	if o.url != "" {
		published, err = web.ParseURL(o.url)
		if err != nil {
			return cli.Misusef("--url: %w", err)
		}
		manual.URL = published.String()
	}
	if check := p.Bundle.CheckSite; check != nil {
		if err := check(); err != nil {
			return cli.Misusef("%w", err)
		}
	}
	if err := web.CheckOut(o.out); err != nil {
		return err
	}
	if err := outfile.CheckFolder(o.out); err != nil {
		return fmt.Errorf("--out: %w", err)
	}

	site, err := makeSite(ctx, p, contents, web.Thorough, s)
	if err == nil {
		site, err = withManual(ctx, site, p, manual, s)
	}
	if err == nil && published != nil {
		site, err = site.WithURL(published)
	}
	if err != nil {
		return err
	}

	if err := site.Write(o.out); err != nil {
		return err
	}
	fmt.Fprintf(s.Out, "wrote the site to %s; serve that directory with any web server\n", o.out)
	return nil
}

// listenAndServe serves the site until ctx is cancelled.
func listenAndServe(ctx context.Context, p cli.Program, o webOptions, contents siteContents, manual article.ManualOptions, s cli.Streams) error {
	// Listen first, so that "address in use" is reported before the build.
	ln, err := webstart.Listen(ctx, o.addr)
	if err != nil {
		if bad, ok := errors.AsType[*webstart.AddrError](err); ok {
			return cli.Misusef("--addr: %w", bad)
		}
		return err
	}
	defer ln.Close()

	build := func(ctx context.Context) (*web.Site, error) {
		site, err := makeSite(ctx, p, contents, web.Quick, s)
		if err != nil {
			return nil, err
		}
		p.Pictures.FirstScreen = nil // on a rebuild, this process's outdated code would draw a stale poster
		return withManual(ctx, site, p, manual, s)
	}
	if err := serveSite(ctx, p, ln, build, func() { announce(ctx, ln, o, s) }); err != nil {
		return err
	}
	return cli.Status(cli.StatusFailed) // we were interrupted, which needs no message
}

// serveSite builds the site, calls ready, and serves until ctx is cancelled. For a user's own program, it rebuilds
// after every source change, because that code is what the page shows.
func serveSite(ctx context.Context, p cli.Program, ln net.Listener, build func(context.Context) (*web.Site, error), ready func()) error {
	if p.Package == "" {
		module, pkg, err := thisProgram()
		if err != nil {
			return err
		}
		return web.ServeRebuilding(ctx, ln, web.Options{Module: module, Package: pkg, Tags: webstart.PageTags}, build, ready)
	}
	site, err := build(ctx)
	if err != nil {
		return err
	}
	ready()
	return web.Serve(ctx, ln, site)
}

// announce prints the page's URLs and, unless --no-open is set, opens a browser.
func announce(ctx context.Context, ln net.Listener, o webOptions, s cli.Streams) {
	local, others := web.Addresses(ln)
	fmt.Fprintf(s.Out, "raftarium is at %s\n", local)
	for _, other := range others {
		fmt.Fprintf(s.Out, "from other machines: %s\n", other)
	}
	if !web.IsLoopback(ln) && len(others) == 0 {
		fmt.Fprintln(s.Err, "note: other machines can reach this address too")
	}
	if !o.noOpen {
		if err := web.OpenBrowser(ctx, local); err != nil {
			fmt.Fprintf(s.Err, "note: %v; open that address yourself\n", err)
		}
	}
	if s.Terminal {
		fmt.Fprintln(s.Err, "Press Ctrl+C to stop.")
	}
}

// makeSite adds contents and a poster to the program's embedded page, or to a freshly built page if there is none.
func makeSite(ctx context.Context, p cli.Program, contents siteContents, effort web.Effort, s cli.Streams) (*web.Site, error) {
	o := web.Options{Package: p.Package, Tags: webstart.PageTags, Effort: effort, Log: s.Err, Progress: s.Err}
	var site *web.Site
	var err error
	if p.Package == "" {
		// The page embedded in a release is raftarium's own, so other programs can't use it.
		if o.Module, o.Package, err = thisProgram(); err != nil {
			return nil, err
		}
	} else {
		site, err = web.Embedded()
	}
	if err == nil && site == nil {
		site, err = buildSite(ctx, p, o)
	}
	if err == nil {
		site, err = site.WithCourse(contents.course)
	}
	if err == nil && contents.courseName != "" {
		site, err = site.WithCourseName(contents.courseName)
	}
	if err == nil {
		site, err = site.WithStart(contents.start)
	}
	if err != nil {
		return nil, err
	}
	return withPoster(ctx, site, p, contents.start, s)
}

// buildSite builds the page. If there's no checkout, raftarium itself falls back to its bundled source.
func buildSite(ctx context.Context, p cli.Program, o web.Options) (*web.Site, error) {
	if p.Bundle.Source != nil {
		source, err := web.FindSource(p.Bundle.Source)
		if err != nil {
			return nil, err
		}
		o.Dir = source.Dir
	}
	site, err := web.Build(ctx, o)
	if errors.Is(err, web.ErrNoToolchain) && p.Window != nil {
		return nil, fmt.Errorf("%w\nThe desktop window needs no Go: run the command without `web`", err)
	}
	return site, err
}

// withManual adds the program's manual, if it has one, to site.
func withManual(ctx context.Context, site *web.Site, p cli.Program, o article.ManualOptions, s cli.Streams) (*web.Site, error) {
	if p.Bundle.Manual.Files == nil {
		return site, nil
	}
	files, err := manualFiles(ctx, p, o, s)
	if err != nil {
		return nil, err
	}
	return site.WithManualOnDemand(files)
}

// manualFiles returns a render function for each file of the manual, which p must have. Lesson pages require a build
// with graphics.
func manualFiles(ctx context.Context, p cli.Program, o article.ManualOptions, s cli.Streams) (map[string]func() ([]byte, error), error) {
	if p.Pictures.Lesson != nil {
		o.Article = func(lesson scenarios.Scenario, figures []article.Request) (article.Article, error) {
			return articleOf(ctx, p, lesson, figures, s)
		}
	}
	return p.Bundle.Manual.Files(o)
}

// articleOf returns the content of a lesson's page in the manual. An article without stops means no page. If no figures
// were requested, failing to list the stops only prints a note, because the visualizer can still open a lesson that's
// too long for a page.
func articleOf(ctx context.Context, p cli.Program, lesson scenarios.Scenario, figures []article.Request, s cli.Streams) (article.Article, error) {
	sc, err := script.Parse(strings.NewReader(lesson.Text), lesson.File())
	if err != nil {
		return article.Article{}, err
	}
	if hasStops, _ := lecture.Has(sc); !hasStops {
		return article.Article{}, nil
	}
	drawn, err := cli.AwaitGuarded(ctx, func(ctx context.Context) (article.Article, error) {
		return p.Pictures.Lesson(ctx, cli.Drawing{Code: p.Code, Scenario: sc, Requests: figures})
	})
	onlyLists := len(figures) == 0
	if err != nil && ctx.Err() == nil && onlyLists {
		fmt.Fprintf(s.Err, "note: %s gets no page in the manual: %v\n", script.Visible(lesson.Name), err)
		return article.Article{}, nil
	}
	return drawn, err
}

// withPoster adds the poster, an image of the first screen, if this build has graphics. The site works without it, so a
// failure only prints a note.
func withPoster(ctx context.Context, site *web.Site, p cli.Program, start string, s cli.Streams) (*web.Site, error) {
	if p.Pictures.FirstScreen == nil {
		return site, nil
	}
	next, err := cli.AwaitGuarded(ctx, func(ctx context.Context) (*web.Site, error) {
		return site.WithPoster(func(w io.Writer, width, height int, dark bool) error {
			return p.Pictures.FirstScreen(ctx, w, cli.Screen{Code: p.Code, Address: start, Width: width, Height: height, Dark: dark})
		})
	})
	if err != nil && ctx.Err() == nil {
		fmt.Fprintf(s.Err, "note: the page shows no picture while it loads: %v\n", err)
		return site, nil
	}
	return next, err
}

// thisProgram returns the running program's module and main package, from its build information.
func thisProgram() (module, pkg string, err error) {
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Path == "" || !strings.HasPrefix(info.Path, info.Main.Path) {
		return "", "", errors.New("cannot build the page, because this program's main package is unknown: " +
			"build or run the folder, as in `go run ./my/raft web`, instead of individual files")
	}
	return info.Main.Path, info.Path, nil
}
