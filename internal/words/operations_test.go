package words

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
)

func TestOperationsHaveALongAndAShortForm(t *testing.T) {
	long := "1" + strings.Repeat("é", 12)
	for name, c := range map[string]struct {
		op                 kv.Op
		long, short, value string
	}{
		"get":                {kv.Op{Kind: kv.Get, Key: "x"}, "get x", "get x", ""},
		"a key with =":       {kv.Op{Kind: kv.Put, Key: "a=b", Value: "7"}, "put a=b 7", "a=b=7", "7"},
		"an empty value":     {kv.Op{Kind: kv.Put, Key: "x"}, `put x ""`, `x=""`, `""`},
		"a trailing space":   {kv.Op{Kind: kv.Append, Key: "x", Value: "41 "}, "append x 41", "x+=41", "41"},
		"an empty old value": {kv.Op{Kind: kv.CompareAndSwap, Key: "x", Value: "B"}, `cas x "" B`, `x:""→B`, "B"},
		"register":           {kv.Op{Kind: kv.Register, Value: "nonce"}, "register a session", "register", ""},
		"expire":             {kv.Op{Kind: kv.Expire}, "end a session", "expire", ""},
		"a long value":       {kv.Op{Kind: kv.Put, Key: "x", Value: long + "z"}, "put x …" + long[3:] + "z", "x=…éééééz", "…éééééz"},
	} {
		t.Run(name, func(t *testing.T) {
			short, value := AppendShortOperation(nil, &c.op)
			expect.Equal(t, "the long form", string(AppendOperation(nil, &c.op)), c.long)
			expect.Equal(t, "the short form", string(short), c.short)
			expect.Equal(t, "the value in the short form", string(short[value:]), c.value)
		})
	}
}
