package script

import (
	"io"
	"runtime"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
)

// repeated is a reader of n times the same text.
func repeated(text string, n int) io.Reader {
	readers := make([]io.Reader, n)
	for i := range readers {
		readers[i] = strings.NewReader(text)
	}
	return io.MultiReader(readers...)
}

func TestLimitsHoldAndRefusalsAreCheap(t *testing.T) {
	slow.Test(t, "parses files of many megabytes")
	const megabyte = 1 << 20
	comment := "#" + strings.Repeat("x", megabyte/32-2) + "\n"
	for _, test := range []struct {
		name     string
		at, over func() io.Reader
		err      string
	}{
		{"file size", func() io.Reader { return repeated(comment, 16*32) }, func() io.Reader { return repeated(comment, 16*32+1) }, "at most 16 MB"},
		{"a stream without end", nil, func() io.Reader { return endless{} }, "at most 16 MB"},
		{"line length", func() io.Reader { return strings.NewReader("#" + strings.Repeat("x", 65535)) },
			func() io.Reader { return strings.NewReader("#" + strings.Repeat("x", 65536)) }, "at most 65536"},
		{"one long line", nil, func() io.Reader { return repeated(strings.Repeat("x", megabyte), 16) }, "at most 65536"},
		{"run length", func() io.Reader { return strings.NewReader("for 1000h") }, func() io.Reader { return strings.NewReader("for 1001h") }, "1000h"},
		{"servers", func() io.Reader { return strings.NewReader("servers 25") }, func() io.Reader { return strings.NewReader("servers 26") }, "1 to 25"},
		{"clients", func() io.Reader { return strings.NewReader("clients 100") }, func() io.Reader { return strings.NewReader("clients 101") }, "0 to 100"},
		{"many mistakes", nil, func() io.Reader { return repeated(strings.Repeat("xyz\n", megabyte/4), 15) }, "and more than 100000 others"},
	} {
		t.Run(test.name, func(t *testing.T) {
			if test.at != nil {
				if _, err := Parse(test.at(), "f"); err != nil {
					t.Errorf("Parse refuses input exactly at the limit: %v", err)
				}
			}
			in := test.over()
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			_, err := Parse(in, "f")
			runtime.ReadMemStats(&after)
			if err == nil || !strings.Contains(err.Error(), test.err) {
				t.Errorf("input over the limit: got the error %v, want one containing %q", err, test.err)
			}
			if used := (after.TotalAlloc - before.TotalAlloc) / megabyte; used > 80 {
				t.Errorf("refusing the input allocates %d MB, want at most 80 MB", used)
			}
		})
	}
}
