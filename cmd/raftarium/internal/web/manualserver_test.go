//go:build !js && !noweb

package web

import (
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

func TestTheWindowsManualUsesOnlyAPortThatItHolds(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatalf("occupying a port: %v", err)
	}
	defer taken.Close()
	generated := 0
	p := clitest.Program()
	p.Bundle = cli.Bundle{Manual: cli.Manual{Files: func(article.ManualOptions) (map[string]func() ([]byte, error), error) {
		generated++
		return map[string]func() ([]byte, error){"book.html": func() ([]byte, error) { return []byte("the book"), nil }}, nil
	}}}

	manual, stop := offerManualAt(t.Context(), p, taken.Addr().String())
	defer stop()
	expect.Equal(t, "manuals generated before the first click", generated, 0)
	url, err := manual("book.html")
	if err != nil || strings.Contains(url, taken.Addr().String()+"/") || !strings.HasPrefix(url, "http://127.0.0.1:") {
		t.Fatalf("the book is at %q (error %v), want another port of 127.0.0.1 than %s", url, err, taken.Addr())
	}
	again, _ := manual("book.html")
	expect.Equal(t, "the address after a second click", again, url)

	response, err := http.Get(url)
	if err != nil {
		t.Fatalf("requesting the book: %v", err)
	}
	defer response.Body.Close()
	body, _ := io.ReadAll(response.Body)
	expect.Equal(t, "the book", string(body), "the book")

	stop()
	if url, err := manual("book.html"); err == nil {
		t.Errorf("after the window has closed, the book is at %s, want an error", url)
	}
}
