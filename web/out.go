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

// This file exports a site to a directory and loads it back. It follows two rules:
//
//   - Never destroy the user's files. A manifest lists the site's files, and only those are removed later. A non-empty
//     directory without a manifest is refused.
//   - Keep the site usable, because a write may be interrupted or overlap with serving. Each file is replaced
//     atomically, and the page is written after the files that it loads.

// manifestName is the file that marks a directory as a raftarium site and lists its files.
const manifestName = "raftarium-site.json"

// unfinishedManifestName is the manifest for a write in progress. It's created before the first file and removed after
// the final manifest, so a leftover one lists the files from an interrupted write.
const unfinishedManifestName = "raftarium-site-begun.json"

// manifest is the format of both manifest files.
type manifest struct {
	Build string         `json:"build"`
	Files []manifestFile `json:"files"`
}

type manifestFile struct {
	Name  string `json:"name"`
	Fixed bool   `json:"fixed,omitempty"`
}

// The suffixes that web hosts expect for precompressed files.
const (
	brotliSuffix = ".br"
	gzipSuffix   = ".gz"
)

// CheckOut validates an output directory, creating it if necessary. It returns an error if [Site.Write] would refuse
// dir because it's a file, is unreadable or contains unrelated files. Call it before the slow step of building a site.
func CheckOut(dir string) (err error) {
	info, err := os.Stat(dir)
	if errors.Is(err, fs.ErrNotExist) {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return cannotWrite(err)
		}
		return nil
	}
	if err == nil && !info.IsDir() {
		err = errors.New(dir + " is a file: choose a new or empty directory")
	}
	if err != nil {
		return cannotWrite(err)
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return cannotWrite(err)
	}
	defer func() { err = errors.Join(err, root.Close()) }()
	_, err = existingSiteIn(root, dir)
	return err
}

// existingSiteIn returns the manifest of any site already in root. dir is only used in error messages.
func existingSiteIn(root *os.Root, dir string) (manifest, error) {
	old, err := readExistingSite(root.FS())
	if err != nil {
		return old, fmt.Errorf("refusing to overwrite %s: %w", dir, err)
	}
	return old, nil
}

// replaceSite overwrites the site described by old with a new build.
func replaceSite(root *os.Root, old manifest, build string, files []*File) error {
	files = immutableFirst(files)
	list, err := encodeManifest(build, files)
	if err != nil {
		return cannotWrite(err)
	}

	// Write the hashed files first, then the page that refers to them, then the manifest. Remove stale files last.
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
	if err := removeStaleFiles(root, old, written); err != nil {
		return fmt.Errorf("cannot remove the files of the previous site: %w", err)
	}

	// A concurrent writer may already have removed it.
	if err := removeIfPresent(root, unfinishedManifestName); err != nil {
		return cannotWrite(err)
	}
	return nil
}

func cannotWrite(err error) error { return fmt.Errorf("cannot write the site: %w", err) }

// immutableFirst returns a copy of files with the immutable ones first.
func immutableFirst(files []*File) []*File {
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

func encodeManifest(build string, files []*File) ([]byte, error) {
	m := manifest{Build: build}
	for _, f := range files {
		m.Files = append(m.Files, manifestFile{f.Name, f.Fixed})
	}
	text, err := json.MarshalIndent(m, "", "\t")
	return append(text, '\n'), err
}

// writeFiles writes files and their compressed copies, and returns the set of names written.
func writeFiles(root *os.Root, files []*File) (written map[string]bool, err error) {
	type form struct {
		suffix string
		data   []byte
	}
	written = map[string]bool{}
	for _, f := range files {
		f, err := f.materialize()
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

// removeStaleFiles removes the old site's files, except those just written.
func removeStaleFiles(root *os.Root, old manifest, written map[string]bool) error {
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

// readExistingSite returns the manifest of the site in dir, including files from an interrupted write. An empty
// directory yields an empty manifest. Files without a manifest are assumed to be the user's, and cause an error.
func readExistingSite(dir fs.FS) (manifest, error) {
	// Read in the order in which a concurrent write creates and removes the manifests.
	entries, err := fs.ReadDir(dir, ".")
	if err != nil {
		return manifest{}, err
	}
	unfinished, hasUnfinished, err := readManifest(dir, unfinishedManifestName)
	if err != nil {
		return unfinished, err
	}
	m, written, err := readManifest(dir, manifestName)
	if err != nil {
		return m, err
	}

	// Without a manifest, the only file allowed is the unfinished manifest's temporary file.
	if !hasUnfinished && !written {
		for _, e := range entries {
			if !strings.HasPrefix(e.Name(), unfinishedManifestName) {
				return m, fmt.Errorf("it contains %s, and isn't a raftarium site: choose a new or empty directory", e.Name())
			}
		}
	}
	m.Files = append(m.Files, unfinished.Files...)
	return m, nil
}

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
		return m, true, fmt.Errorf("its %s is damaged (%w): choose a new or empty directory", name, err)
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

// Load reads a site that [Site.Write] wrote. It skips the manual, which a release generates from its source instead.
func Load(dir fs.FS) (*Site, error) {
	m, found, err := readManifest(dir, manifestName)
	if err != nil {
		return nil, fmt.Errorf("the site cannot be used: %w", err)
	}
	if !found {
		return nil, fmt.Errorf("there is no site: %w", fs.ErrNotExist)
	}

	s := &Site{Build: m.Build}
	for _, mf := range m.Files {
		if inManual(mf.Name) {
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

// loadFile reads one of a site's files, along with any compressed copies.
func loadFile(dir fs.FS, listed manifestFile) (f *File, err error) {
	f = &File{Name: listed.Name, Fixed: listed.Fixed}
	f.Data, err = fs.ReadFile(dir, path.Clean(listed.Name))
	if err != nil {
		return nil, fmt.Errorf("the site is incomplete: %w", err)
	}
	f.Brotli, err = readOptional(dir, listed.Name+brotliSuffix)
	if err != nil {
		return nil, err
	}
	f.Gzip, err = readOptional(dir, listed.Name+gzipSuffix)
	return f, err
}

// readOptional reads a file, returning nil if it doesn't exist.
func readOptional(dir fs.FS, name string) ([]byte, error) {
	data, err := fs.ReadFile(dir, name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("the site cannot be read: %w", err)
	}
	return data, nil
}
