package web

import (
	"bytes"
	"path"
	"strings"
)

// A site can have the manual in a folder beside the page. The page only links to it. So its files are no
// part of the build: they have no hash in their names, and the service worker does not keep them.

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

// complete returns the file with its content. For a file that is made on demand, that is a new File each
// time.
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

// manualFile returns a file of the manual. It has only the gzip form, and a PNG image has none, because it
// is compressed already.
func manualFile(name string, data []byte) (f *File, err error) {
	f = &File{Name: name, Type: mimeType(name), Data: data, etag: digest(data)}
	if path.Ext(name) != ".png" {
		f.Gzip, err = Quick.compress(data, gzipForm)
	}
	return f, err
}

// withManualFiles returns a copy of s in which files replace any former manual.
func (s *Site) withManualFiles(files []*File) (_ *Site, err error) {
	index := s.Find(indexName)
	// The page that is built into a release has the link already.
	linked := index != nil && bytes.Contains(index.Data, []byte(`data-manual="`+manualFolder))
	if !linked {
		if s, err = s.withAttribute("data-manual", manualFolder, "a manual"); err != nil {
			return nil, err
		}
	}

	next := &Site{Build: s.Build, Files: files}
	for _, f := range s.Files {
		if !inManual(f.Name) {
			same := *f // finish changes the copy, while s may be in use by a server
			next.Files = append(next.Files, &same)
		}
	}
	next.finish()
	return next, nil
}
