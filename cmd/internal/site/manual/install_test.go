package manual

import (
	"strings"
	"testing"
)

func TestTheRepositoryIsThePartBeforeBlob(t *testing.T) {
	for source, want := range map[string]repository{
		"":                                      {},
		"https://example.org/a/b/blob/main":     {"https://example.org/a/b", "https://example.org/a/b/releases"},
		"https://example.org/a/b/-/blob/v1/":    {"https://example.org/a/b", "https://example.org/a/b/-/releases"},
		"http://127.0.0.1:80/blob/blob/main":    {"http://127.0.0.1:80/blob", "http://127.0.0.1:80/blob/releases"},
		"https://example.org/a (b);$c/blob/x":   {"https://example.org/a%20%28b%29%3B%24c", "https://example.org/a%20%28b%29%3B%24c/releases"},
		"https://example.org/a/src/branch/main": {home: "https://example.org/a/src/branch/main"},
		"https://blob/files":                    {home: "https://blob/files"},
	} {
		if got := parseSource(source); got != want {
			t.Errorf("parseSource(%q) = %+v, want %+v", source, got, want)
		}
	}
}

func TestInstallInstructionsFollowTheSourceAddress(t *testing.T) {
	for source, want := range map[string][]string{
		"":                          {`id="installation"`, "the owner of this site"},
		"https://example.org/files": {`href="https://example.org/files"`, "</header>", `id="installation"`, `href="https://example.org/files"`},
		"https://example.org/a/blob/main": {
			`href="https://example.org/a"`, "</header>", `id="installation"`,
			"git clone https://example.org/a raftarium\ncd raftarium\ngo install ./cmd/raftarium\n", `href="https://example.org/a/releases"`,
		},
	} {
		t.Run("source="+source, func(t *testing.T) {
			files := buildOne(t, Options{Source: source}, "readme.html")
			wantInOrder(t, files, "readme.html", want...)

			readme := string(files["readme.html"])
			if got := strings.Contains(readme, "git clone"); got != strings.Contains(source, "/blob/") {
				t.Errorf(`readme.html says "git clone": got %t, want %t (only a source with /blob/ names a repository)`, got, !got)
			}
			for _, text := range []string{"checkout", "#publishing"} {
				if strings.Contains(readme, text) {
					t.Errorf("readme.html has %q, want no text meant for readers who already have the source", text)
				}
			}
		})
	}
}
