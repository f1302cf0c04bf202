package history

import (
	"testing"

	"raftarium/internal/testutil/splice"
)

func TestSplicedHistories(t *testing.T) {
	parse := func(text string) error {
		Is(text)
		h, err := Read(text)
		if err == nil {
			said(h.checkWithin(10_000))
		}
		return err
	}
	splice.Test(t, append(splice.Files(t, "testdata/*.txt"), splice.Literals(t, parse, "*_test.go")...), parse)
}
