package lab

import (
	"context"
	"os"
	"path/filepath"

	"raftarium/tests/exercises/internal/prints"
)

// rebuildWithoutPrints switches to a build that skips the student's print statements. Formatting a long log on every
// event can take a hundred times as long as the test itself, and printing must not cost points.
func (s *supervisor) rebuildWithoutPrints(ctx context.Context) error {
	files := map[string][]byte{}
	for _, name := range s.options.Sources {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		files[filepath.Base(name)] = text
	}

	folder := filepath.Join(s.dir, s.exercise.Name)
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
