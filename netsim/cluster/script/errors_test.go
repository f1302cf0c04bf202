package script

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/raft"
)

func TestActionErrorsHavePlaceCauseAndExample(t *testing.T) {
	tests := []struct{ line, want string }{
		{"", "column 1: found the end of the line, but expected an action, like `crash s1` or `heal`"},
		{"# nothing", "column 10: found the end of the line, but expected an action, like `crash s1` or `heal`"},
		{"crahs s1", "column 1: found \"crahs\", but no action has that name; did you mean `crash`?"},
		{"  KILL s1", "column 3: found \"KILL\", but no action has that name; did you mean `crash`?"},
		{"frobnicate", "column 1: found \"frobnicate\", but no action has that name; the actions are " + words.List(names(verbs))},
		{"at 1s crash s1", "column 1: found \"at\", but expected only the action, like `crash s1`: remove `at` and the time"},
		{"servers 5", "column 1: found \"servers\", but that setting cannot change during a run: put it above the first `at` line"},
		{"disk s1", "column 8: found the end of the line, but `disk` takes a duration, like `disk 5ms` or `disk s1 20ms`"},
		{"disk s1 5", "column 9: found \"5\", but a duration needs a unit: `5ms` or `5s`"},
		{"disk all s1 5ms", "column 10: found \"s1\", but `all` already includes every server, so write it alone"},
		{"clock s1", "column 9: found the end of the line, but `clock` takes servers, and then how much faster or slower their clocks run, like `clock s1 +10%`, `clock s2 -5%` or `clock all 0%`"},
		{"clock s1 -95%", "column 10: found \"-95%\", but a clock's drift must be from -90% to +900%, with at most four decimals"},
		{"clock s1 +1% +2%", "column 14: found \"+2%\", but the line should end after `clock s1 +1%`"},
		{"tear c1", "column 6: found \"c1\", but `tear` takes servers, not clients, like `tear s1` or `tear leader`"},
		{"crash s1\ncrash s2", "column 9: found the end of a line, but only one line is allowed here"},

		{"crash", "column 6: found the end of the line, but `crash` takes servers, like `crash s1`, `crash leader` or `crash all`"},
		{"crash c1", "column 7: found \"c1\", but `crash` takes servers, not clients, like `crash s1`, `crash leader` or `crash all`"},
		{"crash s0", "column 7: found \"s0\", but servers are called s1 to s25"},
		{"crash s26", "column 7: found \"s26\", but servers are called s1 to s25"},
		{"crash s99999999999999999999", "column 7: found \"s99999999999999999999\", but servers are called s1 to s25"},
		{"get c101 x", "column 5: found \"c101\", but clients are called c1 to c100"},
		{"crash s01", "column 7: found \"s01\", but it must be written `s1`"},
		{"crash 1", "column 7: found \"1\", but a name needs a letter: `s1` is a server, and `c1` is a client"},
		{"crash s1 s2 s1", "column 13: found \"s1\", but it is already listed"},
		{"crash s1 all", "column 10: found \"all\", but `all` already includes every server, so write it alone"},
		{"crash leader leader", "column 14: found \"leader\", but the leader is already listed"},
		{"restart leader", "column 9: found \"leader\", but a crashed server is never the leader: name the server, like `restart s1`, or write `restart all`"},
		{"isolate all", "column 9: found \"all\", but at least one server must stay outside the isolated group; `partition s1 | s2 | s3` separates them all"},
		{"heal all", "column 6: found \"all\", but the line should end after `heal`"},

		{"partition", "column 10: found the end of the line, but `partition` takes groups of servers with `|` between them, like `partition s1 s2 | s3 s4 s5` or `partition s1`"},
		{"partition s1 | | s2", "column 16: found \"|\", but `partition` takes groups of servers with `|` between them, like `partition s1 s2 | s3 s4 s5` or `partition s1`"},
		{"partition s1 s2 | s3 s1", "column 22: found \"s1\", but it is already in a group: name each server or client only once"},
		{"partition leader", "column 11: found \"leader\", but a partition needs server names; to cut off the leader, write `isolate leader`"},

		{"bridge c1", "column 8: found \"c1\", but only a server can be a bridge, like `bridge s3`"},
		{"bridge s1 s2", "column 11: found \"s2\", but the line should end after `bridge s1`"},
		{"cut s1", "column 7: found the end of the line, but `cut` takes the two ends of a link, like `cut s1 s2`, `cut s1 -> s2` or `cut c1 s2`"},
		{"cut s1 s1", "column 8: found \"s1\", but the two ends of a link must be different"},
		{"mend c1 -> c2", "column 12: found \"c2\", but clients have no links to each other: one end must be a server"},
		{"cut x s1", "column 5: found \"x\", but `cut` takes the two ends of a link, like `cut s1 s2`, `cut s1 -> s2` or `cut c1 s2`"},
		{"latency sx s1 1ms", "column 9: found \"sx\", but `latency` takes the two ends of a link and then a range, like `latency 1ms..10ms` or `latency s1 s2 80ms`"},
		{"latency s1 1ms", "column 12: found \"1ms\", but `latency` takes the two ends of a link and then a range, like `latency 1ms..10ms` or `latency s1 s2 80ms`"},
		{"latency ..1ms", "column 9: found \"..1ms\", but `latency` takes a range of durations, like `latency 1ms..10ms` or `latency s1 s2 80ms`"},
		{"latency s9 s9 5ms", "column 12: found \"s9\", but the two ends of a link must be different"},
		{"partition s1 sx", "column 14: found \"sx\", but `partition` takes servers, and optionally clients, like `partition s1 s2 | s3 s4 s5` or `partition s1`"},
		{"note " + strings.Repeat("x", 10) + " \x00", "column 17: found a NUL byte, but only text in UTF-8, or UTF-16 with a byte-order mark, can be read: save the file as UTF-8"},
		{"crash " + strings.Repeat("ä", 50), "column 7: found \"" + strings.Repeat("ä", 40) + "…\", but `crash` takes servers, like `crash s1`, `crash leader` or `crash all`"},
		{"add", "column 4: found the end of the line, but `add` takes servers, like `add s6` or `add s6 s7`"},
		{"add c1 x hello", "column 5: found \"c1\", but `add` adds servers, like `add s6`; to make a client append, write `append c1 x hello`"},
		{"add leader", "column 5: found \"leader\", but a new server needs an ID: name it, like `add s6`"},
		{"add s26", "column 5: found \"s26\", but servers are called s1 to s25"},
		{"demote all", "column 8: found \"all\", but one voter must remain: name the servers to demote, like `demote s1 s2`"},
		{"promote leader", "column 9: found \"leader\", but `promote` is for learners, not the leader: name a learner, like `promote s6`, or write `promote all`"},
		{"remove all", "column 8: found \"all\", but one voter must remain: name the servers to remove, like `remove s1 s2`"},
		{"remove s1 s1", "column 11: found \"s1\", but it is already listed"},
		{"remove s1 slowly", "column 11: found \"slowly\", but `remove` takes servers, and optionally `joint` or `force`, like `remove s2`, `remove leader` or `remove s2 force`"},
		{"remove s1 joint now", "column 17: found \"now\", but the line should end after `remove s1 joint`"},
		{"remove s1 force joint force", "column 23: found \"force\", but that word is already in this line"},
		{"add s6 force", "column 8: found \"force\", but `add` takes servers, and optionally `joint`, like `add s6` or `add s6 s7`"},
		{"evict s1", "column 1: found \"evict\", but no action has that name; did you mean `remove`?"},
		{"drop 0", "column 6: found \"0\", but expected an event number, like 1234"},

		{"append c1 x", "column 12: found the end of the line, but `append` takes a client, a key and a value, like `append c1 x hello` or `append c1 x \"two words\"`"},
		{"append c1 x hello world # hi", "column 19: found \"world\", but a value of more than one word must be in quotes: `append c1 x \"hello world\"`"},
		{"put c1 x 'hello world'", "column 17: found \"world'\", but a value of more than one word must be in quotes: `put c1 x \"hello world\"`"},
		{"put c1 x “hello world", "column 17: found \"world\", but a value of more than one word must be in quotes: `put c1 x \"hello world\"`"},
		{"cas c1 x a", "column 11: found the end of the line, but `cas` takes a client, a key, the old value and the new value, like `cas c1 lock \"\" c1` or `cas c1 x 1 2`"},
		{"cas c1 x a via s1", "column 16: found \"s1\", but a key and two values must come before `via`, like `cas c1 x a b via s1`"},
		{"cas c1 x a b c", "column 14: found \"c\", but a value of more than one word must be in quotes: `cas c1 x a \"b c\"`"},
		{"put c1 x a|b", "column 11: found \"|\", but a value of more than one word must be in quotes: `put c1 x \"a|b\"`"},
		{"get c1 a->b", "column 9: found \"->\", but the line should end after `get c1 a`"},
		{"get c1 | x", "column 8: found \"|\", but a key or value that contains `|` or `->` must be in quotes, like \"a|b\""},
		{"fire 2 |", "column 8: found \"|\", but a key that contains `|` or `->` must be in quotes, like \"a|b\""},
		{"put s1 x 1", "column 5: found \"s1\", but only clients can perform operations, like `put c1 x 1` or `put c1 x \"\"`"},
		{"fire 0", "column 6: found \"0\", but `fire` takes a number from 1 to 100, like `fire 5`, `fire 5 y` or `fire 5 x from A`"},
		{"fire 2 x from 7", "column 15: found \"7\", but " + wantToken},
		{"resend s1 s2", "column 11: found \"s2\", but `resend` takes one direction of a link, with an arrow, like `resend s2 -> s3` or `resend c1 -> s1`"},
		{"lose reply s1", "column 12: found \"s1\", but `lose reply` is only for replies to clients, like `lose reply` or `lose reply c1`"},
		{"load lots", "column 6: found \"lots\", but `load` takes `append`, `mixed` or `none`, like `load mixed 16`, `load append 1` or `load none`"},
		{"load mixed 10001", "column 12: found \"10001\", but `load` takes a number from 1 to 10000, like `load mixed 16`, `load append 1` or `load none`"},
		{"clients -1", "column 9: found \"-1\", but `clients` takes a number from 0 to 100, like `clients 7`"},
		{"reads", "column 6: found the end of the line, but `reads` takes `log`, `index` or `lease`, like `reads index`, `reads lease` or `reads log`"},
		{"reads log x", "column 11: found \"x\", but the line should end after `reads log`"},

		{"latency 5", "column 9: found \"5\", but a duration needs a unit: `5ms` or `5s`"},
		{"latency fast", "column 9: found \"fast\", but `latency` takes a duration, like `latency 1ms..10ms` or `latency s1 s2 80ms`"},
		{"latency 10ms..1ms", "column 9: found \"10ms..1ms\", but the shorter duration must come first: `1ms..10ms`"},
		{"latency 1ms..10", "column 14: found \"10\", but a duration needs a unit: `10ms` or `10s`"},
		{"latency 0", "column 9: found \"0\", but the latency must be at least 1us"},
		{"latency -5ms", "column 9: found \"-5ms\", but a duration can't be negative"},
		{"latency s1 -> s2 5ms", "column 12: found \"->\", but a latency applies to both directions of a link, like `latency 1ms..10ms` or `latency s1 s2 80ms`"},
		{"disk 1001h", "column 6: found \"1001h\", but a time can be at most 1000h"},
		{"loss 5", "column 6: found \"5\", but a percentage needs a percent sign: `5%`"},
		{"loss 0.05", "column 6: found \"0.05\", but a percentage needs a percent sign: for the fraction 0.05, write `5%`"},
		{"loss .5", "column 6: found \".5\", but a percentage needs a percent sign: for the fraction .5, write `50%`"},
		{"loss 0.0125", "column 6: found \"0.0125\", but a percentage needs a percent sign: for the fraction 0.0125, write `1.25%`"},
		{"loss 1.5", "column 6: found \"1.5\", but a percentage needs a percent sign: `1.5%`"},
		{"loss 101%", "column 6: found \"101%\", but a percentage can be at most 100%"},
		{"loss 99999999999%", "column 6: found \"99999999999%\", but a percentage can be at most 100%"},
		{"loss 0.00001%", "column 6: found \"0.00001%\", but a percentage needs a digit before the decimal point, and at most four after it"},
		{"loss -1%", "column 6: found \"-1%\", but `loss` takes a percentage from 0% to 100%, like `loss 5%`"},
		{"without no*rule", "column 11: found \"*\", but `without` takes rule names, like `without election-restriction`"},
		{"without a,b a", "column 13: found \"a\", but that rule is already listed"},
		{"note", "column 5: found the end of the line, but `note` takes some text, like `note S1 cannot reach anybody`"},

		{`note "a`, `column 6: found a quote that is never closed, but quoted text needs a closing quote, like "two words"`},
		{`put c1 x "a"b`, `column 13: found "b" right after a quote, but a space must follow a closing quote; write a quote inside a value as \"`},
		{`put c1 x a"b`, `column 11: found a quote inside a word, but quotes must surround the whole value, like "two words"; write a quote inside it as \"`},
		{`put c1 x "a\q"`, `column 12: found an unknown escape sequence, but inside quotes, you must write \\ for a backslash, \" for a quote and \n for a new line`},
		{"put c1 ü \x1b[31m", "column 10: found the invisible character U+001B, but it isn't allowed here: remove it, or write it inside quotes as \"\\x1b\""},
		{"note a\x1bb", "column 7: found the invisible character U+001B, but it isn't allowed here: remove it, or write it inside quotes as \"\\x1b\""},
		{"put c1 x a\x00", "column 11: found a NUL byte, but only text in UTF-8, or UTF-16 with a byte-order mark, can be read: save the file as UTF-8"},
		{"put c1 é \xff", "column 10: found the byte 0xff, but only text in UTF-8, or UTF-16 with a byte-order mark, can be read: save the file as UTF-8"},
		{strings.Repeat("x", 70_000), "column 65537: found a line of 70000 bytes, but a line can have at most 65536 bytes"},
	}
	for _, test := range tests {
		a, err := ParseAction(test.line)
		if err == nil {
			t.Errorf("ParseAction(%.80q) = %#v, want the error %s", test.line, a, test.want)
		} else if err.Error() != test.want {
			t.Errorf("error from ParseAction(%.80q):\n got %s\nwant %s", test.line, err, test.want)
		}
		if one := new(Error); err != nil && !errors.As(err, &one) {
			t.Errorf("ParseAction(%.80q) gives an error of type %T, want *Error", test.line, err)
		}
	}
}

func TestFileErrorsAreReportedTogether(t *testing.T) {
	tests := []struct{ name, file, want string }{
		{"invalid settings", `servers 26
clients 101
sede 4
servers 3
for ever
faults crash,foo
keys 0
election 0..1s
crash s1
1.5s crash s1
`, `cut.txt:1:9: found "26", but |servers| takes a number from 1 to 25, like |servers 5|
cut.txt:2:9: found "101", but |clients| takes a number from 0 to 100, like |clients 3|
cut.txt:3:1: found "sede", but no setting has that name; did you mean |seed|?
cut.txt:4:1: found "servers", but line 1 already sets that
cut.txt:5:5: found "ever", but |for| takes a duration, like |for 30s|
cut.txt:6:14: found "foo", but |faults| takes |crash|, |partition|, |pause|, |disk| and |clock|, or |none|, like |faults crash,partition| or |faults none|
cut.txt:7:6: found "0", but |keys| takes a number from 1 to 10000, like |keys 16|
cut.txt:8:10: found "0..1s", but it must be from 100us to 1000h
cut.txt:9:1: found "crash", but an action needs a time: write |at 1s crash s1|`},
		{"unknown and repeated settings", `servers 0
kill s1
xyzzy
for 30s 40s
faults none crash
faults
seed x
`, `cut.txt:1:9: found "0", but |servers| takes a number from 1 to 25, like |servers 5|
cut.txt:2:1: found "kill", but no setting has that name; for the action |crash|, write |at 1s crash ...|
cut.txt:3:1: found "xyzzy", but no setting has that name; the settings are servers, clients, seed, latency, loss, duplicate, reorder, bandwidth, disk, for, without, bug, workload, keys, faults, heartbeat, election, snapshot, sessions, window, uncommitted, reads, log, term and committed; an action needs a time, like |at 1.5s crash s1|
cut.txt:4:9: found "40s", but the line should end after |for 30s|
cut.txt:5:13: found "crash", but |none| can't be combined with anything else
cut.txt:6:1: found "faults", but line 5 already sets that
cut.txt:7:6: found "x", but |seed| takes a number from 0 to 18446744073709551615, like |seed 42|`},
		{"steps with wrong or missing times", `servers 5

at 1.5s crash s1
at 1s heal
crash   s2 # again
seed 4
2s heal
heel
at
at 2s
at 2 heal
`, `cut.txt:4:4: found "1s", but line 3 is already at 1.5s, and steps must be in order of time
cut.txt:5:1: found "crash", but an action needs a time: write |at 1.5s crash s2 # again|
cut.txt:6:1: found "seed", but settings must come before the steps: move it above line 3
cut.txt:8:1: found "heel", but a step must start with its time; did you mean |at 2s heal ...|?
cut.txt:9:3: found the end of the line, but |at| must be followed by a time and an action, like |at 1.5s crash s1|
cut.txt:10:6: found the end of the line, but expected an action, like |crash s1| or |heal|
cut.txt:11:4: found "2", but a duration needs a unit: |2ms| or |2s|`},
		{"steps with wrong event numbers or actions", `at 3s event 0 heal
at 3s event 9 heal
at 3s event 8 heal
at 3s at 4s heal
at 3s servers 4
at 3s event
xyzzy
latency 5ms
`, `cut.txt:1:13: found "0", but expected an event number, like 1234
cut.txt:3:13: found "8", but line 2 is already at event 9, and event numbers must not decrease
cut.txt:4:7: found "at", but expected only the action, like |crash s1|: remove |at| and the time
cut.txt:5:7: found "servers", but that setting cannot change during a run: put it above the first |at| line
cut.txt:6:12: found the end of the line, but expected an event number, like 1234
cut.txt:7:1: found "xyzzy", but a step must start with its time, like |at 3s crash s1|
cut.txt:8:1: found "latency", but an action needs a time: write |at 3s latency 5ms|`},
		{"two errors over the limit", strings.Repeat("at 1s crash s0\n", 12), strings.TrimSpace(`
cut.txt:1:13: found "s0", but servers are called s1 to s25
cut.txt:2:13: found "s0", but servers are called s1 to s25
cut.txt:3:13: found "s0", but servers are called s1 to s25
cut.txt:4:13: found "s0", but servers are called s1 to s25
cut.txt:5:13: found "s0", but servers are called s1 to s25
cut.txt:6:13: found "s0", but servers are called s1 to s25
cut.txt:7:13: found "s0", but servers are called s1 to s25
cut.txt:8:13: found "s0", but servers are called s1 to s25
cut.txt:9:13: found "s0", but servers are called s1 to s25
cut.txt:10:13: found "s0", but servers are called s1 to s25
and 2 more errors`)},
		{"a NUL byte", "at 1s heal\nabc\x00\nxyz\n\x00", `cut.txt:2:4: found a NUL byte, but only text in UTF-8, or UTF-16 with a byte-order mark, can be read: save the file as UTF-8`},
		{"an invalid time", "at soon heal", `cut.txt:1:4: found "soon", but expected a duration, like 200ms or 1.5s`},
		{"one error over the limit", "at 1s heal" + strings.Repeat("\nx", 11), strings.TrimSpace(`
cut.txt:2:1: found "x", but a step must start with its time, like |at 1s crash s1|
cut.txt:3:1: found "x", but a step must start with its time, like |at 1s crash s1|
cut.txt:4:1: found "x", but a step must start with its time, like |at 1s crash s1|
cut.txt:5:1: found "x", but a step must start with its time, like |at 1s crash s1|
cut.txt:6:1: found "x", but a step must start with its time, like |at 1s crash s1|
cut.txt:7:1: found "x", but a step must start with its time, like |at 1s crash s1|
cut.txt:8:1: found "x", but a step must start with its time, like |at 1s crash s1|
cut.txt:9:1: found "x", but a step must start with its time, like |at 1s crash s1|
cut.txt:10:1: found "x", but a step must start with its time, like |at 1s crash s1|
cut.txt:11:1: found "x", but a step must start with its time, like |at 1s crash s1|
and 1 more error`)},
		{"Latin-1", "servers 5\nat 1s put c1 x ü\xfc\nxyz", `cut.txt:2:17: found the byte 0xfc, but only text in UTF-8, or UTF-16 with a byte-order mark, can be read: save the file as UTF-8`},
		{"UTF-16", "\xff\xfea\x00t\x00", "cut.txt:1:3: found the end of the line, but |at| must be followed by a time and an action, like |at 1.5s crash s1|"},
		{"a long line", "at 1s heal\n#" + strings.Repeat("a", 70_000) + "\nat 2s crash", `cut.txt:2:65537: found a line of 70001 bytes, but a line can have at most 65536 bytes
cut.txt:3:12: found the end of the line, but |crash| takes servers, like |crash s1|, |crash leader| or |crash all|`},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			sc, err := Parse(strings.NewReader(test.file), "cut.txt")
			want := strings.ReplaceAll(test.want, "|", "`")
			if err == nil {
				t.Fatalf("Parse accepts the file with the steps %v, want the errors\n%s", sc.Steps, want)
			}
			if err.Error() != want {
				t.Errorf("Parse gives the errors\n%s\nwant\n%s", err, want)
			}
			var one *Error
			if !errors.As(err, &one) {
				t.Fatalf("got an error of type %T, want *Error", err)
			}
			expect.Equal(t, "the error's file", one.File, "cut.txt")
			if one.Line == 0 {
				t.Error("the error's line: got 0, want at least 1")
			}
			if one.Column == 0 {
				t.Error("the error's column: got 0, want at least 1")
			}
		})
	}
}

// expectErrors compares err's text with want, in which | stands for a backquote.
func expectErrors(t *testing.T, what string, err error, want string) {
	t.Helper()
	want = strings.ReplaceAll(want, "|", "`")
	if fmt.Sprint(err) != want {
		t.Errorf("%s: got the errors\n%v\nwant\n%s", what, err, want)
	}
}

func TestConfigCheckNamesEachInvalidValue(t *testing.T) {
	c := Config{Servers: 0, Clients: 101, Loss: 2_000_000, Duplicate: 2_000_000, Without: []string{"a b"}, Workload: "lots",
		Faults: []Fault{FaultPause, FaultPause}}
	const want = `servers: found "0", but a run must have 1 to 25 servers
clients: found "101", but a run must have 0 to 100 clients
latency: found "0s", but the latency must be at least 1us
loss: found "200%", but a percentage can be at most 100%
duplicate: found "200%", but a percentage can be at most 100%
without: found "a b", but expected a rule's name, like election-restriction
workload: found "lots", but a workload is |append|, |mixed| or |none|
keys: found "0", but a run must have 1 to 10000 keys
faults: found "pause", but that fault is already listed
heartbeat: found "0s", but it must be from 100us to 1000h
and 1 more error`
	expectErrors(t, "Check with values out of range", c.Check(nil), want)
	c = DefaultConfig()
	if err := c.Check(&Known{}); err != nil {
		t.Errorf("the default configuration is refused: %v", err)
	}
	c.Faults, c.Without = []Fault{"flood"}, []string{"a"}
	const unknown = `without: found "a", but there is no such rule; use the |rules| command to list them
faults: found "flood", but a random fault is |crash|, |partition|, |pause|, |disk| or |clock|`
	expectErrors(t, "Check with an unknown rule and fault", c.Check(&Known{Rules: []string{"election-restriction"}}), unknown)
}

func TestCheckFindsTimesThatGoBack(t *testing.T) {
	sc := Scenario{Config: DefaultConfig(), Steps: []Step{{At: 2000, Action: Heal{}}, {At: 1000, Action: Heal{}}}}
	const want = `found "1us", but the previous step is at 2us, and steps must be in order of time`
	expectErrors(t, "Check with steps at 2us and then 1us", sc.Check(nil), want)
}

func TestFileThatNeverEndsIsRefused(t *testing.T) {
	_, err := Parse(endless{}, "/dev/zero")
	const want = "/dev/zero: the file is too large: a scenario can have at most 16 MB"
	expectErrors(t, "Parse of endless empty lines", err, want)
}

func TestCheckRefusesUnknownSeededBugs(t *testing.T) {
	for _, test := range []struct {
		bugs []string
		want string
	}{
		{[]string{"perch", "pike"}, `b.txt:2:5: found "perhc", but no seeded bug has that name; did you mean |perch|?`},
		{[]string{"carp", "pike"}, `b.txt:2:5: found "perhc", but no seeded bug has that name; the bugs are carp and pike`},
		{nil, `b.txt:2:5: found "perhc", but this program has no seeded bugs: only raftarium's own Raft has them`},
		{[]string{"perhc"}, "<nil>"},
	} {
		sc, err := Parse(strings.NewReader("servers 3\nbug perhc\n"), "b.txt")
		if err != nil {
			t.Fatalf("parsing a scenario with an unknown bug, which only Check should refuse: %v", err)
		}
		expectErrors(t, fmt.Sprintf("Check of `bug perhc` with the known bugs %q", test.bugs), sc.Check(&Known{Bugs: test.bugs}), test.want)
	}
}

// endless is a file of empty lines without end.
type endless struct{}

func (endless) Read(b []byte) (int, error) {
	for i := range b {
		b[i] = '\n'
	}
	return len(b), nil
}

func TestCheckRefusesUnknownTargets(t *testing.T) {
	sc, err := Parse(strings.NewReader(`servers 5
clients 2
without leader-lease, current-term-comit
at 1s cut  s1 s9 # s9
at 2s fire 3
at 2s clients 3
at 3s fire 3
at 4s event 7 without electon-restriction
at 5s append c4 c4 x
at 6s bridge s6
at 7s partition s1 s2 | S7`), "cut.txt")
	if err != nil {
		t.Fatalf("parsing a scenario with unknown targets, which only Check should refuse: %v", err)
	}
	known := &Known{Rules: []string{"election-restriction", "current-term-commit", "append-only"}}
	const want = `cut.txt:3:9: found "leader-lease", but there is no such rule; use the |rules| command to list them
cut.txt:4:15: found "s9", but this run has s1 to s5
cut.txt:5:12: found "3", but this run has the clients c1 to c2
cut.txt:8:23: found "electon-restriction", but no rule has that name; did you mean |election-restriction|?
cut.txt:9:14: found "c4", but this run has the clients c1 to c3
cut.txt:10:14: found "s6", but this run has s1 to s5
cut.txt:11:25: found "s7", but this run has s1 to s5`
	expectErrors(t, "Check with unknown rules, servers and clients", sc.Check(known), want)
	sc.Config.Servers, sc.Config.Clients, sc.Config.Without = 9, 4, nil
	sc.Steps = append(sc.Steps[:4:4], sc.Steps[5:]...)
	sc.Steps[2] = Step{At: sc.Steps[2].At, Action: Heal{}, Line: 6}
	if err := sc.Check(known); err != nil {
		t.Errorf("with enough servers and clients: got the error %v, want none", err)
	}
	sc.Config.Servers = 26
	sc.Config.Latency.Max = -1
	const flags = `servers: found "26", but a run must have 1 to 25 servers
latency: found "1ms..-1ns", but the shorter duration must come first`
	expectErrors(t, "Check of settings changed after parsing, which have no line number", sc.Check(nil), flags)
}

func TestCheckRefusesMalformedOrOutOfRangeActions(t *testing.T) {
	for _, a := range []Action{
		nil, Partition{}, Partition{[][]Endpoint{nil}}, Partition{[][]Endpoint{{{}}}},
		Partition{[][]Endpoint{{{Server: 1, Client: 1}}}},
		Crash{}, Crash{Target{All: true, Leader: true}}, Isolate{}, Bridge{}, Cut{}, Mend{From: server(1)},
		Add{}, Add{Target{Leader: true}, false}, Promote{Target{Leader: true}, true, true}, Remove{Target{All: true}, false, false},
		Drop{}, Do{}, Do{Client: 1}, Fire{}, Fire{N: 6}, Load{}, Load{Mixed, -1}, Load{Mixed, MaxKeys + 1},
		Clients{-1}, Clients{MaxClients + 1}, Latency{}, Loss{1_000_001}, Duplicate{1_000_001}, Reorder{Ratio: 1_000_001}, Reorder{Detour: netsim.Range{Min: 2, Max: 1}},
		Disk{-1}, Without{}, With{[]string{"Two Words"}}, With{[]string{"a", "a"}},
	} {
		if err := Check(a, FirstServers(5), 5, nil); err == nil {
			t.Errorf("Check accepts %#v with 5 servers and 5 clients, want an error", a)
		} else if err.Error() == "" {
			t.Errorf("Check(%#v) gives an empty error, want a message", a)
		}
	}
	if err := Check(Bridge{2}, FirstServers(2), 0, nil); err == nil || !strings.Contains(err.Error(), "at least 3 servers") {
		t.Errorf("bridge s2 with 2 servers: got the error %v, want one that asks for at least 3 servers", err)
	}
	for servers, want := range map[int]string{1: `found "s9", but this run has only s1`, 5: `found "s9", but this run has s1 to s5`} {
		expectErrors(t, fmt.Sprintf("crash s9 with %d servers", servers), Check(Crash{Target{IDs: []raft.ID{9}}}, FirstServers(servers), 0, nil), want)
	}
	for clients, want := range map[int]string{
		0: `found "2", but this run has no clients`, 1: `found "2", but this run has only the client c1`,
	} {
		expectErrors(t, fmt.Sprintf("fire 2 with %d clients", clients), Check(Fire{N: 2}, FirstServers(5), clients, nil), want)
	}
}

func TestNearestToleratesTypos(t *testing.T) {
	rules := []string{"election-restriction", "current-term-commit", "persistent-vote", "persistent-term"}
	for word, want := range map[string]string{
		"election-restrictoin": "election-restriction", "electionrestriction": "election-restriction",
		"persistant-vote": "persistent-vote", "": "", "x": "", strings.Repeat("x", 1000): "",
	} {
		if got := Nearest(word, rules); got != want {
			t.Errorf("Nearest(%.40q, %q) = %q, want %q", word, rules, got, want)
		}
	}
}

func TestSwappedLettersCountAsOneEdit(t *testing.T) {
	if d := words.Distance("crahs", "crash"); d != 1 {
		t.Errorf(`Distance("crahs", "crash") = %d, want 1 for two swapped letters`, d)
	}
}

func TestOneMistypedTimeGivesOneError(t *testing.T) {
	for _, typo := range []string{"20s event 20", "2ms event 20", "3s event 200", "1s event 2"} {
		_, err := Parse(strings.NewReader("at 1s event 10 heal\nat "+typo+" heal\nat 3s event 30 heal\nat 4s event 40 heal\n"), "f")
		if err == nil || strings.Count(err.Error(), "is already at") != 1 {
			t.Errorf("a step at %q between \"1s event 10\" and \"3s event 30\": got %v, want exactly one error about the order of steps", typo, err)
		}
	}
}
