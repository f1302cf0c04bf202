package handout

import (
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strings"
)

// selection decides which of a source folder's files students get. Teachers also keep grades, secret seeds and
// solutions there, so a file must have a reason to be shipped: it's a Go file, an exercise's README, an image or
// .raft scenario that this README names, or embedded by a shipped package. Paths are relative to the source folder, and
// use slashes.
type selection struct {
	source fs.FS
	// isShipped maps each file that was considered to the decision. A skipped folder's path ends in a slash.
	isShipped map[string]bool
}

// selectFiles returns the sorted paths of the files to copy from folders, and of those to tell the teacher about
// because they're left out. Folders are searched recursively unless they end in "/*".
func selectFiles(source fs.FS, folders []string) (shipped, leftOut []string, err error) {
	s := selection{source: source, isShipped: map[string]bool{}}
	for _, pattern := range folders {
		folder, shallow := strings.CutSuffix(pattern, "/*")
		if err := s.addTree(folder, shallow); err != nil {
			return nil, nil, err
		}
	}

	packages := map[string]bool{}
	for _, name := range s.list(true) {
		if path.Ext(name) == ".go" {
			packages[path.Dir(name)] = true
		} else if path.Base(name) == "README.md" {
			s.addNamedFiles(name)
		}
	}
	for folder := range packages {
		for _, file := range embeddedFiles(source, folder) {
			if !isGenerated(file.embedder) { // such as the answer key, which students don't get
				s.isShipped[file.name] = true
			}
		}
	}
	return s.list(true), s.list(false), nil
}

func (s *selection) list(shipped bool) (names []string) {
	for name, isShipped := range s.isShipped {
		if isShipped == shipped {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// addTree considers the files in folder. It passes over tests without a word, because every source folder has them, and
// they need packages that aren't handed out.
func (s *selection) addTree(folder string, shallow bool) error {
	return fs.WalkDir(s.source, folder, func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || name == folder:
			return err
		case d.IsDir() && (shallow || d.Name() == "testdata" || d.Name() == "node_modules"):
			return fs.SkipDir
		case d.IsDir() && isIgnoredByGo(d.Name()):
			s.isShipped[name+"/"] = false
			return fs.SkipDir
		case !d.IsDir() && !isTest(name) && d.Name() != ".gitignore":
			s.isShipped[name] = d.Type().IsRegular() && isCourseFile(name)
		}
		return nil
	})
}

func isIgnoredByGo(base string) bool {
	return strings.HasPrefix(base, ".") || strings.HasPrefix(base, "_")
}

// isCourseFile reports whether a file's name is reason enough to ship it.
func isCourseFile(name string) bool {
	base := path.Base(name)
	switch {
	case isIgnoredByGo(base):
		return false
	case path.Ext(base) != ".go":
		isExercisesReadme, _ := path.Match(exercisesDir+"/*/README.md", name) // the pattern is valid
		return name == courseReadme || isExercisesReadme
	case path.Dir(name) == finaleDir:
		return base == "main.go" // `start` writes the others, from the teacher's solution
	}
	return path.Dir(name) != exercisesDir // that folder isn't a package
}

var (
	htmlComment = regexp.MustCompile(`(?s)<!--.*?-->`)
	// imageAddress captures an image file's address in a Markdown link, a link definition, an HTML attribute or a
	// srcset list.
	imageAddress = regexp.MustCompile(`(?i)(?:\]\(|\]:|=|\d[xw],)\s*["'<]?([^"'<>\]=\n]+?\.(?:png|jpe?g|gif|webp|avif|svg))\b`)
	// scenarioPath matches a scenario's path in a sentence, a command or a link.
	scenarioPath = regexp.MustCompile(`[\pL\pN_./-]+\.raft\b`)
)

// addNamedFiles ships the images that a README shows or links to, and the scenarios that it mentions by a path from
// its own folder.
func (s *selection) addNamedFiles(readme string) {
	data, _ := fs.ReadFile(s.source, readme) // copying the README reports the error
	text := htmlComment.ReplaceAllString(string(data), "")
	folder := path.Dir(readme)

	for _, match := range imageAddress.FindAllStringSubmatch(text, -1) {
		address := match[1]
		if unescaped, err := url.PathUnescape(address); err == nil { // otherwise it's a plain name, such as 100%.png
			address = unescaped
		}
		name, isFromRoot := strings.CutPrefix(address, "/")
		if !isFromRoot {
			name = path.Join(folder, address)
		}
		s.addIfRegular(name)
	}

	for _, mention := range scenarioPath.FindAllString(text, -1) {
		relative := strings.TrimPrefix(path.Clean(mention), folder+"/") // commands give the path from the root
		s.addIfRegular(path.Join(folder, relative))
	}
}

func (s *selection) addIfRegular(name string) {
	if info, err := fs.Lstat(s.source, name); err == nil && info.Mode().IsRegular() {
		s.isShipped[name] = true
	}
}
