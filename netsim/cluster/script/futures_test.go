package script

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

const threeFutures = `
future 1 until 3s event 900
at 1s crash s1
at 2s event 500 crash s2

future 2 "S2 \"stays\" up" from 1 at 2s until 4s current
at 2.5s heal

future 3 from 2 at 2.5s
`

func TestFuturesRoundTrip(t *testing.T) {
	file := formatLine + "\n" + threeFutures
	for name, text := range map[string]string{
		"plain":                file,
		"BOM and CRLF":         "\ufeff" + strings.ReplaceAll(file, "\n", "\r\n"),
		"code fence":           "Try this:\n```\n" + file + "```\n",
		"unquoted format line": "needs raftarium format 2\n" + threeFutures,
		"curly quotes":         "“needs raftarium format 2”\n" + threeFutures,
	} {
		t.Run(name, func(t *testing.T) {
			sc, err := Parse(strings.NewReader(text), "f")
			if err != nil {
				t.Fatalf("Parse(%q) failed: %v", text, err)
			}
			expect.Equal(t, "steps of the current future", fmt.Sprint(sc.Steps), "[at 1s crash s1 at 2.5s heal]")
			if expect.Len(t, "futures", sc.Futures, 3) {
				expect.Equal(t, "steps of the third future", fmt.Sprint(sc.Futures[2].Steps), "[at 1s crash s1]")
			}
			var b strings.Builder
			if _, err := sc.WriteTo(&b); err != nil {
				t.Fatalf("writing the parsed scenario: %v", err)
			}
			if !strings.HasPrefix(b.String(), formatLine+"\nservers") {
				t.Errorf("WriteTo wrote\n%s\nwant it to start with %s and the settings", &b, formatLine)
			}
			if !strings.HasSuffix(b.String(), threeFutures) {
				t.Errorf("WriteTo wrote\n%s\nwant it to end with%s", &b, threeFutures)
			}
		})
	}
}

func TestInvalidFutureGetsOneErrorWithItsCause(t *testing.T) {
	const first = formatLine + "\nfuture 1\n"
	var many strings.Builder
	for i := range MaxFutures {
		fmt.Fprintf(&many, "future %d from 1 at 2s\n", i+2)
	}
	for _, c := range [][2]string{
		{"\"needs raftarium format 99\"\nnew words", "open the file with a newer version"},
		{`"needs raftarium format "`, "the format needs a number"},
		{"future 1", "must start with the line " + formatLine},
		{first + formatLine, "stated only once"},
		{formatLine + "\nat 1s heal\nfuture 1", "must be above line 2"},
		{first + "future 3", `f:3:8: found "3", but futures must be numbered in order`},
		{first + "future 2", "`from` and the number"},
		{first + "future 2 from 2 at 1s", "an earlier one"},
		{first + "future 2 from 1", "`at` and the time"},
		{first + "future 2 from 1 at", "f:3:19: found the end of the line"},
		{first + "future 2 from 1 at 1s until", "found the end of the line"},
		{first + "future 2 from 1 at 1s curr", "a future's line looks like"},
		{first + `future 2 "a\nb" from 1 at 1s`, "one line of at most"},
		{first + `future 2 "a`, "never closed"},
		{first + "future 2 from 1 at 1s current\nfuture 3 from 1 at 1s current", "line 3 is already the current one"},
		{first + "future 2 from 1 at 2s\nat 1s heal", "line 3 is already at 2s"},
		{first + "future 2 from 1 at 2s\nat 2s crash s9", `f:4:13: found "s9"`},
		{first + many.String(), "at most 256 futures"},
		{first + strings.Repeat("at 1s heal\n", 1000) + many.String(), "at most 200000 actions"},
	} {
		sc, err := Parse(strings.NewReader(c[0]), "f")
		if err == nil {
			err = sc.Check(nil)
		}
		wantOneError(t, c[0], err, c[1])
	}
}
