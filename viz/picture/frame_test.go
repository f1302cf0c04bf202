package picture_test

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

func TestAnIframeIsOneASCIILineThatKeepsItsTexts(t *testing.T) {
	const words, address = "S1's \"log\" <b> &amp;\n领导者", "notes/#open=figure-7&embed=1"
	v := &cluster.View{Servers: []cluster.ServerView{{ID: 1, Up: true}}}
	frame := picture.Frame(v, scene.Options{Theme: &ui.Dark}, words, words, address)
	outer := regexp.MustCompile(`^<iframe title="([^"]*)"[^']* srcdoc='([^']*)'></iframe>$`).FindStringSubmatch(frame)
	if outer == nil {
		t.Fatalf("got %q, want an iframe with a title and a srcdoc", frame)
	}
	expect.Equal(t, "the iframe's unescaped title", html.UnescapeString(outer[1]), words)
	if i := strings.IndexFunc(frame, func(r rune) bool { return r < ' ' || r > '~' }); i >= 0 {
		t.Errorf("the iframe contains %+.20q, want only printable ASCII", frame[i:])
	}
	inner := regexp.MustCompile(`href="([^"]*)".*<p dir="ltr">([^<]*)</p><svg .*>S1<.*Play`).FindStringSubmatch(html.UnescapeString(outer[2]))
	if inner == nil {
		t.Fatalf("got the srcdoc %q, want a link, a caption, a picture of S1 and Play", outer[2])
	}
	expect.Equal(t, "the unescaped link in the srcdoc", html.UnescapeString(inner[1]), address)
	expect.Equal(t, "the unescaped caption in the srcdoc", html.UnescapeString(inner[2]), words)
}
