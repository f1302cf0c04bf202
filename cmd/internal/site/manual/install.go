package manual

import (
	"net/url"
	"regexp"
	"strings"

	"raftarium/cmd/internal/site/marked"
)

// repository holds the links derived from Options.Source.
type repository struct {
	home     string // the URL that the page header links to, or ""
	releases string // "" if home is not known to be a repository
}

// unsafeInURL matches URL characters that a shell or Markdown would interpret.
var unsafeInURL = regexp.MustCompile(`[^\pL\pN:/%@\[\]+,._~-]`)

// parseSource extracts the repository from the source URL, by taking everything before "/blob/".
func parseSource(source string) repository {
	source = unsafeInURL.ReplaceAllStringFunc(source, func(character string) string {
		return strings.ReplaceAll(url.QueryEscape(character), "+", "%20")
	})
	end := strings.LastIndex(source, "/blob/") // an owner or a repository may be called blob too
	if end < len("https://") {
		return repository{home: source}
	}
	// GitLab has "/-" between a repository and its pages.
	return repository{home: strings.TrimSuffix(source[:end], "/-"), releases: source[:end] + "/releases"}
}

const (
	siteStart = "[Open the visualizer](" + visualizerLink + ") in your browser, or [install](#installation) the command.\n"

	siteModule = "To use these packages in your own module, run the following there, replacing `../raftarium` with the path to raftarium's source:\n\n" +
		"```\n" +
		"go mod edit -require raftarium@v0.0.0 -replace raftarium=../raftarium\n" +
		"go mod tidy\n" +
		"```\n"

	installCommand = "go install ./cmd/raftarium\n"
	installResult  = "This puts the command into your `GOBIN`, which is `~/go/bin` by default, or `%USERPROFILE%\\go\\bin` on Windows. Add that folder to your `PATH`.\n"
)

// readmeForSite replaces the README's marked sections, which assume that the reader has a checkout.
func readmeForSite(readme string, r repository) (string, error) {
	parts := map[string]string{"page": "", "start": siteStart, "installation": r.installation(), "module": siteModule}
	for name, part := range parts {
		var err error
		if readme, err = marked.Replace(readme, name, part); err != nil {
			return "", err
		}
	}
	return readme, nil
}

// installation returns installation instructions in Markdown. They clone the repository, because `go install` won't
// accept its URL until the first release.
func (r repository) installation() string {
	const inFolder = " Then run this in its folder, with [Go](https://go.dev/dl) 1.26 or 1.27:\n\n" +
		"```\n" + installCommand + "```\n\n" + installResult
	if r.home == "" {
		return "Get raftarium from the owner of this site." + inFolder
	}
	if r.releases == "" {
		return "Get [raftarium's source](" + r.home + ")." + inFolder
	}
	return "With git, and [Go](https://go.dev/dl) 1.26 or 1.27, run:\n\n" +
		"```\n" +
		"git clone " + r.home + " raftarium\n" +
		"cd raftarium\n" +
		installCommand +
		"```\n\n" +
		installResult +
		"Without Go, look in the [releases](" + r.releases + ") for an archive for Linux, macOS or Windows.\n" +
		"On a Mac, first run `xattr -d com.apple.quarantine raftarium` in its folder, because macOS blocks a download that Apple has not notarised.\n"
}

const exercisesReadme = exercisesFolder + "README.md"

// exercisesForSite adds instructions for getting the course, which the README assumes the reader already has.
func exercisesForSite(readme string, r repository) (string, error) {
	const handout = "**If your teacher has given you a handout of this course, use that one**, and follow its `README.md`. " +
		"It has the tests that you're graded on.\n\n"
	return marked.Replace(readme, "course", handout+r.course())
}

// course returns Markdown instructions for getting the exercises.
func (r repository) course() string {
	const inFolder = " Run all commands in its folder, with [Go](https://go.dev/dl) 1.26 or 1.27.\n"
	if r.home == "" {
		return "Otherwise, get raftarium's source from the owner of this site, because the course is a part of it." + inFolder
	}
	if r.releases == "" {
		return "Otherwise, get [raftarium's source](" + r.home + "), because the course is a part of it." + inFolder
	}
	return "Otherwise, get the course with git. You also need [Go](https://go.dev/dl) 1.26 or 1.27.\n\n" +
		"```\n" +
		"git clone " + r.home + " raftarium\n" +
		"cd raftarium\n" +
		"```\n"
}
