package servicetest

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

const anyTextRule = "A key or a value can be any valid UTF-8 text, of any length, and a snapshot must keep it exactly. So an encoding must escape its separators and its own escape character, as encoding/json does, or store the length of each text. It must not reserve any key."

// ExpectAnyText checks that keys, values and saved results survive a snapshot, whatever text they hold.
func ExpectAnyText(r *lab.T) {
	for _, text := range awkwardTexts() {
		expectText(r.Code.Server, text)
	}

	// A snapshot's own bytes contain whichever separators its encoding uses. A snapshot of all ASCII characters also
	// contains its escape sequences.
	ascii := make([]byte, utf8.RuneSelf)
	for c := range ascii {
		ascii[c] = byte(c)
	}
	for _, text := range []string{"a", string(ascii)} {
		state := expectText(r.Code.Server, text)
		expectText(r.Code.Server, "a"+strings.ToValidUTF8(string(state), "?"))
	}
}

// awkwardTexts returns texts that home-made encodings tend to lose. The most readable come first. All are valid UTF-8,
// because encoding/json replaces invalid bytes.
func awkwardTexts() []string {
	texts := []string{
		"a=b", "a b", "-", "0", "a,b", "a\nb", "a\r\nb", `say "a"`, `a\nb`, `\u0041`, "%20%s", "&amp;", `{"a":1}`, "1:a", "007", "null",
		"", "session:1", "client:1", "seq:1", "sessions", // the session table must not share the keys' namespace
		"é日本😀", "\u00a0a\u2028", "\ufeffa\ufffd",
	}
	for c := range rune(utf8.RuneSelf) {
		texts = append(texts, string([]rune{c, 'a', c, c, 'b', c}))
	}
	// These are too long for a length of 1 or 2 bytes, and for a scanner's usual buffers.
	return append(texts, strings.Repeat("a", 300), strings.Repeat("a", 70_000), strings.Repeat("a", 1<<20+1))
}

// expectText restarts a server from a snapshot that has text as a value, as a key and as the result of a Get. It returns
// that snapshot's state.
func expectText(code kv.ServerImplementation, text string) (state []byte) {
	run := newInterludeRun(code, everyEntry)
	pairs := []kv.Op{put("first", text), put(text, "second"), put("last", "")}
	for _, op := range pairs {
		run.addOp(bystander, op)
	}
	get := run.addOp(1, kv.Op{Kind: kv.Get, Key: "first"})
	run.catchUp()
	run.compact()

	run.server = spy.FreshService(code, run.logLimit)
	run.server.PanicRule = fmt.Sprintf("This snapshot has the text %s as a key and as a value. %s", quote(text), anyTextRule)
	run.restore()
	run.catchUp()
	for _, op := range pairs {
		if got := run.server.Value(op.Key); got != op.Value {
			spy.Fail(spy.Mismatch{
				Mistake:  "a server lost or changed a value when it restarted from its snapshot",
				Had:      fmt.Sprintf("offered a state with an empty value, and with the text %s as a key and as a value", quote(text)),
				Got:      "Restored with that state",
				Expected: fmt.Sprintf("the value %s for the key %s", quote(op.Value), quote(op.Key)),
				Found:    "the value " + quote(got),
				Rule:     anyTextRule,
			})
		}
	}

	run.had = []string{fmt.Sprintf("a restart from a snapshot with the text %s as a key and as a value", quote(text))}
	run.request(get)
	run.catchUp()
	return run.saved.State
}
