package manual

import (
	"path"
	"slices"
	"strings"
)

// document is one of the manual's Markdown files.
type document struct {
	file, description string
}

// audiences is the table of contents for everything but the book, grouped by audience.
var audiences = []struct {
	title     string
	long      bool
	documents []document
}{
	{title: "Use the visualizer", documents: []document{
		{"README.md", "What raftarium does, and how to get the command."},
		{"docs/tutorial.md", "Break a cluster and find the cause, in ten minutes."},
		{"docs/stage.md", "Read the screen, inject faults and go back in time."},
		{"docs/puzzles.md", "One rule is missing: do some damage in a few moves."},
		{"docs/reference/questions.md", "Short answers, each with a run that demonstrates it."},
	}},
	{title: "Teach", documents: []document{
		{"docs/teaching.md", "A four-week plan, lectures, worksheets and handouts."},
		{"docs/own-lessons.md", "Write a lesson or a case, and publish your own course."},
		{"docs/grading.md", "Grade the exercises, including with Moodle, Canvas or Gradescope."},
		{"docs/own-exercises.md", "Change an exercise's tests, or add an exercise."},
		{"docs/exams.md", "Check and generate questions about logs and histories."},
	}},
	{title: "Write your own Raft", long: true, documents: []document{
		{"tests/exercises/README.md", "Get the course, and learn how to work on an exercise."},
		{"tests/exercises/00-hello/README.md", "Run the tests, and meet the tools."},
		{"tests/exercises/01-election/README.md", "Terms, votes and heartbeats."},
		{"tests/exercises/02-replication/README.md", "Append entries, repair logs and commit."},
		{"tests/exercises/03-persistence/README.md", "Make the term, the vote and the log survive a crash."},
		{"tests/exercises/04-backup/README.md", "Repair a long conflict in just a few round trips."},
		{"tests/exercises/05-snapshots/README.md", "Compact the log, and send snapshots to followers."},
		{"tests/exercises/06-service/README.md", "A server and a client on top of Raft."},
		{"tests/exercises/07-exactly-once/README.md", "Make a retried operation take effect once."},
		{"tests/exercises/08-reads/README.md", "Answer a Get without a log entry."},
		{"tests/exercises/09-membership/README.md", "Add and remove servers while the cluster runs."},
		{"tests/exercises/10-find-the-bug/README.md", "Trace a user's report to the missing rule."},
		{"tests/exercises/finale/README.md", "Kill the leader of a real cluster that runs your own code."},
	}},
	{title: "Debug an MIT 6.5840 lab", documents: []document{
		{"docs/labs.md", "Test your unmodified code, and watch its failures."},
		{"docs/reference/findings.md", "What each failure, warning and cause means."},
	}},
	{title: "Test an implementation", documents: []document{
		{"docs/own-raft.md", "Put your code into the simulation and the visualizer."},
		{"docs/own-service.md", "Replace the key-value server and client."},
		{"docs/go-api.md", "Drive a simulated cluster from a Go test."},
		{"docs/hunting.md", "Read a failure report, and search random runs for bugs."},
	}},
	{title: "Run it for real", documents: []document{
		{"docs/serve.md", "The same Raft with sockets, disks and an HTTP API."},
		{"docs/reference/http.md", "Routes, statuses, conditional writes, retries, locks and metrics."},
	}},
	{title: "Look something up", documents: []document{
		{"docs/troubleshooting.md", "Error messages, and what to do about them."},
		{"docs/reference/README.md", "An index of the reference pages."},
		{"docs/reference/scenarios.md", "The settings, actions and facts of a scenario file."},
		{"docs/reference/notation.md", "How to write logs, histories and lessons."},
		{"docs/reference/hunts.md", "The faults and moves in the random runs."},
		{"docs/reference/limits.md", "Why a tool refuses something or stops early."},
		{"docs/reference/symbols.md", "The visualizer's shapes and marks."},
		{"docs/reference/keys.md", "The visualizer's keyboard shortcuts."},
		{"docs/reference/commands.md", "All commands and flags, and the exit statuses."},
		{"docs/reference/json.md", "The fields of each JSON output."},
		{"docs/reference/rules.md", "The rules that you can switch off."},
		{"docs/reference/page.md", "Addresses, the JavaScript API and static sites."},
		{"docs/reference/divergences.md", "Where our Raft differs from the paper, and why."},
		{"docs/reference/benchmarks.md", "Measured figures, each with its command."},
		{"docs/reference/upgrading.md", "What to do when you switch to a later version."},
		{"CHANGELOG.md", "What changed in each version."},
	}},
	{title: "Contribute", documents: []document{
		{"CONTRIBUTING.md", "Report a bug, run the tests and send a fix."},
		{"docs/design.md", "The layers, one Append from start to finish, and the rules for all code."},
		{"docs/contributing/recipes.md", "The files and tests to touch for each kind of change."},
		{"docs/contributing/chapters.md", "How to write a chapter of the book, with its films, models and slides."},
		{"docs/contributing/testing.md", "Which tests to run for a change, and their switches."},
		{"docs/contributing/publishing.md", "How to publish the site and a release on GitHub."},
		{"docs/contributing/etcd.md", "What our checkers found in etcd's Raft library."},
	}},
}

// exercisesFolder contains documents that are read straight through, so they use the chapter layout.
const exercisesFolder = "tests/exercises/"

// titles overrides the titles of pages whose heading doesn't describe their subject.
var titles = map[string]string{"README.md": "Overview and installation"}

// contentsFile lists the manual's pages for readers of the repository. On the site, the front page takes its place.
const contentsFile = "docs/README.md"

// pageName returns the name of file's page, or "" if the file isn't in the manual. The name omits the directory, so
// moving a file doesn't change its URL.
func pageName(file string) string {
	if file == contentsFile {
		return frontPage
	}
	if stem := partStem(file); stem != "" {
		return stem + ".html"
	}
	for _, a := range audiences {
		if slices.ContainsFunc(a.documents, func(d document) bool { return d.file == file }) {
			stem := strings.TrimSuffix(strings.TrimSuffix(file, ".md"), "/README")
			return strings.ToLower(path.Base(stem)) + ".html"
		}
	}
	return ""
}
