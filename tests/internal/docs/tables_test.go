package docs

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
	"raftarium/viz/app/shell"
)

var update = flag.Bool("update", false, "write the tables of the reference from the program")

const root = "../../.."

// referencePages lists the pages in docs/reference that have generated tables.
var referencePages = []string{"scenarios.md", "keys.md", "commands.md", "json.md", "rules.md"}

// tables returns the generated parts of the reference, by the name in their "begin" and
// "end" comments.
func tables(t *testing.T) map[string]string {
	own := builtin.Code()
	all := map[string]string{
		"keys": keys(), "settings": settings(t), "rules": rules(&own),
		"limits": limitTable(t), "scenarios": library(),
	}
	maps.Copy(all, actionTables(t))
	return all
}

// cell escapes text for a cell of a Markdown table.
func cell(s string) string { return strings.ReplaceAll(s, "|", `\|`) }

func code(s string) string { return "`" + cell(s) + "`" }

func keys() string {
	var b strings.Builder
	group := ""
	for _, c := range shell.Commands() {
		if c.Key == "" {
			continue
		}
		if c.Heading() != group {
			group = c.Heading()
			fmt.Fprintf(&b, "\n## %s\n\n| key | action |\n|---|---|\n", group)
		}
		fmt.Fprintf(&b, "| %s | %s |\n", code(c.KeyCap()), cell(c.Label))
	}
	return b.String()
}

// library returns the table of the lessons and scenarios, with a row for each topic. Those that open only by name come last.
func library() string {
	list := scenarios.Library()
	for _, s := range scenarios.All() {
		if !slices.Contains(list, s) {
			list = append(list, s)
		}
	}

	var topics []string
	links := map[string][]string{}
	for _, s := range list {
		topic := cmp.Or(s.Topic(), "Only by name")
		if links[topic] == nil {
			topics = append(topics, topic)
		}
		links[topic] = append(links[topic], fmt.Sprintf("[%s](../scenarios/%s)", s.Name, s.File()))
	}

	var b strings.Builder
	b.WriteString("| topic | names |\n|---|---|\n")
	for _, topic := range topics {
		fmt.Fprintf(&b, "| %s | %s |\n", cell(topic), strings.Join(links[topic], ", "))
	}
	return b.String()
}

// verbsByPurpose has the verbs of each table of actions, in the order of their rows.
var verbsByPurpose = map[string]string{
	"faults of servers":     "crash restart tear pause resume timeout clock",
	"faults of the network": "partition isolate bridge heal cut mend latency loss duplicate reorder drop lose resend",
	"faults of disks":       "disk fill free",
	"faults outside Raft":   "wipe forget corrupt",
	"actions of clients":    "put append get cas fire load clients expire",
	"changes":               "add promote demote remove transfer reads without with",
	"expectations":          "expect when",
	"actions of lessons":    "note ask press hide",
	"actions of puzzles":    "move turn goal deadend solution flaw moment",
}

// actionTables returns a table for each purpose. It fails if a verb has no purpose.
func actionTables(t *testing.T) map[string]string {
	t.Helper()
	unlisted := map[string]script.VerbInfo{}
	for _, v := range script.Verbs() {
		unlisted[v.Name] = v
	}

	tables := map[string]string{}
	for purpose, names := range verbsByPurpose {
		table := "| line | effect | examples |\n|---|---|---|\n"
		for name := range strings.FieldsSeq(names) {
			v, ok := unlisted[name]
			if !ok {
				t.Errorf("verbsByPurpose has %q twice, or script.Verbs lacks it; want each scenario verb listed once", name)
			}
			delete(unlisted, name)
			table += fmt.Sprintf("| %s | %s | %s |\n", code(v.Usage), cell(v.Help), examples(&v))
		}
		tables[purpose] = table
	}

	for name := range unlisted {
		t.Errorf("the manual lacks the verb %q: add it to verbsByPurpose", name)
	}
	return tables
}

// settings returns the table of the header lines with their default values, which it takes from a
// saved scenario.
func settings(t *testing.T) string {
	t.Helper()
	var saved strings.Builder
	if _, err := (&script.Scenario{Config: script.DefaultConfig()}).WriteTo(&saved); err != nil {
		t.Fatalf("saving the default scenario: %v", err)
	}
	defaults := map[string]string{}
	for line := range strings.Lines(saved.String()) {
		name, value, _ := strings.Cut(strings.TrimSpace(line), " ")
		defaults[name] = value
	}
	var b strings.Builder
	b.WriteString("| line | effect | default | examples |\n|---|---|---|---|\n")
	for _, v := range script.Headers() {
		value := defaults[v.Name]
		if value == "" && v.Name == "bandwidth" {
			value = "unlimited"
		} else if value == "" {
			value = "none"
		}
		fmt.Fprintf(&b, "| %s | %s | %s | %s |\n", code(v.Usage), cell(v.Help), code(value), examples(&v))
	}
	return b.String()
}

func examples(v *script.VerbInfo) string {
	list := make([]string, len(v.Examples))
	for i, e := range v.Examples {
		list[i] = code(e)
	}
	return strings.Join(list, ", ")
}

// layerTitles has the heading for the rules of each layer.
var layerTitles = map[string]string{"raft": "Raft", "kv server": "The server", "kv client": "The client"}

func rules(c *cluster.Code) string {
	var b strings.Builder
	layer := ""
	for _, r := range c.Rules() {
		if r.Layer != layer {
			layer = r.Layer
			fmt.Fprintf(&b, "\n## %s\n\n| rule | meaning | defends | see |\n|---|---|---|---|\n", layerTitles[layer])
		}
		file, function, _ := strings.Cut(r.Site, ":")
		sources := fmt.Sprintf("%s; [%s](../../%s)", cell(r.Section), function, file)
		name := code(r.Name)
		if _, ok := rulelesson.For(r.Name); ok {
			name = "[" + name + "](../../internal/teach/rulelesson/" + r.Name + ".txt)"
		}
		fmt.Fprintf(&b, "| %s | %s | %s: %s | %s |\n", name, cell(r.Summary), r.Kind, cell(r.Defends), sources)
	}
	return b.String()
}

var (
	subcommandIn = regexp.MustCompile(`(?m)^  ([a-z]+) +(\S.*)$`)
	flagIn       = regexp.MustCompile(`(?m)^ +(?:-(\w), )?--([\w-]+)(?: (\S+))? {2,}(\S.*)$`)
	temporaryIn  = regexp.MustCompile(`\S*(raftarium-grade-)[^)]*`)
	tooWideIn    = regexp.MustCompile(`(?m)^.{81,}$`)
	remarkIn     = regexp.MustCompile(`(?m)^.*\S(  +\S| #).*$`) // words after a command
	wrappedIn    = regexp.MustCompile(`\n {13,}(\S)`)           // the next row of a description
	usageIn      = regexp.MustCompile(`(?m)^  (raftarium.*?)(?: \[flags\])?$`)
)

func isSetting(name string) bool {
	return slices.ContainsFunc(script.Headers(), func(v script.VerbInfo) bool { return v.Name == name })
}

// commands returns the table of the commands and flags, from the help of each command.
func commands(t *testing.T) string {
	t.Helper()
	var list, flags strings.Builder
	list.WriteString("| command | purpose |\n|---|---|\n")
	var walk func(words []string, about string)
	walk = func(words []string, about string) {
		text := run(t, append(slices.Clone(words), "--help")...)
		name := strings.Join(append([]string{"raftarium"}, words...), " ")
		if wide := tooWideIn.FindString(text); wide != "" {
			t.Errorf("%s --help has a line of %d columns, want at most 80:\n%s", name, len([]rune(wide)), wide)
		}
		_, examples, _ := strings.Cut(text, "\nExamples:\n")
		if remark := remarkIn.FindString(examples); remark != "" {
			t.Errorf("%s --help has the example %q, want no remark after the command, so that it can be pasted", name, remark)
		}
		if len(words) == 0 {
			for _, c := range subcommandIn.FindAllStringSubmatch(text, -1) {
				walk([]string{c[1]}, c[2])
			}
			walk([]string{"version"}, "Print the version")
			walk([]string{"completion"}, "Print a shell script that completes commands, flags and names")
			return
		}
		_, usage, _ := strings.Cut(text, "\nUsage:\n")
		usage = wrappedIn.ReplaceAllString(usage, " $1")
		line := usageIn.FindStringSubmatch(usage)
		if line == nil {
			t.Fatalf("%s --help: want a raftarium command below \"Usage:\", got:\n%s", name, text)
		}
		fmt.Fprintf(&list, "| %s | %s |\n", code(line[1]), cell(about))
		rest, _, _ := strings.Cut(usage, "\nShared flags:\n") // the parent lists them
		rest, _, _ = strings.Cut(rest, "\nExamples:\n")
		rows := ""
		for _, f := range flagIn.FindAllStringSubmatch(rest, -1) {
			if name == "raftarium run" && isSetting(f[2]) { // the table of settings explains it
				continue
			}
			// The folder for temporary files and the user differ between machines.
			meaning := temporaryIn.ReplaceAllString(f[4], `TMPDIR/${1}UID`)
			rows += fmt.Sprintf("| %s | %s |\n", code(strings.TrimSpace("--"+f[2]+" "+f[3])), cell(meaning))
		}
		if name == "raftarium run" {
			rows += "\nEach [setting](scenarios.md#settings) is a flag too, such as `--seed 7`, and overrides that line of the scenario.\n"
		}
		if rows != "" {
			fmt.Fprintf(&flags, "\n## %s\n\n| flag | meaning |\n|---|---|\n%s", name, rows)
		}
		if _, part, ok := strings.Cut(usage, "\nCommands:\n"); ok && words[0] != "completion" {
			part, _, _ = strings.Cut(part, "\n\n")
			for _, c := range subcommandIn.FindAllStringSubmatch(part, -1) {
				walk(append(slices.Clone(words), c[1]), c[2])
			}
		}
	}
	walk(nil, "")
	return list.String() + flags.String()
}

func TestReferenceTablesMatchTheProgram(t *testing.T) {
	for name, want := range tables(t) {
		renewTable(t, name, func(string) string { return want })
	}
	for _, d := range described(t) {
		renewTable(t, d.name, func(old string) string {
			table, missing := describe(old, d.head, d.rows)
			for _, row := range missing {
				t.Errorf("the table %q in docs/reference does not explain %q: write its meaning there", d.name, row)
			}
			return table
		})
	}
}

func TestCommandTablesMatchTheHelp(t *testing.T) {
	want := commands(t)
	renewTable(t, "commands", func(string) string { return want })
}

// renewTable finds the page that has a table, and compares the table with the result of generate.
// With -update, it writes that result into the page.
func renewTable(t *testing.T, name string, generate func(old string) string) {
	t.Helper()
	begin, end := "<!-- begin "+name+" -->\n", "<!-- end "+name+" -->"
	for _, page := range referencePages {
		file := root + "/docs/reference/" + page
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatalf("reading a page: %v", err)
		}
		before, rest, _ := strings.Cut(string(data), begin)
		got, after, found := strings.Cut(rest, end)
		if !found {
			continue
		}

		want := generate(got)
		if got == want {
			return
		}
		if !*update {
			t.Errorf("the table %q in docs/reference/%s differs from the program; regenerate it: go test ./tests/internal/docs -run %s -update\n%s",
				name, page, t.Name(), firstDifference(got, want))
			return
		}
		if err := os.WriteFile(file, []byte(before+begin+want+end+after), 0o644); err != nil {
			t.Fatalf("updating the page: %v", err)
		}
		return
	}
	t.Errorf("none of %v has the markers %q and %q for a generated table", referencePages, begin, end)
}
