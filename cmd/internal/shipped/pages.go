package shipped

import (
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"

	"raftarium/tests/exercises/syllabus"
)

var (
	htmlComment = regexp.MustCompile(`(?s)<!--.*?-->`)
	// imageAddress captures an image file's address in a Markdown link, a link definition, an HTML attribute or a
	// srcset list.
	imageAddress = regexp.MustCompile(`(?i)(?:\]\(|\]:|=|\d[xw],)\s*["'<]?([^"'<>\]=\n]+?\.(?:png|jpe?g|gif|webp|avif|svg))\b`)
	// scenarioPath matches a scenario's path in a sentence, a command or a link.
	scenarioPath = regexp.MustCompile(`[\pL\pN_./-]+\.raft\b`)
	// pageLink captures the address of a page or a scenario in a Markdown link.
	pageLink = regexp.MustCompile(`\]\(([\w./-]+\.(?:md|txt))[#)]`)
)

// manualFiles returns the paths of the pages and of the files that they need, which may not exist. The manual consists of
// the exercises' READMEs, and of all the pages in docs that a reader reaches from the top-level pages.
func manualFiles(source fs.FS, exercises []syllabus.Entry) (names []string) {
	pages := []string{"README.md", "CHANGELOG.md", "CONTRIBUTING.md", "docs/README.md"}
	for i := 0; i < len(pages); i++ {
		text := visibleText(source, pages[i])
		names = append(names, images(pages[i], text)...)
		for _, match := range pageLink.FindAllStringSubmatch(text, -1) {
			target := path.Join(path.Dir(pages[i]), match[1])
			isPage := path.Ext(target) == ".md" && isInAny(target, "docs")
			if isPage && !slices.Contains(pages, target) {
				pages = append(pages, target)
			}
			if isBookScenario := path.Ext(target) == ".txt" && path.Dir(target) == "docs/book"; isBookScenario {
				names = append(names, target)
			}
		}
	}

	folders := []string{exercisesDir, finaleDir}
	for _, e := range exercises {
		folders = append(folders, path.Join(exercisesDir, e.Name))
	}
	for _, folder := range folders {
		readme := path.Join(folder, "README.md")
		pages = append(pages, readme)
		names = append(names, NamedFiles(source, readme)...)
	}
	return append(names, pages...)
}

// NamedFiles returns the paths of the images that an exercise's README shows or links to, and of the scenarios that it
// mentions by a path from its own folder. The files may not exist.
func NamedFiles(source fs.FS, readme string) []string {
	text := visibleText(source, readme)
	folder := path.Dir(readme)
	names := images(readme, text)
	for _, mention := range scenarioPath.FindAllString(text, -1) {
		relative := strings.TrimPrefix(path.Clean(mention), folder+"/") // commands give the path from the root
		names = append(names, path.Join(folder, relative))
	}
	return names
}

// visibleText returns a page without its comments, or "" if it's unreadable.
func visibleText(source fs.FS, page string) string {
	data, _ := fs.ReadFile(source, page)
	return htmlComment.ReplaceAllString(string(data), "")
}

// images returns the paths of the images in a page's text.
func images(page, text string) (names []string) {
	for _, match := range imageAddress.FindAllStringSubmatch(text, -1) {
		address := match[1]
		if unescaped, err := url.PathUnescape(address); err == nil { // otherwise it's a plain name, such as 100%.png
			address = unescaped
		}
		name, isFromRoot := strings.CutPrefix(address, "/")
		if !isFromRoot {
			name = path.Join(path.Dir(page), address)
		}
		names = append(names, name)
	}
	return names
}
