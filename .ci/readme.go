//go:build ignore

// Readme prints the README for a release, for .ci/tag and .ci/release:
//
//	go run .ci/readme.go [-tag] VERSION ADDRESS
//
// It replaces the marked sections of README.md, which assume a checkout. The licence is the only linked file that an
// archive includes, so other relative links are rewritten as GitHub-style URLs of the tagged files at ADDRESS. If
// ADDRESS is empty, they become plain text.
//
// With -tag, links and pictures stay relative. The tag has all the files, and its README becomes a page of an installed
// program's manual, which shows no pictures from other sites.
package main

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"

	"golang.org/x/mod/module"
)

func main() {
	forTag := flag.Bool("tag", false, "write the tag's README instead of an archive's")
	flag.Parse()
	if flag.NArg() != 2 {
		fail("usage: go run .ci/readme.go [-tag] VERSION ADDRESS")
	}
	r := release{version: flag.Arg(0), module: flag.Arg(1)}
	r.repository, _, _ = module.SplitPathVersion(r.module)
	data, err := os.ReadFile("README.md")
	if err != nil {
		fail(err)
	}
	text := string(data)
	text = replacePart(text, "page", r.pagePart())
	text = replacePart(text, "start", r.startPart())
	text = replacePart(text, "installation", r.installationPart())
	text = replacePart(text, "module", r.modulePart())
	if r.module != "" {
		text = strings.ReplaceAll(text, `import "raftarium/`, `import "`+r.module+"/")
	}
	if !*forTag {
		text = link.ReplaceAllStringFunc(text, r.resolve)
	}
	_, err = fmt.Print(text)
	if err != nil {
		fail(err)
	}
}

func fail(reason any) {
	fmt.Fprintln(os.Stderr, "readme:", reason)
	os.Exit(1)
}

// replacePart replaces the text between the named markers. It keeps the markers, so that rerunning on the tagged commit
// produces the same README.
func replacePart(text, name, part string) string {
	begin := "<!-- begin " + name + " -->\n"
	end := "<!-- end " + name + " -->\n"
	before, rest, begins := strings.Cut(text, begin)
	_, after, ends := strings.Cut(rest, end)
	if !begins || !ends {
		fail(fmt.Sprintf("README.md needs the lines %q and %q", begin, end))
	}
	return before + begin + part + end + after
}

// release identifies a release. module and repository are empty if no address was given.
type release struct {
	version    string
	module     string
	repository string // the module's path without a suffix such as /v2
}

// page returns the URL that the "pages" workflow publishes to, or "" if the repository isn't on GitHub. If there's a
// custom domain, GitHub redirects to it.
func (r release) page() string {
	path, onGitHub := strings.CutPrefix(r.repository, "github.com/")
	if !onGitHub {
		return ""
	}
	owner, name, _ := strings.Cut(path, "/")
	host := strings.ToLower(owner) + ".github.io"
	if strings.EqualFold(name, host) {
		return "https://" + host + "/"
	}
	return "https://" + host + "/" + name + "/"
}

func (r release) pagePart() string {
	if r.page() == "" {
		return ""
	}
	return fmt.Sprintf("**[Open raftarium in your browser](%s).** It needs no installation.\n", r.page())
}

func (r release) startPart() string {
	archive := "the archive for your system"
	if r.repository != "" {
		archive = fmt.Sprintf("[%s](https://%s/releases/tag/%s)", archive, r.repository, r.version)
	}
	return "To run it on your own machine, unpack " + archive + ", and run this in its folder. It opens your browser.\n\n" +
		"```\n" +
		"./raftarium web\n" +
		"```\n\n" +
		"macOS blocks the program, because Apple has not notarised it. To allow it, first run\n" +
		"`xattr -d com.apple.quarantine raftarium`. If Windows warns about it, choose *More info*, then *Run anyway*.\n" +
		"Windows 11's Smart App Control has no such button, so if it blocks the program, use the web page instead.\n"
}

func (r release) installationPart() string {
	const copyIt = "Copy the program from the archive into a folder of your `PATH`.\n"
	if r.module == "" {
		return copyIt
	}
	return copyIt + fmt.Sprintf("Or, with Go, run `go install %s/cmd/raftarium@%s`.\n", r.module, r.version)
}

func (r release) modulePart() string {
	if r.module == "" {
		return "To use the packages in your own module, you need raftarium's source. Its README has the steps.\n"
	}
	return fmt.Sprintf("To use the packages in your own module, run `go get %s/tests/sim@%s`.\n", r.module, r.version)
}

var link = regexp.MustCompile(`(!?)\[([^\[\]]*)\]\(([^)\s]+)\)`)

// resolve rewrites a Markdown link so that it works from an archive.
func (r release) resolve(whole string) string {
	parts := link.FindStringSubmatch(whole)
	image := parts[1] != ""
	label := parts[2]
	target := parts[3]
	switch {
	case target == "LICENSE" || strings.HasPrefix(target, "#") || strings.Contains(target, "://"):
		return whole
	case r.repository == "" && image:
		return ""
	case r.repository == "":
		return label
	case image:
		return fmt.Sprintf("![%s](https://%s/raw/%s/%s)", label, r.repository, r.version, target)
	}
	return fmt.Sprintf("[%s](https://%s/blob/%s/%s)", label, r.repository, r.version, target)
}
