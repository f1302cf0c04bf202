//go:build slow

package main

import (
	"fmt"
	"os"
	"path/filepath"
)

// save writes an image to path. Unless force is set, it keeps an existing file that looks the same, because every
// version stays in the Git history forever.
func save(path string, data []byte, force bool) error {
	old, err := os.ReadFile(path)
	if err == nil && !force && looksTheSame(old, data) {
		fmt.Printf("%s looks the same\n", filepath.Base(path))
		return nil
	}
	if err := os.WriteFile(path, data, 0o644); err != nil {
		return err
	}
	fmt.Printf("%s written, %d kB\n", filepath.Base(path), (len(data)+999)/1000)
	return nil
}
