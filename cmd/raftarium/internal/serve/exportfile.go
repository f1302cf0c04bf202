//go:build !js

package serve

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"unicode/utf8"

	"raftarium/kv/live"
	"raftarium/netsim/cluster/script/plain"
)

// maxLine holds a key and a value of which JSON escapes each byte.
const maxLine = 6*(live.MaxKey+live.MaxValue) + 100

const exampleLine = `{"key":"x","value":"a"}`

// readExport visits the keys of an export, and returns their number. The count is the last line,
// or in a sorted file the first one.
func readExport(in io.Reader, visit func(key, value string) error) (keys int, err error) {
	objects := newObjectReader(in)
	var count *int
	countLine := 0
	ended := false
	for objects.next() {
		if ended {
			return keys, fmt.Errorf("line %d follows the count, which must be the last line, or the first one", objects.line)
		}
		l, err := parseLine(objects.text)
		if err != nil {
			return keys, fmt.Errorf("line %d %w", objects.line, err)
		}
		if l.isCount() {
			if count != nil {
				return keys, fmt.Errorf("line %d has a second count: import each export on its own", objects.line)
			}
			count = l.Count
			countLine = objects.line
			ended = keys > 0
			continue
		}
		key, _ := fromJSON(l.Key, l.KeyBase64)
		value, _ := fromJSON(l.Value, l.Base64)
		if key == "" || len(key) > live.MaxKey || len(value) > live.MaxValue {
			return keys, fmt.Errorf("line %d: a key has 1 to %d bytes, and a value at most %d", objects.line, live.MaxKey, live.MaxValue)
		}
		if err := visit(key, value); err != nil {
			return keys, err
		}
		keys++
	}
	switch err := objects.lines.Err(); {
	case errors.Is(err, bufio.ErrTooLong):
		return keys, fmt.Errorf("line %d is too long: it may have one key of %d bytes, and one value of %d", objects.read+1, live.MaxKey, live.MaxValue)
	case err != nil:
		return keys, fmt.Errorf("line %d: %w", objects.read+1, err)
	case count == nil:
		return keys, fmt.Errorf(`the file is cut short: it lacks a last line such as {"count":%d}`, keys)
	case *count != keys:
		return keys, fmt.Errorf("line %d: the count is %d, but should be %d, the number of keys in the file", countLine, *count, keys)
	}
	return keys, nil
}

func (l *line) isCount() bool { return l.Count != nil && l.Key == nil && l.KeyBase64 == nil }

// parseLine decodes a count, or a key with its value. Its error continues the words "line N".
func parseLine(text []byte) (l line, err error) {
	if !utf8.Valid(text) { // package json would replace the bytes
		return l, errors.New("is invalid or cut short: its text is not UTF-8; save the file as UTF-8 or UTF-16")
	}
	if text[0] == '[' {
		return l, fmt.Errorf("begins a list, but each key needs one line such as %s: convert the file with jq -c '.[]'", exampleLine)
	}
	err = json.Unmarshal(text, &l)
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok && wrong.Field == "count" {
		return l, errors.New(`is invalid: "count" must be a whole number without quotes, as in {"count":3}`)
	} else if ok && wrong.Field != "" {
		return l, fmt.Errorf("is invalid: %q must be a string in quotes, as in %s", wrong.Field, exampleLine)
	}
	_, hasKey := fromJSON(l.Key, l.KeyBase64)
	_, hasValue := fromJSON(l.Value, l.Base64)
	complete := l.isCount() || hasKey && hasValue
	if err != nil || !complete {
		return l, fmt.Errorf("is invalid or cut short: found %.40q, but expected one line for each key, such as %s", text, exampleLine)
	}
	return l, nil
}

// objectReader splits a file into JSON objects. Each has one line, or is indented as by jq: then
// its first line is "{", and its last one "}".
type objectReader struct {
	lines *bufio.Scanner
	read  int    // number of lines
	line  int    // at which the object begins
	text  []byte // of the object; never empty
}

func newObjectReader(in io.Reader) *objectReader {
	lines := bufio.NewScanner(plain.NewReader(in))
	lines.Buffer(nil, maxLine)
	return &objectReader{lines: lines}
}

// next reads an object, which may be incomplete. It returns false at the end of the file.
func (r *objectReader) next() bool {
	r.text = r.text[:0]
	for len(r.text) <= maxLine && r.lines.Scan() {
		r.read++
		part := bytes.TrimSpace(r.lines.Bytes())
		isFirst := len(r.text) == 0
		if isFirst {
			r.line = r.read
		}
		r.text = append(r.text, part...)
		isWhole := isFirst && len(part) > 0 && string(part) != "{"
		if isWhole || string(part) == "}" {
			return true
		}
	}
	return len(r.text) > 0 && r.lines.Err() == nil
}
