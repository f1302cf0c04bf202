package travel

import (
	"io"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/splice"
	"raftarium/netsim/cluster/script"
)

func TestSplicedFilesWithFutures(t *testing.T) {
	files := splice.Files(t, "testdata/*.txt", "../testdata/*.txt", "../../../docs/scenarios/*.txt")
	files = slices.DeleteFunc(files, func(text string) bool { return len(parse(t, text).Branches()) < 2 })
	code := ours()

	splice.Test(t, files, func(text string) error {
		sc, err := script.Parse(strings.NewReader(text), "saved.txt")
		if err != nil {
			return err
		}
		r, err := Open(code, sc, Options{})
		if err != nil {
			return err
		}
		for _, f := range r.Futures() {
			r.Name(f)
			r.Switch(f)
			r.Work(100)
		}
		_, err = r.Saved().WriteTo(io.Discard)
		return err
	})
}
