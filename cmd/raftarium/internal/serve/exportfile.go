//go:build !js

package serve

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"hash/maphash"
	"io"

	"raftarium/internal/plaintext"
	"raftarium/kv/live"
)

// maxLine fits a key and value with worst-case escaping. A control character takes six bytes, as in \u0001, while
// non-ASCII characters at most triple in size.
const maxLine = 6*(live.MaxKey+live.MaxValue) + 100

const exampleLine = `{"key":"x","value":"a"}`

// readExport calls visit for each key in an export, and returns how many there were. The count must be the last line,
// or the first if the file was sorted.
func readExport(in io.Reader, visit func(key, value string) error) (keys int, err error) {
	file := bufio.NewReader(in)
	if err := checkUncompressed(file); err != nil {
		return 0, err
	}
	objects := newObjectReader(file)
	seen := newSeenKeys()
	var count *int
	countLine := 0
	ended := false
	for objects.next() {
		l, err := parseLine(objects.text)
		if err != nil {
			return keys, fmt.Errorf("line %d %w", objects.startLine, err)
		}
		if ended {
			return keys, fmt.Errorf(`line %d comes after the "count" line, which must be the last line or the first`, objects.startLine)
		}
		if l.isCount() {
			if count != nil {
				return keys, fmt.Errorf(`line %d is a second "count" line: import each exported file separately`, objects.startLine)
			}
			count = l.Count
			countLine = objects.startLine
			ended = keys > 0
			continue
		}
		key, _ := fromJSON(l.Key, l.KeyBase64)
		value, _ := fromJSON(l.Value, l.Base64)
		if err := cmp.Or(checkSizes(key, value), seen.add(key, value, objects.startLine)); err != nil {
			return keys, fmt.Errorf("line %d: %w", objects.startLine, err)
		}
		if err := visit(key, value); err != nil {
			return keys, err
		}
		keys++
	}
	switch err := objects.lines.Err(); {
	case errors.Is(err, bufio.ErrTooLong):
		return keys, fmt.Errorf("line %d is too long (over %d bytes): a line can hold one key of up to %d bytes, and one value of up to %d bytes", objects.linesRead+1, maxLine, live.MaxKey, live.MaxValue)
	case err != nil:
		return keys, fmt.Errorf("line %d: %w", objects.linesRead+1, err)
	case count == nil:
		return keys, fmt.Errorf(`the file is cut short: it lacks a last line such as {"count":%d}`, keys)
	case *count > keys:
		return keys, fmt.Errorf("keys are missing: the export had %d (line %d), but the file has only %d; copy or export it again", *count, countLine, keys)
	case *count < keys:
		return keys, fmt.Errorf("keys were added or repeated: the export had %d (line %d), but the file has %d", *count, countLine, keys)
	}
	return keys, nil
}

// seenKeys remembers the keys of a file. It keeps only a hash of each value, since the values may add up to a gigabyte.
type seenKeys struct {
	seed  maphash.Seed
	first map[string]keyLine
}

type keyLine struct {
	line      int
	valueHash uint64
}

func newSeenKeys() *seenKeys {
	return &seenKeys{seed: maphash.MakeSeed(), first: map[string]keyLine{}}
}

// add returns an error if an earlier line gave key another value.
func (s *seenKeys) add(key, value string, line int) error {
	hash := maphash.String(s.seed, value)
	first, repeated := s.first[key]
	if !repeated {
		s.first[key] = keyLine{line: line, valueHash: hash}
	} else if first.valueHash != hash {
		return fmt.Errorf(`the key %.40q has another value in line %d: delete one of the two lines, and lower the "count" by one`, key, first.line)
	}
	return nil
}

// compressions maps magic numbers to compression formats.
var compressions = map[string]string{
	"\x1f\x8b":         "gzip",
	"PK\x03\x04":       "zip",
	"BZh":              "bzip2",
	"\xfd7zXZ":         "xz",
	"\x28\xb5\x2f\xfd": "zstd",
}

func checkUncompressed(in *bufio.Reader) error {
	for start, format := range compressions {
		head, _ := in.Peek(len(start)) // a later read reports the error
		if string(head) == start {
			return fmt.Errorf("the file is compressed with %s: unpack it first", format)
		}
	}
	return nil
}

// objectReader splits a file into JSON objects. Each is either a single line, or pretty-printed jq-style with "{" and
// "}" on their own lines.
type objectReader struct {
	lines     *bufio.Scanner
	linesRead int    // lines read so far
	startLine int    // where the current object starts
	text      []byte // the current object; never empty
}

func newObjectReader(in io.Reader) *objectReader {
	lines := bufio.NewScanner(plaintext.NewReader(in))
	lines.Buffer(nil, maxLine)
	return &objectReader{lines: lines}
}

// next reads an object, which may be incomplete. It returns false at the end of the file.
func (r *objectReader) next() bool {
	r.text = r.text[:0]
	for len(r.text) <= maxLine && r.lines.Scan() {
		r.linesRead++
		// Sorting the file can move the byte order mark to any line.
		part := bytes.TrimSpace(bytes.TrimPrefix(r.lines.Bytes(), []byte("\ufeff")))
		isFirst := len(r.text) == 0
		if isFirst {
			r.startLine = r.linesRead
		}
		r.text = append(r.text, part...)
		isWhole := isFirst && len(part) > 0 && string(part) != "{"
		if isWhole || string(part) == "}" {
			return true
		}
	}
	return len(r.text) > 0 && r.lines.Err() == nil
}
