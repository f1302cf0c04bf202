package spy

import (
	"strings"
	"testing"

	"raftarium/kv"
)

func TestLongKeysAndValuesAreShortened(t *testing.T) {
	long := strings.Repeat("a", 70_000)
	phrases := describeNewValues(map[string]string{long + "old": "1"}, map[string]string{long: long})
	phrases = append(phrases, describeOp(kv.Op{Kind: kv.Get, Key: long}), describeOp(kv.Op{Kind: kv.Put, Key: long, Value: long}))
	for _, phrase := range phrases {
		if len(phrase) > 80 {
			t.Errorf("with keys and values of %d bytes, the description that starts %.40q has %d bytes, want at most 80", len(long), phrase, len(phrase))
		}
	}
}
