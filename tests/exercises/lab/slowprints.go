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
	// Keep the folders, because the sources may include helper packages. The exercise's own files come first.
	files := map[string][]byte{}
	for _, name := range s.options.Sources {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		relative, err := filepath.Rel(filepath.Dir(s.options.Sources[0]), name)
		if err != nil {
			return err
		}
		files[relative] = text
	}

	folder := filepath.Join(s.dir, s.exercise.Name)
	if err := os.Mkdir(folder, 0o777); err != nil {
		return err
	}
	for name, text := range prints.Without(files) {
		name = filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
			return err
		}
		if err := os.WriteFile(name, text, 0o666); err != nil {
			return err
		}
	}

	program, err := s.Rebuild(ctx, folder)
	if err == nil {
		s.Program = program
	}
	return err
}
