package spy

import (
	"strings"
	"testing"

	"raftarium/kv"
)

func TestLongKeysAreShortened(t *testing.T) {
	long := strings.Repeat("a", 70_000)
	phrases := describeNewValues(map[string]string{long + "old": "1"}, map[string]string{long: long})
	phrases = append(phrases, describeOp(kv.Op{Kind: kv.Get, Key: long}), describeOp(kv.Op{Kind: kv.Put, Key: long, Value: long}))
	for _, phrase := range phrases {
		if len(phrase) > 80 {
			t.Errorf("got %d bytes in the description %.40q, want at most 80", len(phrase), phrase)
		}
	}
}
