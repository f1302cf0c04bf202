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
			t.Fatal(err)
		}
		want, wantTag := cutBuildTag(text)
		got, tag := cutBuildTag(bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n")))
		expect.Equal(t, "the build tag of "+name+" with CRLF", tag, wantTag)
		expect.Equal(t, "the text of "+name+" with CRLF", string(got), string(want))
	}
}
