package grade

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"

	"raftarium/tests/exercises/lab"
)

// WriteText writes the results as text for people.
func WriteText(w io.Writer, all []Submission) {
	for i := range all {
		s := &all[i]
		fmt.Fprintf(w, "%s, %d of %d points\n\n", s.Name, s.Points, s.Of)
		for k := range s.Exercises {
			e := &s.Exercises[k]
			fmt.Fprintf(w, "%s: %d of %d points\n", e.Name, e.Points, e.Of)
			if e.Reason != "" {
				fmt.Fprintf(w, "      %s\n", e.Reason)
				continue
			}
			for k := range s.Tests {
				if t := &s.Tests[k]; t.Exercise == e.Name && !t.Passed {
					lab.Print(w, &t.Result)
				}
			}
		}
		for _, warning := range s.Warnings {
			fmt.Fprintf(w, "  warning: %s\n", warning)
		}
		fmt.Fprintln(w)
	}
	if len(all) > 1 {
		for i := range all {
			fmt.Fprintf(w, "%4d/%-4d %s\n", all[i].Points, all[i].Of, all[i].Name)
		}
	}
}

// differentExercises returns a note if the submissions were not all graded on the same exercises,
// and "" if they were.
func differentExercises(all []Submission) string {
	var lists, examples []string // each list of exercises, and its first submission
	for i := range all {
		var names []string
		for _, e := range all[i].Exercises {
			names = append(names, e.Name)
		}
		if list := strings.Join(names, ","); !slices.Contains(lists, list) {
			lists, examples = append(lists, list), append(examples, fmt.Sprintf("%q on %s", all[i].Name, cmp.Or(list, "none")))
		}
	}
	if len(lists) < 2 {
		return ""
	}
	advice := "Select them with --exercise, and grade MIT labs in a command of their own"
	if both := labExercise + "," + serviceExercise; len(lists) == 2 && slices.Contains(lists, labExercise) && slices.Contains(lists, both) {
		advice = "For equal totals, add --exercise " + labExercise + " or --exercise " + both
	}
	return fmt.Sprintf("the submissions were graded on different exercises, such as %s. %s", strings.Join(examples, " and "), advice)
}

type junitSuites struct {
	XMLName xml.Name     `xml:"testsuites"`
	Suites  []junitSuite `xml:"testsuite"`
}

type junitSuite struct {
	Name     string      `xml:"name,attr"`
	Tests    int         `xml:"tests,attr"`
	Failures int         `xml:"failures,attr"`
	Cases    []junitCase `xml:"testcase"`
}

type junitCase struct {
	Class   string        `xml:"classname,attr"`
	Name    string        `xml:"name,attr"`
	Failure *junitFailure `xml:"failure,omitempty"`
}

type junitFailure struct {
	Message string `xml:"message,attr"`
	Text    string `xml:",chardata"`
}

// WriteJUnit writes the results in JUnit's XML format, which CI systems read. Each submission is a
// test suite.
func WriteJUnit(w io.Writer, all []Submission) error {
	var doc junitSuites
	for _, s := range all {
		suite := junitSuite{Name: s.Name, Tests: len(s.Tests)}
		for _, t := range s.Tests {
			c := junitCase{Class: s.Name + "." + t.Exercise, Name: t.Name}
			if !t.Passed {
				suite.Failures++
				c.Failure = &junitFailure{Message: t.Reason, Text: fmt.Sprintf("%d of %d points\nseed %d\n%s\n%s", t.Points, t.Of, t.Seed, strings.TrimSpace(t.Replay+"\n"+t.Offer()), t.Scenario)}
			}
			suite.Cases = append(suite.Cases, c)
		}
		doc.Suites = append(doc.Suites, suite)
	}
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	enc := xml.NewEncoder(w)
	enc.Indent("", "  ")
	if err := enc.Encode(doc); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

var page = template.Must(template.New("grades").Funcs(template.FuncMap{"image": imageURL, "different": differentExercises}).Parse(`<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Grades</title>
<style>
:root { color-scheme: light dark }
body { font: 16px/1.5 system-ui, sans-serif; max-width: 70rem; margin: 2rem auto; padding: 0 1rem }
table { border-collapse: collapse; width: 100% }
td, th { text-align: left; vertical-align: top; padding: .3rem .6rem; border-bottom: 1px solid #8884 }
td.n { text-align: right; white-space: nowrap; font-variant-numeric: tabular-nums }
code, pre { font: 13px/1.4 ui-monospace, monospace; overflow-wrap: anywhere; white-space: pre-wrap }
img { display: block; max-width: 100%; margin: .5rem 0 }
.fail { border-left: 4px solid #c33 }
.pass { border-left: 4px solid #393 }
</style>
<h1>Grades</h1>
{{with different .}}<p>Note: {{.}}.
{{end}}<table>
<tr><th>Submission<th>Points
{{range .}}<tr><td><a href="#{{.Name}}">{{.Name}}</a><td class="n">{{.Points}} of {{.Of}}
{{end}}</table>
{{range .}}<h2 id="{{.Name}}">{{.Name}}: {{.Points}} of {{.Of}} points</h2>
<table>
<tr><th>Test<th>Points<th>What was wrong
{{range .Tests}}<tr><td class="{{if .Passed}}pass{{else}}fail{{end}}">{{.Exercise}}<br>{{.Name}}<td class="n">{{.Points}} of {{.Of}}<td>{{if .Passed}}{{.What}}{{else}}{{.Reason}}
{{if .Seed}}<br>Seed {{.Seed}}.{{end}} {{if .Replay}}<br><code>{{.Replay}}</code>{{end}}{{if .Link}}<br><a href="{{.Link}}">Open the failure</a> while <code>{{.Program}} web</code> runs.{{end}}
{{with .Pictures.SpaceTime}}<img alt="The causes of the violation" src="{{image .}}">{{end}}{{with .Pictures.Histories}}<img alt="The operations that contradict each other" src="{{image .}}">{{end}}
{{if .Scenario}}<details><summary>Scenario</summary><pre>{{.Scenario}}</pre></details>{{end}}{{end}}
{{end}}</table>
{{range .Warnings}}<p>Warning: {{.}}
{{end}}{{end}}</html>
`))

// WriteHTML writes the results as a self-contained page.
func WriteHTML(w io.Writer, all []Submission) error { return page.Execute(w, all) }
