package reference

import (
	"bytes"
	"io/fs"
	"testing"
)

func TestSolutionsMayHaveCRLF(t *testing.T) {
	names, err := fs.Glob(sources, "*/*.go")
	if len(names) == 0 {
		t.Fatalf("got no files (%v)", err)
	}
	for _, name := range names {
		text, err := sources.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		want, wantTag := cutBuildTag(text)
		got, tag := cutBuildTag(bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n")))
		if tag != wantTag || !bytes.Equal(got, want) {
			t.Errorf("%s: got %q and %.30q, want %q and %.30q", name, tag, got, wantTag, want)
		}
	}
}
