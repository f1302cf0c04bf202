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
func (s *Site) WithManual(files map[string][]byte) (*Site, error) {
	var list []*File
	for name, data := range files {
		f, err := manualFile(manualFolder+name, data)
		if err != nil {
			return nil, err
		}
		list = append(list, f)
	}
	return s.withManualFiles(list)
}

// WithManualOnDemand is like [Site.WithManual], but calls the function of a file each time that the file is
// written or served, and keeps no result. So a large manual needs only the memory of one page. These files have no
// Data. A server may call several functions at once.
func (s *Site) WithManualOnDemand(files map[string]func() ([]byte, error)) (*Site, error) {
	var list []*File
	for name, produce := range files {
		list = append(list, &File{Name: manualFolder + name, produce: produce})
	}
	return s.withManualFiles(list)
}

// complete returns the file with its content.
func (f *File) complete() (*File, error) {
	if f.produce == nil {
		return f, nil
	}
	data, err := f.produce()
	if err != nil {
		return nil, err
	}
	return manualFile(f.Name, data)
}

func manualFile(name string, data []byte) (f *File, err error) {
	f = &File{Name: name, Type: mimeType(name), Data: data, etag: digest(data)}
	if path.Ext(name) != ".png" {
		f.Gzip, err = Quick.compress(data, gzipForm)
	}
	return f, err
}

func (s *Site) withManualFiles(files []*File) (_ *Site, err error) {
	index := s.Find(indexName)
	linked := index != nil && bytes.Contains(index.Data, []byte(`data-manual="`+manualFolder)) // as in a release
	if !linked {
		if s, err = s.withAttribute("data-manual", manualFolder, "a manual"); err != nil {
			return nil, err
		}
	}

	next := &Site{Build: s.Build, Files: files}
	for _, f := range s.Files {
		if !inManual(f.Name) {
			same := *f
			next.Files = append(next.Files, &same)
		}
	}
	next.finish()
	return next, nil
}
