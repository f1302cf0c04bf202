package web

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path"
	"strings"
)

// This file writes a site into a directory, and reads it back. Two rules shape it:
//
//   - A write never destroys files of the user. A manifest lists the files of a site, and only those are
//     removed later. A directory that has files but no manifest is refused.
//   - A web host may serve the directory during a write, and a write may be interrupted. So each file is
//     replaced in one step, and the page is written after the files that it loads.

// manifestName is the file that marks a directory as a site of raftarium and lists the site's
// files.
const manifestName = "raftarium-site.json"

// unfinishedManifestName is the manifest of a site while it is written. It exists from before the first file
// until after the final manifest. If it remains, a write was interrupted, and it lists the files of
// that write.
const unfinishedManifestName = "raftarium-site-begun.json"

// manifest is the content of these files.
type manifest struct {
	Build string         `json:"build"`
	Files []manifestFile `json:"files"`
}

type manifestFile struct {
	Name  string `json:"name"`
	Fixed bool   `json:"fixed,omitempty"`
}

// The suffixes of compressed files that web hosts expect.
const (
	brotliSuffix = ".br"
	gzipSuffix   = ".gz"
)

// CheckOut reports why [Site.Write] would refuse the directory: it is a file, it cannot be read, or
// it contains other files. Call it before building a site, which takes a while. CheckOut creates a
// missing directory.
func CheckOut(dir string) (err error) {
	info, err := os.Stat(dir)
	if errors.Is(err, fs.ErrNotExist) {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return cannotWrite(err)
		}
		return nil
	}
	if err == nil && !info.IsDir() {
		err = errors.New(dir + " is a file: name a new or an empty directory")
	}
	if err != nil {
		return cannotWrite(err)
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return cannotWrite(err)
	}
	defer func() { err = errors.Join(err, root.Close()) }()
	_, err = formerSiteIn(root, dir)
	return err
}

// formerSiteIn returns the manifest of the former site in root. dir is the name of the directory for
// errors.
func formerSiteIn(root *os.Root, dir string) (manifest, error) {
	old, err := readFormerSite(root.FS())
	if err != nil {
		return old, fmt.Errorf("%s is not overwritten: %w", dir, err)
	}
	return old, nil
}

// replaceSite writes the files of a build over the former site old.
func replaceSite(root *os.Root, old manifest, build string, files []*File) error {
	files = fixedFirst(files)
	list, err := manifestText(build, files)
	if err != nil {
		return cannotWrite(err)
	}

	// The order is: files with a hash in their name, the page that refers to them, and the
	// manifest. Files that only the former site had are removed last.
	if err := replaceFile(root, unfinishedManifestName, list); err != nil {
		return cannotWrite(err)
	}
	written, err := writeFiles(root, files)
	if err != nil {
		return err
	}
	if err := replaceFile(root, manifestName, list); err != nil {
		return cannotWrite(err)
	}
	if err := removeFormerFiles(root, old, written); err != nil {
		return fmt.Errorf("cannot remove the files of the previous site: %w", err)
	}

	// Another process that writes the same site may have removed the file.
	if err := removeIfPresent(root, unfinishedManifestName); err != nil {
		return cannotWrite(err)
	}
	return nil
}

func cannotWrite(err error) error { return fmt.Errorf("cannot write the site: %w", err) }

// fixedFirst returns a copy of files that begins with those whose contents never change.
func fixedFirst(files []*File) []*File {
	var fixed, others []*File
	for _, f := range files {
		if f.Fixed {
			fixed = append(fixed, f)
		} else {
			others = append(others, f)
		}
	}
	return append(fixed, others...)
}

// manifestText returns the contents of the manifest of a site.
func manifestText(build string, files []*File) ([]byte, error) {
	m := manifest{Build: build}
	for _, f := range files {
		m.Files = append(m.Files, manifestFile{f.Name, f.Fixed})
	}
	text, err := json.MarshalIndent(m, "", "\t")
	return append(text, '\n'), err
}

// writeFiles writes files with their compressed forms, and returns the names of all that it wrote.
func writeFiles(root *os.Root, files []*File) (written map[string]bool, err error) {
	type form struct {
		suffix string
		data   []byte
	}
	written = map[string]bool{}
	for _, f := range files {
		f, err := f.complete()
		if err != nil {
			return nil, err
		}
		for _, form := range []form{{brotliSuffix, f.Brotli}, {gzipSuffix, f.Gzip}, {"", f.Data}} {
			if form.data == nil {
				continue
			}
			if err := replaceFile(root, f.Name+form.suffix, form.data); err != nil {
				return nil, cannotWrite(err)
			}
			written[f.Name+form.suffix] = true
		}
	}
	return written, nil
}

// removeFormerFiles removes the files of a former site, except those that were just written.
func removeFormerFiles(root *os.Root, old manifest, written map[string]bool) error {
	for _, f := range old.Files {
		for _, suffix := range []string{"", brotliSuffix, gzipSuffix} {
			if written[f.Name+suffix] {
				continue
			}
			if err := removeIfPresent(root, f.Name+suffix); err != nil {
				return err
			}
		}
	}
	return nil
}

func removeIfPresent(root *os.Root, name string) error {
	err := retryWhileBusy(func() error { return root.Remove(name) })
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// readFormerSite returns the manifest of the site in dir, including the files of an interrupted write. An
// empty directory has no former site. A directory with files but without a manifest belongs to the
// user, which is an error.
func readFormerSite(dir fs.FS) (manifest, error) {
	// Read in the order in which a concurrent write creates and removes the manifests.
	entries, err := fs.ReadDir(dir, ".")
	if err != nil {
		return manifest{}, err
	}
	begun, wasBegun, err := readManifest(dir, unfinishedManifestName)
	if err != nil {
		return begun, err
	}
	m, written, err := readManifest(dir, manifestName)
	if err != nil {
		return m, err
	}

	// Without a manifest, only the temporary file of an unfinished one may be there.
	if !wasBegun && !written {
		for _, e := range entries {
			if !strings.HasPrefix(e.Name(), unfinishedManifestName) {
				return m, fmt.Errorf("it holds %s, and no site of raftarium: name a new or an empty directory", e.Name())
			}
		}
	}
	m.Files = append(m.Files, begun.Files...)
	return m, nil
}

// readManifest reads a manifest, and reports whether there is one.
func readManifest(dir fs.FS, name string) (m manifest, found bool, err error) {
	var text []byte
	err = retryWhileBusy(func() (err error) {
		text, err = fs.ReadFile(dir, name)
		return err
	})
	if errors.Is(err, fs.ErrNotExist) {
		return m, false, nil
	}
	if err != nil {
		return m, false, err
	}
	if err := json.Unmarshal(text, &m); err != nil {
		return m, true, fmt.Errorf("its %s is damaged (%w): name a new or an empty directory", name, err)
	}
	for _, f := range m.Files {
		// Write removes the listed files, so a damaged manifest must not name any outside the site.
		inOtherFolder := strings.Contains(strings.TrimPrefix(f.Name, manualFolder), "/")
		if !fs.ValidPath(f.Name) || inOtherFolder || f.Name == "." {
			return m, true, fmt.Errorf("its %s is damaged: it names %q", name, f.Name)
		}
	}
	return m, true, nil
}

// replaceFile writes a temporary file and renames it to name. The temporary name is random, because
// another process may write the same file.
func replaceFile(root *os.Root, name string, data []byte) error {
	if inManual(name) {
		if err := root.MkdirAll(path.Dir(name), 0o755); err != nil {
			return err
		}
	}
	temp := fmt.Sprintf("%s.%08x.tmp", name, rand.Uint32())
	if err := root.WriteFile(temp, data, 0o644); err != nil {
		return errors.Join(err, removeIfPresent(root, temp))
	}
	if err := retryWhileBusy(func() error { return root.Rename(temp, name) }); err != nil {
		return errors.Join(err, root.Remove(temp))
	}
	return nil
}

// Load reads a site that [Site.Write] wrote.
func Load(dir fs.FS) (*Site, error) { return loadSite(dir, true) }

// loadSite is Load. It skips the files of the manual unless withManual is set.
func loadSite(dir fs.FS, withManual bool) (*Site, error) {
	m, found, err := readManifest(dir, manifestName)
	if err != nil {
		return nil, fmt.Errorf("the site cannot be used: %w", err)
	}
	if !found {
		return nil, fmt.Errorf("there is no site: %w", fs.ErrNotExist)
	}

	s := &Site{Build: m.Build}
	for _, mf := range m.Files {
		if inManual(mf.Name) && !withManual {
			continue
		}
		f, err := loadFile(dir, mf)
		if err != nil {
			return nil, err
		}
		s.Files = append(s.Files, f)
	}
	if len(s.Files) == 0 {
		return nil, errors.New("the site is empty")
	}
	s.finish()
	return s, nil
}

// loadFile reads a file of a site, with those of its compressed forms that exist.
func loadFile(dir fs.FS, listed manifestFile) (f *File, err error) {
	f = &File{Name: listed.Name, Fixed: listed.Fixed}
	f.Data, err = fs.ReadFile(dir, path.Clean(listed.Name))
	if err != nil {
		return nil, fmt.Errorf("the site is not complete: %w", err)
	}
	f.Brotli, err = readOptional(dir, listed.Name+brotliSuffix)
	if err != nil {
		return nil, err
	}
	f.Gzip, err = readOptional(dir, listed.Name+gzipSuffix)
	return f, err
}

// readOptional reads a file of a site. It returns nil if there is no such file.
func readOptional(dir fs.FS, name string) ([]byte, error) {
	data, err := fs.ReadFile(dir, name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("the site cannot be read: %w", err)
	}
	return data, nil
}
