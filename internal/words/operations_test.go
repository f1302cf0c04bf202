package words

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
)

func TestOperationsHaveALongAndAShortForm(t *testing.T) {
	long := "1" + strings.Repeat("é", 12)
	for _, c := range []struct {
		op                 kv.Op
		long, short, value string
	}{
		{kv.Op{Kind: kv.Get, Key: "x"}, "get x", "get x", ""},
		{kv.Op{Kind: kv.Put, Key: "a=b", Value: "7"}, "put a=b 7", "a=b=7", "7"},
		{kv.Op{Kind: kv.Put, Key: "x"}, `put x ""`, `x=""`, `""`},
		{kv.Op{Kind: kv.Append, Key: "x", Value: "41 "}, "append x 41", "x+=41", "41"},
		{kv.Op{Kind: kv.CompareAndSwap, Key: "x", Value: "B"}, `cas x "" B`, `x:""→B`, "B"},
		{kv.Op{Kind: kv.Register, Value: "nonce"}, "register a session", "register", ""},
		{kv.Op{Kind: kv.Expire}, "end a session", "expire", ""},
		{kv.Op{Kind: kv.Put, Key: "x", Value: long + "z"}, "put x …" + long[3:] + "z", "x=…éééééz", "…éééééz"},
	} {
		short, value := AppendShortOperation(nil, &c.op)
		expect.Equal(t, fmt.Sprintf("%+v: long form", c.op), string(AppendOperation(nil, &c.op)), c.long)
		expect.Equal(t, fmt.Sprintf("%+v: short form", c.op), string(short), c.short)
		expect.Equal(t, fmt.Sprintf("%+v: value in the short form", c.op), string(short[value:]), c.value)
	}
}
