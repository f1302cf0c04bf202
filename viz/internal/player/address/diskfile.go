package address

import (
	"hash/crc32"
	"path/filepath"
	"strings"
)

// DiskFile is a version of a file on a desktop. The zero value means that there is no file.
type DiskFile struct {
	Path     string `json:"path"`
	Checksum uint32 `json:"checksum"` // of the decoded text
}

// NewDiskFile returns the version of the file at path that has the given decoded text. path may be "".
func NewDiskFile(path, text string) DiskFile {
	if path == "" {
		return DiskFile{}
	}
	return DiskFile{Path: path, Checksum: crc32.ChecksumIEEE([]byte(text))}
}

// saveName returns "my-saved.txt" for a run from my.txt, or fallback if there is no file. A run from my-saved.txt or
// my-saved-2.txt gets the same name, to which the host adds a number.
func (f DiskFile) saveName(fallback string) string {
	if f.Path == "" {
		return fallback
	}
	const suffix = "-saved"
	stem := strings.TrimSuffix(filepath.Base(f.Path), filepath.Ext(f.Path))
	unnumbered := strings.TrimRight(stem, "-0123456789")
	if original, wasSaved := strings.CutSuffix(unnumbered, suffix); wasSaved {
		stem = original
	}
	return stem + suffix + ".txt"
}
