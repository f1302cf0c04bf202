package webstart

import (
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"testing/synctest"

	"raftarium/internal/testutil/expect"
)

// screen is the last row of a terminal.
type screen struct{ row []byte }

func (s *screen) Write(p []byte) (int, error) {
	for part := range strings.SplitSeq(string(p), "\r") {
		s.row = append([]byte(part), s.row[min(len(part), len(s.row)):]...)
	}
	return len(p), nil
}

// want waits until the builds have read their input, and then compares the row.
func (s *screen) want(t *testing.T, when, want string) {
	t.Helper()
	synctest.Wait()
	if got := strings.TrimRight(string(s.row), " "); got != want {
		t.Errorf("%s: the terminal shows %q, want %q", when, got, want)
	}
}

// packageNames returns the names of the packages with the numbers from first to last.
func packageNames(first, last int) (names []string) {
	for n := first; n <= last; n++ {
		names = append(names, fmt.Sprint("example/p", n))
	}
	return names
}

func compile(output io.Writer, first, last int) {
	fmt.Fprintln(output, strings.Join(packageNames(first, last), "\n"))
}

func TestProgressAddsUpTwoBuildsAndThenClearsItsLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		terminal := new(screen)
		p := &Progress{terminal: terminal}
		start := func() (*io.PipeWriter, chan []string) {
			reader, writer := io.Pipe()
			stale := make(chan []string)
			go p.follow(reader, func() []string { return <-stale })
			return writer, stale
		}

		server, staleInServer := start()
		compile(server, 1, shortBuild)
		terminal.want(t, "while the build is short", "")
		compile(server, shortBuild+1, 10)
		terminal.want(t, "before the total is known", "compiling package 10")
		staleInServer <- packageNames(4, 20) // the first three are in the cache by now
		terminal.want(t, "once the total is known", "compiling package 10 of 20")

		page, staleInPage := start()
		compile(page, 1, 8)
		staleInPage <- packageNames(1, 100)
		terminal.want(t, "with one build at 10 of 20 and another at 8 of 100", "compiling package 18 of 120")

		compile(server, 11, 20)
		server.Close()
		compile(page, 9, 100)
		terminal.want(t, "after the last package", "compiling package 120 of 120")
		page.Close()
		terminal.want(t, "after both builds", "")
	})
}

func TestProgressKeepsTheCompilersMessages(t *testing.T) {
	const messages = "go: downloading example v1.0.0\n# example/p2\np2/a.go:3:1: wrong type\n\thave int\n"
	p := &Progress{terminal: io.Discard}
	got := p.follow(strings.NewReader("example/p1\r\nexample/p2\n"+messages+"example/p3\n"), func() []string {
		t.Error("a short build (3 packages) asked for the list of packages to compile, want only long builds to ask")
		return nil
	})
	expect.Equal(t, "the output without package names", got, messages)
}

func TestAPipeGetsNoProgress(t *testing.T) {
	reader, writer, err := os.Pipe()
	if err != nil {
		t.Fatalf("creating a pipe: %v", err)
	}
	defer reader.Close()
	defer writer.Close()
	for _, w := range []io.Writer{writer, io.Discard, nil} {
		if NewProgress(w) != nil {
			t.Errorf("NewProgress(%T) returned a progress line, want nil for anything but a terminal", w)
		}
	}
}
