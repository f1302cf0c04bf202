//go:build unix

package serve

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"unicode/utf16"

	"raftarium/kv"
	"raftarium/kv/live"
)

func readAll(text string) (map[string]string, error) {
	store := map[string]string{}
	_, err := readExport(strings.NewReader(text), func(key, value string) error {
		store[key] = value
		return nil
	})
	return store, err
}

func inUTF16(order binary.AppendByteOrder, text string) string {
	var b []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		b = order.AppendUint16(b, unit)
	}
	return string(b)
}

func TestExportOpensAsToolsSaveIt(t *testing.T) {
	const export = `{"key":"größe 😀","value":" {\r\n}\n"}
{"key":"a","value":"}"}
{"keyBase64":"/w==","base64":"/g=="}
{"count":3}
`
	want := map[string]string{"größe 😀": " {\r\n}\n", "a": "}", "\xff": "\xfe"}
	var indented bytes.Buffer
	for line := range strings.Lines(export) {
		if err := json.Indent(&indented, []byte(line), "", "  "); err != nil {
			t.Fatal(err)
		}
	}
	layouts := map[string]string{
		"as exported":      export,
		"sort":             strings.Join(slices.Sorted(strings.Lines(export)), ""),
		"jq":               indented.String(),
		"empty lines":      "\n" + strings.ReplaceAll(export, "\n", " \n\n"),
		"no final newline": strings.TrimSpace(export),
	}
	encodings := map[string]func(string) string{
		"UTF-8":              func(s string) string { return s },
		"byte order mark":    func(s string) string { return "\ufeff" + s },
		"UTF-16":             func(s string) string { return inUTF16(binary.LittleEndian, "\ufeff"+s) },
		"UTF-16, big endian": func(s string) string { return inUTF16(binary.BigEndian, "\ufeff"+s) },
		"UTF-16, no mark":    func(s string) string { return inUTF16(binary.LittleEndian, s) },
	}
	for layout, text := range layouts {
		for encoding, encode := range encodings {
			for _, end := range []string{"\n", "\r\n", "\r"} {
				if got, err := readAll(encode(strings.ReplaceAll(text, "\n", end))); err != nil || !maps.Equal(got, want) {
					t.Errorf("%s, %s, %q: got %q, %v", layout, encoding, end, got, err)
				}
			}
		}
		for n := range len(strings.TrimSpace(text)) {
			if _, err := readAll(text[:n]); err == nil {
				t.Errorf("%s: the first %d bytes pass for the whole file", layout, n)
			}
		}
	}
}

func TestRefusalOfAnExportNamesTheCause(t *testing.T) {
	for text, want := range map[string]string{
		`{"key":"x","value":1}`:                     `line 1 is invalid: "value" must be a string in quotes`,
		"\n{\n\"key\": true,\n\"value\": \"a\"\n}":  `line 2 is invalid: "key" must be a string in quotes`,
		`{"count":"0"}`:                             "whole number",
		"[\n" + exampleLine + "\n]":                 "jq -c",
		"{\"key\":\"gr\xf6\xdfe\",\"value\":\"a\"}": "save the file as UTF-8",
		`{"count":0}` + "\n" + `{"count":0}`:        "line 2 has a second count",
		`{"count":2}` + "\n" + exampleLine:          "line 1: the count is 2, but should be 1",
		exampleLine + exampleLine:                   "one line for each key",
		strings.Repeat("x", maxLine+1):              "line 1 is too long",
	} {
		if _, err := readAll(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: got %v, want %q", text, err, want)
		}
	}
}

// expansion returns the length of a line whose key and value repeat one byte.
func expansion(b byte) int {
	var l line
	l.Key, l.KeyBase64 = forJSON(string([]byte{b, b, b}))
	l.Value, l.Base64 = l.Key, l.KeyBase64
	text, _ := json.Marshal(l) // a line always has an encoding
	return len(text)
}

func TestImportAcceptsEachExportUpToTheLimits(t *testing.T) {
	var worst byte
	for b := range 256 {
		if expansion(byte(b)) > expansion(worst) {
			worst = byte(b)
		}
	}
	type sizes struct{ key, value int }
	for _, fill := range []string{string([]byte{worst}), "\xff"} {
		for size, fits := range map[sizes]bool{
			{1, 0}:                               true,
			{live.MaxKey - 1, live.MaxValue - 1}: true,
			{live.MaxKey, live.MaxValue}:         true,
			{0, 1}:                               false,
			{live.MaxKey + 1, 1}:                 false,
			{1, live.MaxValue + 1}:               false,
		} {
			key, value := strings.Repeat(fill, size.key), strings.Repeat(fill, size.value)
			var l line
			l.Key, l.KeyBase64 = forJSON(key)
			l.Value, l.Base64 = forJSON(value)
			text, _ := json.Marshal(l) // a line always has an encoding
			got, err := readAll(string(text) + "\r\n" + `{"count":1}`)
			if fits && (err != nil || got[key] != value) {
				t.Errorf("%+v of %q: %v", size, fill, err)
			}
			if !fits && (err == nil || !strings.Contains(err.Error(), "a key has 1 to")) {
				t.Errorf("%+v of %q: got %v, want a refusal", size, fill, err)
			}
		}
	}
}

// slowService receives one value at a time at a rate, and reports its progress as a client does.
// It hangs after a number of bytes.
type slowService struct {
	kv.Service
	progress   *progress
	rate, left int // in bytes per second, and in bytes
	link       chan struct{}
}

func (s *slowService) Put(ctx context.Context, _, value string) error {
	select {
	case s.link <- struct{}{}:
		defer func() { <-s.link }()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	for part := range slices.Chunk([]byte(value), s.rate) {
		s.left -= len(part)
		if s.left < 0 {
			<-ctx.Done()
		}
		time.Sleep(time.Duration(len(part)) * time.Second / time.Duration(s.rate))
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if len(part) == s.rate {
			s.progress.note()
		}
	}
	return nil
}

func TestImportTimesOutOnlyWithoutProgress(t *testing.T) {
	const total, timeout = 1_000_000, 5 * time.Second
	for _, size := range []int{2000, 20_000, total} {
		var export strings.Builder
		for i := range total / size {
			fmt.Fprintf(&export, `{"key":"k%d","value":"%s"}`+"\n", i, strings.Repeat("v", size))
		}
		fmt.Fprintf(&export, `{"count":%d}`, total/size)
		for _, rate := range []int{10_000, 100_000} {
			for _, hangsAfter := range []int{0, total / 2, total} {
				synctest.Test(t, func(t *testing.T) {
					service := &slowService{progress: new(progress), rate: rate, left: hangsAfter, link: make(chan struct{}, 1)}
					im := importer{ctx: t.Context(), service: service, timeout: timeout, progress: service.progress, messages: io.Discard}
					begun := time.Now()
					err := im.run(strings.NewReader(export.String()))
					overtime := time.Since(begun) - time.Duration(hangsAfter/rate)*time.Second
					timedOut := err != nil && strings.Contains(err.Error(), "no progress within 5s") && overtime >= timeout && overtime <= timeout+time.Second
					if hangsAfter == total && err != nil || hangsAfter < total && !timedOut {
						t.Errorf("%d bytes each at %d B/s, hanging after %d: %v, %v after the last byte", size, rate, hangsAfter, err, overtime)
					}
				})
			}
		}
	}
}

func TestValuesReturnAndSwapExactly(t *testing.T) {
	run := startServer(t)
	old := ""
	for _, value := range []string{"port=80\n", "\n\n", "\r\n\x00\xff", "\ufeffa", strings.Repeat("\n", live.MaxValue), ""} {
		run(10, "cas", "x", "--old-file", writeFile(t, "other"), "new")
		run(0, "cas", "x", "--old-file", writeFile(t, old), "--new-file", writeFile(t, value))
		old = run(0, "get", "--raw", "x")
		if old != value || run(0, "get", "x") != value+"\n" {
			t.Fatalf("got %.20q, want %.20q", old, value)
		}
	}
	run(0, "cas", "x", "", "--new-file", writeFile(t, "a\n"))
	run(0, "cas", "x", "b", "--old-file", writeFile(t, "a\n"))
	run(1, "cas", "x", "b", "--new-file", writeFile(t, strings.Repeat("v", live.MaxValue+1)))
	run(2, "cas", "x", "--old-file", "-", "--new-file", "-")
	run(2, "cas", "x", "b", "c", "--old-file", writeFile(t, "b"))
	run(2, "cas", "x", "--old-file", writeFile(t, "b"))
	run(2, "cas", "x", "c", "--old-file", t.TempDir()+"/missing")
	run(2, "get", "x", "--raw", "--json")
	if got := run(0, "get", "x"); got != "b\n" {
		t.Error(got)
	}
}
