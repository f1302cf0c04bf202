package web

import (
	"fmt"
	"html"
	"image/png"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strconv"
	"testing"

	"raftarium/internal/testutil/expect"
)

// openGraph returns the Open Graph tags of a site's page.
func openGraph(s *Site) map[string]string {
	tag := regexp.MustCompile(`<meta property="og:([a-z:]+)" content="([^"]*)">`)
	tags := map[string]string{}
	for _, m := range tag.FindAllStringSubmatch(string(s.Find(indexName).Data), -1) {
		tags[m[1]] = html.UnescapeString(m[2])
	}
	return tags
}

func TestPreviewTagsDescribeAPictureOfTheSite(t *testing.T) {
	s := testSite(t, "x")
	tags := openGraph(s)
	for _, name := range []string{"type", "title", "description", "image:alt"} {
		if tags[name] == "" {
			t.Errorf("the page has the Open Graph tags %q, want og:%v among them", tags, name)
		}
	}
	w := httptest.NewRecorder()
	s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/"+tags["image"], nil))
	expect.Equal(t, "the picture's Content-Type", w.Header().Get("Content-Type"), "image/png")
	picture, err := png.DecodeConfig(w.Body)
	if err != nil {
		t.Fatalf("decoding the og:image %q: %v", tags["image"], err)
	}
	expect.Equal(t, "og:image:width, compared with the PNG's", tags["image:width"], strconv.Itoa(picture.Width))
	expect.Equal(t, "og:image:height, compared with the PNG's", tags["image:height"], strconv.Itoa(picture.Height))
}

func TestAPublishedSitesPreviewImageHasAnAbsoluteURL(t *testing.T) {
	plain := testSite(t, "x")
	for text, folder := range map[string]string{
		"https://example.org":                   "https://example.org/",
		"https://example.org/raft":              "https://example.org/raft/",
		"https://example.org/raft/":             "https://example.org/raft/",
		"https://example.org/raft/index.html":   "https://example.org/raft/",
		"https://example.org/index.html":        "https://example.org/",
		`HTTP://example.org:8080/~a&b/"my" <i>`: "http://example.org:8080/~a&b/%22my%22%20%3Ci%3E/",
	} {
		u, err := ParseURL(text)
		if err != nil {
			t.Fatalf("ParseURL(%q): %v", text, err)
		}
		s, err := plain.WithURL(u)
		if err != nil {
			t.Fatalf("WithURL(%q): %v", text, err)
		}
		if got, want := openGraph(s)["image"], folder+openGraph(plain)["image"]; got != want {
			t.Errorf("for a site published at %q, og:image is %q, want %q", text, got, want)
		}
	}
}

func TestInvalidURLShowsAnExample(t *testing.T) {
	for _, text := range []string{
		"", "example.org/raft", "/raft", "https://", "https://:80", "ftp://example.org", "https://exa mple.org",
		"https://example.org/?a=1", "https://example.org/#open=lesson-1", "https://me:secret@example.org",
	} {
		_, err := ParseURL(text)
		expect.Contains(t, fmt.Sprintf("the error of ParseURL(%q)", text), fmt.Sprint(err), "such as https://")
	}
}
