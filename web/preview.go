package web

import (
	_ "embed"
	"fmt"
	"net/url"
	"strings"
)

// previewImage appears in link previews in chat apps. The page itself never loads it. Regenerate it with
// tests/tools/pictures.
//
//go:embed page/preview.png
var previewImage []byte

// previewStem is the image's file name, without the hash and extension.
const previewStem = "preview"

// ParseURL parses the URL at which a site will be published. The result ends with a slash.
func ParseURL(text string) (*url.URL, error) {
	const example = "such as https://example.org/raftarium/"
	u, err := url.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("%q is not the address of a web site, %s", text, example)
	}
	onTheWeb := u.Scheme == "https" || u.Scheme == "http"
	if !onTheWeb || u.Hostname() == "" {
		return nil, fmt.Errorf("%q must begin with https:// or http:// and a host, %s", text, example)
	}
	if u.User != nil || strings.ContainsAny(text, "?#") {
		return nil, fmt.Errorf("%q must have only a host and a path, %s", text, example)
	}
	if strings.HasSuffix(u.Path, "/"+indexName) {
		return u.JoinPath("../"), nil
	}
	return u.JoinPath("/"), nil
}
