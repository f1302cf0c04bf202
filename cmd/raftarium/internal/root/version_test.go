package root

import (
	"os"
	"regexp"
	"testing"

	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

func TestVersionNamesTheChangelogsNewestRelease(t *testing.T) {
	changelog, err := os.ReadFile("../../../../CHANGELOG.md")
	if err != nil {
		t.Fatalf("reading the changelog: %v", err)
	}
	newest := regexp.MustCompile(`(?m)^## (\d+\.\d+\.\d+) `).FindSubmatch(changelog)
	if newest == nil {
		t.Fatal(`the changelog has no release, want a heading such as "## 1.2.0 (2027-01-15, 1a2b3c4)"`)
	}

	expect.Contains(t, "the output of version, which prints lastRelease", clitest.Invoke(t, "", "version").Stdout, "raftarium "+string(newest[1])+"+ ")
}
