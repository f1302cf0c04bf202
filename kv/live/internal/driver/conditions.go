//go:build !js

package driver

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
)

// etag returns a value's entity tag, including the quotes.
func etag(value []byte) string { return fmt.Sprintf(`"%x"`, sha256.Sum256(value)) }

// condition holds the tags from If-Match and If-None-Match (RFC 9110, 13.1). A list may be just "*", and is empty if
// its header is absent.
type condition struct{ Match, NoneMatch []string }

// firstTag matches the first tag in a list. Tags may contain commas.
var firstTag = regexp.MustCompile(`^((?:W/)?"[^\x00-\x20"\x7f]*")[ \t]*(?:,[, \t]*|$)`)

func parseCondition(h http.Header) (c condition, err error) {
	if c.Match, err = parseTags(h, "If-Match"); err == nil {
		c.NoneMatch, err = parseTags(h, "If-None-Match")
	}
	return c, err
}

// parseTags parses the named header. It rejects an empty list, so that an unset shell variable can't disable a
// condition.
func parseTags(h http.Header, name string) (tags []string, err error) {
	text := strings.Join(h[name], ",")
	if h[name] == nil || text == "*" {
		return h[name], nil
	}
	for rest := strings.TrimLeft(text, ", \t"); rest != "" || tags == nil; {
		found := firstTag.FindStringSubmatch(rest)
		if found == nil {
			return nil, refusal(wire.Invalid, `the header %s has %.80q, but needs * or ETags with their quotes, such as "2d71"`, name, text)
		}
		tags = append(tags, found[1])
		rest = rest[len(found[0]):]
	}
	return tags, nil
}

// Other systems use these headers to restrict a write. Ignoring them could overwrite a value that the client meant to
// protect. "If" is from WebDAV.
var foreignHeaders = []string{"If-Unmodified-Since", "If", "Content-Range"}

// refuseUnsupported returns an error if the server would have to ignore one of a write's headers.
func refuseUnsupported(r *http.Request, c condition) error {
	for _, name := range foreignHeaders {
		overridden := name == "If-Unmodified-Since" && c.Match != nil // RFC 9110, 13.1.4
		if r.Header[name] != nil && !overridden {
			return refusal(wire.Invalid, "this server does not support the header %s in a write; it supports If-Match and If-None-Match", name)
		}
	}
	return nil
}

// refuseQuery returns an error if a request for a key has a query. That may be a part of the key, as in page?id=2, or
// another system's option, such as ?ttl=30 or ?cas=0.
func refuseQuery(r *http.Request) error {
	if r.URL.RawQuery == "" && !r.URL.ForceQuery {
		return nil
	}
	return refusal(wire.Invalid, "a request for a key takes no query, but this one has %.80q: if the ? is part of the key, write it as %%3F; "+
		"for a condition, send the header If-None-Match: * to create a key, or If-Match with the ETag of a GET to change it", "?"+r.URL.RawQuery)
}

func (c condition) present() bool { return len(c.Match)+len(c.NoneMatch) > 0 }

// evaluate reports whether a value satisfies each header. Only If-None-Match accepts weak tags.
func (c condition) evaluate(value []byte) (match, noneMatch bool) {
	var tag string // computed only if needed, since hashing a large value is slow
	if listsTags(c.Match) || listsTags(c.NoneMatch) {
		tag = etag(value)
	}
	exists := len(value) > 0

	match, noneMatch = true, true
	if listsTags(c.Match) {
		match = slices.Contains(c.Match, tag)
	} else if isWildcard(c.Match) {
		match = exists
	}
	if listsTags(c.NoneMatch) {
		noneMatch = !slices.Contains(c.NoneMatch, tag) && !slices.Contains(c.NoneMatch, "W/"+tag)
	} else if isWildcard(c.NoneMatch) {
		noneMatch = !exists
	}
	return match, noneMatch
}

func isWildcard(list []string) bool { return len(list) > 0 && list[0] == "*" }
func listsTags(list []string) bool  { return len(list) > 0 && list[0] != "*" }

// asSwap converts a conditional write into the equivalent compare-and-swap, given the key's value. If the value is "a":
//
//	Append "b" with If-Match: *        swaps "a" for "ab"
//	Append "b" with If-None-Match: *   compares with "(false condition)", and so fails
func (c condition) asSwap(write kv.Op, value []byte) kv.Op {
	if match, noneMatch := c.evaluate(value); !match || !noneMatch {
		return kv.Op{Kind: kv.CompareAndSwap, Key: write.Key, Old: differentFrom(value)}
	}
	swap := kv.Op{Kind: kv.CompareAndSwap, Key: write.Key, Old: string(value), Value: write.Value}
	if write.Kind == kv.Append {
		swap.Value = swap.Old + write.Value
	}
	return swap
}

// falseCondition tells anyone reading the log why the comparison failed.
const falseCondition = "(false condition)"

func differentFrom(value []byte) string {
	if string(value) == falseCondition {
		return ""
	}
	return falseCondition
}
