package driver

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestTheChapterQuotesTheDriver(t *testing.T) {
	withoutIndents := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	read := func(name string) string {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatalf("reading the chapter and the driver's source: %v", err)
		}
		return strings.ReplaceAll(string(text), "\r", "")
	}

	source := withoutIndents(read("server.go") + read("disk.go") + read("network.go") + read("client.go"))
	quotes := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(read("../../README.md"), -1)
	if len(quotes) == 0 {
		t.Fatal("the chapter quotes no code, want at least one Go block in finale/README.md")
	}
	for _, quote := range quotes {
		if !strings.Contains(source, withoutIndents(quote[1])) {
			t.Errorf("finale/README.md quotes code that isn't in server.go, disk.go, network.go or client.go; update the quote:\n%s", quote[1])
		}
	}
}
