package picture_test

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

func TestAFrameIsOneLineThatKeepsItsTexts(t *testing.T) {
	const words, address = "S1's \"log\" <b> &amp;\n领导者", "notes/#open=figure-7&embed=1"
	v := &cluster.View{Servers: []cluster.ServerView{{ID: 1, Up: true}}}
	frame := picture.Frame(v, scene.Options{Theme: &ui.Dark}, words, words, address)
	outer := regexp.MustCompile(`^<iframe title="([^"]*)"[^']* srcdoc='([^']*)'></iframe>$`).FindStringSubmatch(frame)
	if outer == nil || html.UnescapeString(outer[1]) != words || strings.ContainsFunc(frame, func(r rune) bool { return r < ' ' || r > '~' }) {
		t.Fatal(frame)
	}
	inner := regexp.MustCompile(`href="([^"]*)".*<p dir="ltr">([^<]*)</p><svg .*>S1<.*Play`).FindStringSubmatch(html.UnescapeString(outer[2]))
	if inner == nil || html.UnescapeString(inner[1]) != address || html.UnescapeString(inner[2]) != words {
		t.Error(outer[2])
	}
}
