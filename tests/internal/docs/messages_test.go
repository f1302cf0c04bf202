package docs

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// quotedIn finds the messages in the first column of a table.
var quotedIn = regexp.MustCompile("(?m)^\\| [^|`]*`([^`]+)`")

// TestTheMessagesOfTroubleshootingExist searches the source for each message that the page
// quotes. "..." stands for the parts that vary.
func TestTheMessagesOfTroubleshootingExist(t *testing.T) {
	var source strings.Builder
	for _, dir := range []string{"cmd", "internal", "kv", "netsim", "raft", "viz", "web"} {
		err := filepath.WalkDir(filepath.Join(root, dir), func(path string, d fs.DirEntry, err error) error {
			ext := filepath.Ext(path)
			if err != nil || d.IsDir() || ext != ".go" && ext != ".js" || strings.HasSuffix(path, "_test.go") {
				return err
			}
			data, err := os.ReadFile(path)
			source.Write(data)
			return err
		})
		if err != nil {
			t.Fatalf("reading the source in %s: %v", dir, err)
		}
	}
	page, err := os.ReadFile(root + "/docs/troubleshooting.md")
	if err != nil {
		t.Fatalf("reading the troubleshooting page: %v", err)
	}
	messages := quotedIn.FindAllStringSubmatch(string(page), -1)
	if len(messages) < 10 {
		t.Fatalf("found %d messages in docs/troubleshooting.md, want at least 10", len(messages))
	}
	text := source.String()
	for _, m := range messages {
		for part := range strings.SplitSeq(m[1], "...") {
			if part = strings.Trim(part, ` "`); !strings.Contains(text, part) {
				t.Errorf("docs/troubleshooting.md quotes the message %q, but no code contains %q", m[1], part)
			}
		}
	}
}
