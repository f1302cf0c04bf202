package manual

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/internal/article"
)

// Links to a section keep working after it moves: the old page gets a hidden link with the old anchor, which page.js
// follows. testdata/released-anchors.txt lists the URLs that must keep working.

// splitPages maps a page that was split up to the pages that now hold its sections, under the same anchors.
var splitPages = map[string][]string{
	"reference.html": {"scenarios.html", "commands.html", "json.html", "page.html"},
}

// movedSections maps old URLs to current ones, for the other sections that were moved, renamed or merged.
var movedSections = map[string]string{
	"00-hello.html#hints":                                 "00-hello.html#run-it",
	"00-hello.html#what-to-do":                            "00-hello.html#run-it",
	"06-service.html#two-questions":                       "06-service.html#a-question",
	"benchmarks.html#raft-beside-a-peer":                  "benchmarks.html#comparing-the-raft-libraries",
	"benchmarks.html#slow-frames":                         "troubleshooting.html#the-page",
	"benchmarks.html#the-checks":                          "contributing.html#run-the-tests",
	"benchmarks.html#the-readmes-commands":                "readme.html#raftarium",
	"changelog.html#010-2026-11-30-9cec222":               "changelog.html#earlier-releases",
	"changelog.html#0100-2026-12-31-0ac26a7":              "changelog.html#earlier-releases",
	"changelog.html#0110-2026-12-31-056a937":              "changelog.html#earlier-releases",
	"changelog.html#0120-2026-12-31-88f6764":              "changelog.html#earlier-releases",
	"changelog.html#020-2026-12-25-f5bd50f":               "changelog.html#earlier-releases",
	"changelog.html#030-2026-12-25-c10ac7c":               "changelog.html#earlier-releases",
	"changelog.html#040-2026-12-26-41563ed":               "changelog.html#earlier-releases",
	"changelog.html#050-2026-12-26-88cc35b":               "changelog.html#earlier-releases",
	"changelog.html#060-2026-12-29-997a4c5":               "changelog.html#earlier-releases",
	"changelog.html#070-2026-12-29-fb66f6d":               "changelog.html#earlier-releases",
	"changelog.html#080-2026-12-30-26ad3f9":               "changelog.html#earlier-releases",
	"changelog.html#090-2026-12-30-5fcdfd3":               "changelog.html#earlier-releases",
	"chapters.html#a-chapter-of-the-book":                 "chapters.html#writing-a-chapter",
	"contributing.html#a-chapter-of-the-book":             "chapters.html#writing-a-chapter",
	"contributing.html#a-checker":                         "recipes.html#a-checker",
	"contributing.html#a-control":                         "recipes.html#a-control",
	"contributing.html#a-hunt-move":                       "recipes.html#a-hunt-move",
	"contributing.html#a-move-of-the-hunt":                "recipes.html#a-hunt-move",
	"contributing.html#a-panel-or-a-dialog":               "recipes.html#a-panel-or-a-dialog",
	"contributing.html#a-part-of-a-view":                  "recipes.html#a-part-of-a-view",
	"contributing.html#an-action":                         "recipes.html#an-action",
	"contributing.html#an-operation":                      "recipes.html#an-operation",
	"contributing.html#how-to-add-something":              "recipes.html#how-to-add-something",
	"contributing.html#keep-the-tests-quick":              "testing.html#keep-the-tests-quick",
	"contributing.html#what-the-scripts-do":               "testing.html#what-the-scripts-do",
	"design.html#packages":                                "design.html#the-layers",
	"design.html#tasks-in-turns":                          "design.html#time-travel",
	"design.html#the-films-of-the-book":                   "design.html#the-interface",
	"design.html#the-views":                               "design.html#the-interface",
	"design.html#the-way-of-an-append":                    "design.html#following-an-append",
	"design.html#the-world":                               "design.html#following-an-append",
	"divergences.html#divergences-from-the-paper":         "divergences.html#differences-from-the-paper",
	"etcd.html#former-bugs-of-etcd":                       "etcd.html#old-etcd-bugs",
	"etcd.html#the-raft-of-etcd":                          "etcd.html#etcds-raft",
	"grading.html#marks-for-the-seeded-bugs":              "grading.html#points-for-the-seeded-bugs",
	"hunting.html#contents-of-a-long-run":                 "hunts.html#the-long-run",
	"hunting.html#failures-and-hunting-for-them":          "hunting.html#hunting-for-bugs",
	"hunting.html#from-a-failure-to-its-cause":            "hunting.html#hunt",
	"hunting.html#keep-the-runs-of-a-hunt":                "hunting.html#keep-the-same-runs",
	"hunting.html#limits-of-liveness":                     "limits.html#limits-of-liveness",
	"hunting.html#short-runs-with-old-messages":           "hunts.html#short-runs-with-old-messages",
	"hunting.html#subjects-and-kinds":                     "hunts.html#subjects-and-kinds",
	"hunting.html#when-a-follower-advances":               "limits.html#when-a-follower-advances",
	"json.html#state-of-the-page":                         "json.html#page-state",
	"labs.html#failures-of-a-service":                     "labs.html#service-failures",
	"lesson-1.html#the-way-of-one-command":                "lesson-1.html#following-one-command",
	"lesson-8.html#the-way-of-an-append":                  "lesson-8.html#following-an-append",
	"limits.html#steps-of-a-repair":                       "limits.html#when-a-follower-advances",
	"notation.html#comments-of-a-lesson":                  "notation.html#lesson-comments",
	"notation.html#details-of-rows":                       "notation.html#what-rows-can-show",
	"notation.html#fields-of-a-lab":                       "notation.html#lab-field-names",
	"notation.html#lines-of-a-task":                       "scenarios.html#puzzles",
	"notation.html#marks-of-a-note":                       "notation.html#what-a-note-highlights",
	"page.html#the-page":                                  "page.html#the-web-page",
	"reference.html#changes-of-the-cluster":               "scenarios.html#cluster-changes",
	"reference.html#faults-of-disks":                      "scenarios.html#disk-faults",
	"reference.html#faults-of-servers":                    "scenarios.html#server-faults",
	"reference.html#faults-of-the-network":                "scenarios.html#network-faults",
	"reference.html#keys":                                 "keys.html#keys",
	"reference.html#notation":                             "notation.html#notation",
	"reference.html#rules":                                "rules.html#rules",
	"reference.html#scenarios-that-come-with-the-program": "scenarios.html#built-in-scenarios",
	"reference.html#state-of-the-page":                    "json.html#page-state",
	"reference.html#the-file-of-a-failed-test":            "scenarios.html#files-from-failed-tests",
	"reference.html#the-page":                             "page.html#the-web-page",
	"reference.html#versions-of-the-format":               "scenarios.html#format-versions",
	"scenarios.html#changes-of-the-cluster":               "scenarios.html#cluster-changes",
	"scenarios.html#faults-of-disks":                      "scenarios.html#disk-faults",
	"scenarios.html#faults-of-servers":                    "scenarios.html#server-faults",
	"scenarios.html#faults-of-the-network":                "scenarios.html#network-faults",
	"scenarios.html#scenarios-that-come-with-the-program": "scenarios.html#built-in-scenarios",
	"scenarios.html#the-file-of-a-failed-test":            "scenarios.html#files-from-failed-tests",
	"scenarios.html#versions-of-the-format":               "scenarios.html#format-versions",
	"serve.html#data-folders":                             "serve.html#the-data-folder",
	"serve.html#from-030":                                 "serve.html#upgrade",
	"serve.html#from-040-or-050":                          "serve.html#upgrade",
	"serve.html#missing-features":                         "serve.html#limits",
	"serve.html#records":                                  "serve.html#replay",
	"serve.html#sizes-and-counts":                         "limits.html#sizes-and-counts",
	"serve.html#timeouts":                                 "limits.html#timeouts",
	"teaching.html#could-not-be-graded":                   "grading.html#could-not-be-graded",
	"teaching.html#figures-of-the-book":                   "teaching.html#slides-from-the-book",
	"teaching.html#gradescope":                            "grading.html#gradescope",
	"teaching.html#grading":                               "grading.html#grading",
	"teaching.html#marks-for-the-seeded-bugs":             "grading.html#points-for-the-seeded-bugs",
	"teaching.html#moodle-and-canvas":                     "grading.html#moodle-and-canvas",
	"teaching.html#one-week":                              "teaching.html#four-weeks",
	"teaching.html#pictures-and-handouts":                 "teaching.html#pictures-and-worksheets",
	"teaching.html#point-with-the-words-of-a-note":        "teaching.html#highlight-servers-and-entries",
	"teaching.html#reveal-the-visualizer-in-steps":        "teaching.html#reveal-the-visualizer-gradually",
	"teaching.html#submissions":                           "grading.html#submissions",
	"teaching.html#submissions-for-the-mit-labs":          "grading.html#submissions-for-the-mit-labs",
	"testing.html#publishing":                             "publishing.html#publishing",
	"testing.html#the-tests":                              "testing.html#testing",
	"whole-book.html#lesson-1-the-way-of-one-command":     "whole-book.html#lesson-1-following-one-command",
	"whole-book.html#lesson-8-the-way-of-an-append":       "whole-book.html#lesson-8-following-an-append",
}

// stepsAnchor identifies the section that contains an exercise's steps.
const stepsAnchor = "the-steps"

// movedInExercises maps old anchors to current ones, in every exercise that has steps.
var movedInExercises = map[string]string{
	"begin":         stepsAnchor,
	"what-to-write": stepsAnchor,
	"hints":         stepsAnchor,
	"run-it":        "your-points",
}

// redirect maps an anchor that a page no longer has to the section's current URL.
type redirect struct {
	Anchor, Address string
}

// redirectsFor returns p's redirects, given all the pages in the manual.
func redirectsFor(p *page, pages []*page) (redirects []redirect) {
	taken := map[string]bool{}
	for _, s := range p.Sections {
		taken[s.Anchor] = true
	}
	add := func(anchor, address string) {
		if !taken[anchor] {
			taken[anchor] = true
			redirects = append(redirects, redirect{anchor, address})
		}
	}

	for former, address := range movedSections {
		if anchor, isHere := strings.CutPrefix(former, p.Name+"#"); isHere {
			add(anchor, address)
		}
	}
	if taken[stepsAnchor] {
		for former, anchor := range movedInExercises {
			add(former, p.Name+"#"+anchor)
		}
	}
	for _, other := range pages {
		if slices.Contains(splitPages[p.Name], other.Name) {
			for _, s := range other.Sections {
				add(s.Anchor, other.Name+"#"+s.Anchor)
			}
		}
	}
	slices.SortFunc(redirects, func(a, b redirect) int { return cmp.Compare(a.Anchor, b.Anchor) })
	return redirects
}

// questionAnchor returns the anchor for the question at step. Questions are numbered as in the lesson, even if the
// chapter skips some.
func questionAnchor(stops []article.Stop, step int) string {
	number := 0
	for _, s := range stops[:step] {
		if s.Choices != nil {
			number++
		}
	}
	return fmt.Sprintf("question-%d", number)
}
