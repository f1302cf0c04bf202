package script

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func FuzzParseAction(f *testing.F) {
	for _, a := range actions {
		f.Add(a.line)
		for _, line := range a.same {
			f.Add(line)
		}
	}
	for _, line := range []string{"", "at 1s heal", `put c1 x "a`, "loss 5.", "note \"\\u00a0\"", "latency s1 s2 ..", "without ,", "x\x00\xff"} {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, line string) {
		a, err := ParseAction(line)
		if err != nil {
			var one *Error
			if !errors.As(err, &one) {
				t.Fatalf("ParseAction(%q): got the error %#v, want an *Error", line, err)
			}
			if one.Column < 1 {
				t.Fatalf("ParseAction(%q): the error %q has the column %d, want at least 1", line, one, one.Column)
			}
			if one.Error() == "" {
				t.Fatalf("ParseAction(%q): the error is empty, want a message", line)
			}
			return
		}
		printed := a.String()
		again, err := ParseAction(printed)
		if err != nil {
			t.Fatalf("%q prints as %q, which does not parse: %v", line, printed, err)
		}
		if !reflect.DeepEqual(a, again) {
			t.Fatalf("%q parses as %#v, but its printed form %q parses as %#v; want the same action", line, a, printed, again)
		}
		if twice := again.String(); twice != printed {
			t.Fatalf("%q prints as %q and then as %q, want the same text", line, printed, twice)
		}
		if err := Check(a, FirstServers(MaxServers), MaxClients, nil); err != nil {
			t.Fatalf("%q parses, but Check refuses it even with the most servers and clients: %v", line, err)
		}
	})
}

func FuzzParse(f *testing.F) {
	f.Add(full)
	f.Add(long(20))
	f.Add("servers 26\nservers 3\nat 1s heal\nheal\nat 0s x\nat 1s event 3 heal\nat 1s event 2 heal")
	f.Add("\xff\xfe\x00")
	f.Add("at 1s note \"\nfaults none none\nwithout a,a")
	f.Fuzz(func(t *testing.T, text string) {
		sc, err := Parse(strings.NewReader(text), "fuzz.txt")
		if err != nil {
			var all *Errors
			if !errors.As(err, &all) {
				t.Fatalf("Parse(%q): the error %q is a %T, want *Errors", text, err, err)
			}
			lines := strings.Count(text, "\n") + 1
			last := 0
			for _, one := range all.List {
				if one.File != "fuzz.txt" {
					t.Fatalf("Parse(%q): the error %q names the file %q, want fuzz.txt", text, one, one.File)
				}
				if one.Line < max(1, last) {
					t.Fatalf("Parse(%q): the error %q is in line %d, want at least %d, as errors are in line order", text, one, one.Line, max(1, last))
				}
				if one.Line > lines {
					t.Fatalf("Parse(%q): the error %q is in line %d, but the text has only %d lines", text, one, one.Line, lines)
				}
				if one.Column < 1 {
					t.Fatalf("Parse(%q): the error %q has the column %d, want at least 1", text, one, one.Column)
				}
				last = one.Line
			}
			return
		}
		var first strings.Builder
		if _, err := sc.WriteTo(&first); err != nil {
			if !strings.Contains(err.Error(), "its line is longer") {
				t.Fatalf("writing the scenario parsed from %q: %v", text, err)
			}
			return
		}
		again, err := Parse(strings.NewReader(first.String()), "again.txt")
		if err != nil {
			t.Fatalf("parsing the written scenario: %v\n%s", err, first.String())
		}
		sameRun(t, again, sc)
		var second strings.Builder
		if _, err := again.WriteTo(&second); err != nil {
			t.Fatalf("writing the scenario a second time: %v", err)
		}
		expect.Equal(t, "text after a second round trip", second.String(), first.String())
	})
}
