//go:build slow

package stored

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

// checkHistory checks the answer of `raftarium history` for a written history, and for its link. An order or a
// counterexample is never a fact, because several can be right.
//
//	linearizable = yes
//	status = 0
//	operations = 3
//	clients = c1 c2
//	results N = "A" "B"   the possible results of the "?" in line N
//	final KEY = "A" "B"   the possible final values
func checkHistory(t *testing.T, s *sample) {
	sources := map[string]string{"file": samplePath(s.name + ".txt")}
	if hasSample(s.name + ".url") {
		sources["link"] = strings.TrimSpace(readSample(t, s.name+".url"))
	}
	facts := s.takeFunc(func(fact) bool { return true })
	for form, source := range sources {
		t.Run(form, func(t *testing.T) {
			values := historyValues(t, run(t, raftarium, "history", source, "--json"))
			for _, f := range facts {
				f.check(t, values[f.subject])
			}
		})
	}
}

func historyValues(t *testing.T, r result) map[string]string {
	type possible struct{ Values []string }
	var answer struct {
		Linearizable string
		Operations   []struct {
			Line    int
			Client  string
			Results possible
		}
		Final map[string]possible
	}
	must(t, json.Unmarshal([]byte(r.stdout), &answer))
	quoted := func(p possible) string {
		return strings.Trim(fmt.Sprintf("%q", slices.Sorted(slices.Values(p.Values))), "[]")
	}

	values := map[string]string{
		"linearizable": answer.Linearizable,
		"status":       strconv.Itoa(r.status),
		"operations":   strconv.Itoa(len(answer.Operations)),
	}
	clients := map[string]bool{}
	for _, op := range answer.Operations {
		clients[strings.ToLower(op.Client)] = true
		values[fmt.Sprint("results ", op.Line)] = quoted(op.Results)
	}
	values["clients"] = sortedWords(slices.Collect(maps.Keys(clients)))
	for key, final := range answer.Final {
		values["final "+key] = quoted(final)
	}
	return values
}

// jsonField returns the field at a path such as "failure.causes.0" in the last JSON value of text, or nil.
func jsonField(t *testing.T, text, path string) (value any) {
	t.Helper()
	for decoder := json.NewDecoder(strings.NewReader(text)); decoder.More(); {
		value = nil
		must(t, decoder.Decode(&value))
	}
	for name := range strings.SplitSeq(path, ".") {
		list, isList := value.([]any)
		if i, err := strconv.Atoi(name); isList && err == nil && i < len(list) {
			value = list[i]
			continue
		}
		object, _ := value.(map[string]any)
		value = object[name]
	}
	return value
}

func TestExportsImport(t *testing.T) {
	t.Parallel()
	unicode := map[string]string{
		"emoji/😀": `a "quoted" \ value`,
		"größe":   "é 日本 😀",
		"lines":   "one\ntwo\n",
		"raw":     "\x00\xff\n",
		"\xfe":    "ü",
	}
	tests := []struct {
		file   string
		status int
		values map[string]string
	}{
		{file: "export-41563ed.jsonl", values: map[string]string{
			"bytes":       "\x00\xff\xfe\n",
			"users/ann":   "<a> & \"b\"\n",
			"users/börje": "日本",
			"x":           "imported",
			"\xff":        "a binary key",
		}},
		{file: "export-88cc35b.jsonl", values: unicode},
		{file: "export-88cc35b-utf16.jsonl", values: unicode}, // sorted, and saved by PowerShell
		{file: "cut-short.jsonl", status: 2},
	}
	for _, test := range tests {
		t.Run(test.file, func(t *testing.T) {
			t.Parallel()
			c := newService(t)
			address := loopback(freePorts(t, 1))
			c.addresses[1] = address
			c.start(c.find("s1"))
			expect.Equal(t, "the server's health", poll("healthy", c.health), "healthy")

			got := run(t, raftarium, "kv", "import", samplePath("exports/"+test.file), "--cluster", address, "--timeout", "30s", "--json")
			expect.Equal(t, "the exit status of the import", got.status, test.status)
			if test.status != 0 {
				return
			}
			for key, value := range test.values {
				want := "200 " + strconv.Quote(value)
				expect.Equal(t, fmt.Sprintf("the value of %q", key), c.request(address, "GET /kv/"+url.PathEscape(key), want), want)
			}
			exported := run(t, raftarium, "kv", "export", "--cluster", address, "--timeout", "30s")
			expect.Equal(t, "the number of imported keys", fmt.Sprint(jsonField(t, got.stdout, "count")), "5")
			expect.Equal(t, "the number of keys in a new export", fmt.Sprint(jsonField(t, exported.stdout, "count")), "5")
		})
	}
}

func TestCommandsReportWhatSamplesHold(t *testing.T) {
	t.Parallel()
	type fields = map[string]string
	tests := []struct {
		command string // a word that begins with @ names a sample
		status  int
		fields  fields
	}{
		{"hunt --merge @hunts/undecided.jsonl", 6, fields{"undecided": "1"}},
		{"hunt --merge @hunts/short-run.jsonl", 4, fields{"failure.short": "true", "short_runs": "12"}},
		{"hunt --merge @hunts/leaderless.jsonl", 5, fields{"leaderless": "2"}},
		{"hunt --merge @hunts/unjudged-2.jsonl @hunts/unjudged-1.jsonl", 0, fields{"unjudged.runs": "1", "unjudged.seed": "9"}},
		{"hunt --merge @hunts/warnings-1.jsonl @hunts/warnings-2.jsonl", 3, fields{
			"old_term_commits.seed": "2",
			"tests.1.name":          "TestRequests",
		}},
		{"hunt --merge @hunts/failed-test.jsonl", 4, fields{"status": "4"}},
		{"hunt --merge @hunts/caveats-1.jsonl @hunts/caveats-2.jsonl", 0, fields{
			"unchecked.0.field": "kv.ServerEffects.Performed",
			"ignored.0.request": "snapshot",
			"untried.3.feature": "sessions",
		}},

		{"run @lessons/wrong-expectation.txt", 7, fields{
			"expectations.0.ok":     "true",
			"expectations.1.ok":     "false",
			"expectations.1.future": "2",
			"expectations.1.line":   "11",
		}},
		{"run @lessons/expected-violation.txt", 0, fields{"verdict.violations.0.expected": "true"}},
		{"run @format-4/given-logs.txt --at 0s --about electable:s5", 0, fields{"answer.decision": "yes"}},
		{"run @format-4/given-logs.txt --at 0s --about electable:s4", 0, fields{"answer.decision": "no"}},
		{"run @format-4/given-logs.txt --at 0s --about safe:2:2", 0, fields{"answer.decision": "yes"}},
		{"run @format-4/given-logs.txt --at 0s --about safe:1", 0, fields{"answer.decision": "no"}},
		{"run @moments/stale-then-repeat.txt", 3, fields{
			"verdict.violations.0.property": "linearizability",
			"verdict.violations.1.property": "exactly once",
		}},
		{"run @scenarios/stale-after-bursts.txt --at 3500ms", 4, fields{"verdict.linearizable": "no"}},

		// A chat has dropped this link's last underscores, or included the punctuation after it.
		{"run https://example.org/#s=Kk4tKkstKlYw5krLL1Iw1DMt5gIAAAD__wEAAP", 0, fields{"servers": "3"}},
		{"run https://example.org/#s=Kk4tKkstKlYw5krLL1Iw1DMt5gIAAAD__wEAAP__).", 0, fields{"servers": "3"}},
		{"run https://example.org/#s=servers%203%0Afor%201s&at=500ms&event=10&digest=00000000", 0, fields{"link_differs": "true"}},
	}
	for _, test := range tests {
		args := strings.Fields(test.command + " --json")
		for i, arg := range args {
			if name, isSample := strings.CutPrefix(arg, "@"); isSample {
				args[i] = samplePath(name)
			}
		}
		got := run(t, raftarium, args...)
		expect.Equal(t, test.command+": the exit status", got.status, test.status)
		for path, want := range test.fields {
			expect.Equal(t, test.command+": "+path, fmt.Sprint(jsonField(t, got.stdout, path)), want)
		}
	}
}

func TestHuntReplacesOnlyAnUneditedResult(t *testing.T) {
	t.Parallel()
	unedited := readSample(t, "saved/hunt-checksum.txt")
	tests := []struct {
		name   string
		text   string
		isKept bool
	}{
		{"unedited", unedited, false},
		{"edited", strings.Replace(unedited, "\nseed 7\n", "\nseed 8\n", 1), true},
		{"saved", readSample(t, "moments/undo-group.txt"), true},
	}
	for _, test := range tests {
		base := filepath.Join(t.TempDir(), test.name)
		must(t, os.WriteFile(base+".raft", []byte(test.text), 0o666))
		got := run(t, raftarium, "hunt", "--without", "majority-to-commit", "--seeds", "4", "--out", base+".raft")
		expect.Equal(t, "the exit status of the hunt", got.status, 3)

		backup, err := os.ReadFile(base + "-old-1.raft")
		if expect.Equal(t, "the "+test.name+" file is kept", err == nil, test.isKept) && test.isKept {
			expect.Equal(t, "the copy of the "+test.name+" file", string(backup), test.text)
		}
	}
}

func TestPracticeReplacesOnlyAnUneditedSheet(t *testing.T) {
	t.Parallel()
	unedited := readSample(t, "saved/sheet-checksum.html")
	edited := strings.Replace(unedited, "Raft practice", "Quiz", 1)
	for text, isKept := range map[string]bool{unedited: false, edited: true} {
		base := filepath.Join(t.TempDir(), "sheet")
		must(t, os.WriteFile(base+".html", []byte(text), 0o666))

		got := run(t, raftarium, "practice", "--seed", "2", "--sheet", base+".html")

		expect.Equal(t, "the exit status of practice", got.status, 0)
		_, err := os.Stat(base + "-old-1.html")
		expect.Equal(t, "the earlier sheet is kept, which should depend on an edit", err == nil, isKept)
	}
}

// The samples are the same student's results in another exercise, and a table to which the teacher added a column.
func TestGradeKeepsEarlierResults(t *testing.T) {
	t.Parallel()
	dir := copySample(t, "grades")
	submission := filepath.Join(dir, "cy Wu_103_assignsubmission_file")
	must(t, os.Mkdir(submission, 0o777))
	must(t, os.Rename(filepath.Join(dir, "flat.zip"), filepath.Join(submission, "work.zip")))
	extensions := map[string]string{"--csv": ".csv", "--junit": ".xml", "--html": ".html", "--feedback": ".zip"}
	base := filepath.Join(dir, "earlier-grades")
	args := []string{"grade", "--exercise", "00-hello", "--gradebook", filepath.Join(dir, "moodle.csv"), submission}
	for flag, extension := range extensions {
		args = append(args, flag, base+extension)
	}

	expect.Equal(t, "the exit status of grade", run(t, raftarium, args...).status, 0)
	expect.Equal(t, "the exit status of the same command again", run(t, raftarium, args...).status, 0)
	for _, extension := range extensions {
		isIntact := readFile(t, base+"-old-1"+extension) == readSample(t, "grades/earlier-grades"+extension)
		expect.Equal(t, "the copy of the earlier "+extension+" file is intact", isIntact, true)
		_, err := os.Stat(base + "-old-2" + extension)
		expect.Equal(t, "equal results made a second copy of the "+extension+" file", err == nil, false)
	}
}
