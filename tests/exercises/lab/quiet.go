package lab

import (
	"context"
	"os"
	"path/filepath"

	"raftarium/tests/exercises/internal/prints"
)

// rebuildWithoutPrints replaces the program with one that skips the student's prints. Formatting a
// long log at each event can take a hundred times as long as the test, and prints must cost no points.
func (s *supervisor) rebuildWithoutPrints(ctx context.Context) error {
	files := map[string][]byte{}
	for _, name := range s.o.Sources {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		files[filepath.Base(name)] = text
	}

	folder := filepath.Join(s.dir, s.e.Name)
	if err := os.Mkdir(folder, 0o777); err != nil {
		return err
	}
	for name, text := range prints.Without(files) {
		if err := os.WriteFile(filepath.Join(folder, name), text, 0o666); err != nil {
			return err
		}
	}

	program, err := s.Rebuild(ctx, folder)
	if err == nil {
		s.Program = program
	}
	return err
}
