package webstart

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
)

// shortBuild is the most packages that a build can compile without showing progress.
const shortBuild = 5

// Progress shows a status line, such as "compiling package 120 of 412", for one or more concurrent go commands. A nil
// Progress shows nothing.
type Progress struct {
	terminal io.Writer

	mu      sync.Mutex
	builds  []*buildCount
	running int // builds that haven't ended
	width   int // length of the displayed line, or 0
}

// buildCount tracks one go command's progress.
type buildCount struct {
	started map[string]bool // the packages that the command has begun to compile
	stale   []string        // packages found to need compiling soon after the start, or nil if unknown
}

// total returns how many packages the command will compile altogether.
func (b *buildCount) total() int {
	total := len(b.started)
	for _, name := range b.stale {
		if !b.started[name] {
			total++
		}
	}
	return total
}

// NewProgress returns a Progress that writes to w, or nil if w isn't a terminal.
func NewProgress(w io.Writer) *Progress {
	file, ok := w.(*os.File)
	if !ok || os.Getenv("TERM") == "dumb" {
		return nil
	}
	// Package term would be more accurate, but compiling it would delay the demo's first output.
	if info, err := file.Stat(); err != nil || info.Mode()&os.ModeCharDevice == 0 {
		return nil
	}
	return &Progress{terminal: w}
}

// Run runs "go build" or "go list -export", and returns its error output. cmd should contain just the subcommand and
// its own flags. Run appends target, which holds the build flags followed by the package. cmd must use ctx, and
// cancelling ctx also kills its compilers.
func (p *Progress) Run(ctx context.Context, cmd *exec.Cmd, target []string) (diagnostics string, err error) {
	KillCompilersOnCancel(cmd)

	var text strings.Builder
	if p == nil {
		cmd.Args = append(cmd.Args, target...)
		cmd.Stderr = &text
		err = cmd.Run()
		return text.String(), err
	}

	cmd.Args = slices.Concat(cmd.Args, []string{"-v"}, target) // -v prints each package as it starts compiling
	output, err := cmd.StderrPipe()
	if err != nil {
		return "", err
	}
	if err := cmd.Start(); err != nil {
		return "", err
	}
	diagnostics = p.follow(output, func() []string { return stalePackages(ctx, cmd, target) })
	return diagnostics, cmd.Wait()
}

// follow counts the packages in the output of "go build -v", and returns its other lines. It calls
// listStale in the background once the build has turned out to be long, so a warm start costs nothing.
func (p *Progress) follow(output io.Reader, listStale func() []string) (diagnostics string) {
	build := &buildCount{started: map[string]bool{}}
	p.update(func() {
		p.builds = append(p.builds, build)
		p.running++
	})
	defer p.update(func() { p.running-- })

	var text strings.Builder
	var listing sync.WaitGroup
	defer listing.Wait()
	for lines := bufio.NewReader(output); ; {
		line, err := lines.ReadString('\n')
		name := strings.TrimRight(line, "\r\n")
		if isPackage := name != "" && !strings.ContainsAny(name, " \t:"); isPackage {
			p.update(func() { build.started[name] = true })
			if len(build.started) == shortBuild+1 {
				listing.Go(func() {
					stale := listStale()
					p.update(func() { build.stale = stale })
				})
			}
		} else {
			text.WriteString(line)
		}
		if err != nil {
			return text.String()
		}
	}
}

// update calls change under the lock and redraws the line. It avoids escape codes, which some Windows consoles print
// literally.
func (p *Progress) update(change func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change()

	line := p.line()
	if line != "" || p.width > 0 {
		fmt.Fprint(p.terminal, "\r", strings.Repeat(" ", p.width), "\r", line)
	}
	p.width = len(line)
}

// line returns the current status line, or "" if there is nothing to show.
func (p *Progress) line() string {
	started, total := 0, 0
	totalKnown := true
	for _, build := range p.builds {
		started += len(build.started)
		total += build.total()
		if len(build.started) > shortBuild && build.stale == nil {
			totalKnown = false
		}
	}
	switch {
	case p.running == 0 || started <= shortBuild:
		return ""
	case !totalKnown:
		return fmt.Sprintf("compiling package %d", started)
	}
	return fmt.Sprintf("compiling package %d of %d", started, total)
}

// stalePackages returns the build's uncached packages. On error it returns nil, leaving the build itself to report the
// problem.
func stalePackages(ctx context.Context, build *exec.Cmd, target []string) []string {
	args := append([]string{"list", "-deps", "-f", "{{if .Stale}}{{.ImportPath}}{{end}}"}, target...)
	list := exec.CommandContext(ctx, build.Path, args...)
	list.Dir = build.Dir
	list.Env = build.Env
	output, err := list.Output()
	if err != nil {
		return nil
	}
	return strings.Fields(string(output))
}
