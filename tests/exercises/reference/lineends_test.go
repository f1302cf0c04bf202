package reference

import (
	"bytes"
	"io/fs"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestSolutionsMayHaveCRLF(t *testing.T) {
	names, err := fs.Glob(sources, "*/*.go")
	if len(names) == 0 {
		t.Fatalf("got no embedded solution files (error %v), want some", err)
	}
	for _, name := range names {
		text, err := sources.ReadFile(name)
		if err != nil {
			t.Fatalf("reading an embedded solution: %v", err)
		}
		want, wantTag := cutBuildTag(text)
		got, tag := cutBuildTag(bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n")))
		expect.Equal(t, name+": cutBuildTag's tag with CRLF, which must be the same as with LF", tag, wantTag)
		expect.DeepEqual(t, name+": cutBuildTag's text with CRLF, which must be the same as with LF", string(got), string(want))
	}
}
