package shipped

import (
	"go/build"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
)

// IsCode reports whether the go command would compile a file into a program, given the right build tags.
func IsCode(name string) bool {
	return path.Ext(name) == ".go" && !isTest(name) && !IsIgnoredByGo(name)
}

func isTest(name string) bool { return strings.HasSuffix(name, "_test.go") && !IsIgnoredByGo(name) }

// IsIgnoredByGo reports whether a path is or passes through a hidden file or a folder that holds no packages.
func IsIgnoredByGo(name string) bool {
	return slices.ContainsFunc(strings.Split(name, "/"), func(base string) bool {
		return isHidden(base) || base == "testdata" || base == "node_modules"
	})
}

func isHidden(base string) bool { return strings.HasPrefix(base, ".") || strings.HasPrefix(base, "_") }

// EmbeddedFile is a file that a //go:embed line selects.
type EmbeddedFile struct {
	Name     string
	Embedder string // the Go file with that line
}

// EmbeddedFiles returns the files that the package in folder embeds under any build tags, apart from its tests.
func EmbeddedFiles(source fs.FS, folder string) []EmbeddedFile {
	var code []string
	entries, _ := fs.ReadDir(source, folder) // an unreadable folder embeds nothing
	for _, entry := range entries {
		if name := path.Join(folder, entry.Name()); IsCode(name) {
			code = append(code, name)
		}
	}
	return embeddedBy(source, importFiles(source, folder, code))
}

// embeddedBy returns the files that pkg embeds, by the go command's rules.
func embeddedBy(source fs.FS, pkg *build.Package) (files []EmbeddedFile) {
	positions := maps.Clone(pkg.EmbedPatternPos)
	maps.Copy(positions, pkg.TestEmbedPatternPos)
	maps.Copy(positions, pkg.XTestEmbedPatternPos)
	for pattern, places := range positions {
		pattern, includesHidden := strings.CutPrefix(pattern, "all:")
		matches, _ := fs.Glob(source, path.Join(pkg.Dir, pattern))
		for _, match := range matches {
			_ = fs.WalkDir(source, match, func(name string, d fs.DirEntry, err error) error {
				if err != nil {
					return err
				}
				isSkipped := name != match && !includesHidden && isHidden(d.Name())
				if isSkipped && d.IsDir() {
					return fs.SkipDir
				}
				if !isSkipped && d.Type().IsRegular() {
					files = append(files, EmbeddedFile{name, places[0].Filename})
				}
				return nil
			})
		}
	}
	return files
}

// importFiles reads the named Go files in folder as a package, whatever their build tags. It ignores errors, which the
// compiler explains better.
func importFiles(source fs.FS, folder string, names []string) *build.Package {
	c := build.Default
	c.UseAllFiles = true
	c.JoinPath = path.Join
	c.HasSubdir = func(_, _ string) (string, bool) { return "", false } // source is in neither GOROOT nor GOPATH
	c.OpenFile = func(name string) (io.ReadCloser, error) { return source.Open(name) }
	c.IsDir = func(name string) bool { return name == folder }
	c.ReadDir = func(string) (infos []fs.FileInfo, _ error) {
		for _, name := range names {
			if info, err := fs.Stat(source, name); err == nil {
				infos = append(infos, info)
			}
		}
		return infos, nil
	}
	pkg, _ := c.ImportDir(folder, 0)
	return pkg
}
