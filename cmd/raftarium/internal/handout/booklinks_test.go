package handout

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/web"
)

func TestLinksToTheBookLeadToTheSiteOrBecomeText(t *testing.T) {
	const readme = "See ([chapter 2](../../../docs/book/lesson-2.md#the-rule)), [the book](../../../docs/book/README.md) and [exercise 2](../02-replication)."
	site, err := web.ParseURL("https://example.org/a>b/index.html")
	if err != nil {
		t.Fatalf("parsing the site's URL: %v", err)
	}

	want := "See ([chapter 2](<https://example.org/a%3Eb/manual/lesson-2.html#the-rule>)), " +
		"[the book](<https://example.org/a%3Eb/manual/book.html>) and [exercise 2](../02-replication)."
	if got := string(redirectBookLinks([]byte(readme), site)); got != want {
		t.Errorf("the README's links with a site: got\n%s\nwant\n%s", got, want)
	}

	want = "See (chapter 2), the book and [exercise 2](../02-replication)."
	if got := string(redirectBookLinks([]byte(readme), nil)); got != want {
		t.Errorf("the README's links without a site: got\n%s\nwant\n%s", got, want)
	}
}

func TestTheReadmeSaysWhereTheBookIs(t *testing.T) {
	site, err := web.ParseURL("https://example.org/raft/")
	if err != nil {
		t.Fatalf("parsing the site's URL: %v", err)
	}

	expect.Contains(t, "the README without a site", rootReadme(nil), "Ask your teacher for its address.")
	expect.Contains(t, "the README with a site", rootReadme(site), "(<https://example.org/raft/manual/book.html>)")
}
