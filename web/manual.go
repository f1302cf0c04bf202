package web

import (
	"bytes"
	"path"
	"strings"
)

// manualFolder is the only folder of a site.
const manualFolder = "manual/"

func inManual(name string) bool { return strings.HasPrefix(name, manualFolder) }

// WithManual returns a copy of s that has these files in its folder "manual", and whose menu links to
// them. Their names have no folder. The page neither loads them nor keeps them for offline use.
func (s *Site) WithManual(files map[string][]byte) (_ *Site, err error) {
	index := s.Find(indexName)
	linked := index != nil && bytes.Contains(index.Data, []byte(`data-manual="`+manualFolder)) // as in a release
	if !linked {
		if s, err = s.withAttribute("data-manual", manualFolder, "a manual"); err != nil {
			return nil, err
		}
	}

	next := &Site{Build: s.Build}
	for _, f := range s.Files {
		if !inManual(f.Name) {
			same := *f
			next.Files = append(next.Files, &same)
		}
	}
	for name, data := range files {
		f := &File{Name: manualFolder + name, Data: data}
		if path.Ext(name) != ".png" {
			if f.Gzip, err = Quick.compress(data, gzipForm); err != nil {
				return nil, err
			}
		}
		next.Files = append(next.Files, f)
	}
	next.finish()
	return next, nil
}
