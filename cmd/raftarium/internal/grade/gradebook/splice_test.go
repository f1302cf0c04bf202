package gradebook

import (
	"io"
	"strings"
	"testing"

	"raftarium/internal/testutil/splice"
)

func TestSplicedTables(t *testing.T) {
	fill := func(text string, named Columns) error {
		book, err := Read(strings.NewReader(text), named)
		if err != nil {
			return err
		}
		var owners []Owner
		for _, s := range book.Students {
			owners = append(owners, Owner{Platform: book.Platform, Name: s.Name, ID: s.ID})
			if !book.IsExempt(s) {
				book.SetGrade(s, 1, 3)
			}
		}
		if _, err := book.Match(owners); err != nil {
			return err
		}
		return book.Write(io.Discard)
	}
	parse := func(text string) error {
		if fill(text, Columns{}) == nil || fill(text, Columns{Grade: "Bewertung", Group: "Gruppe"}) == nil {
			return nil
		}
		return fill(text, Columns{Grade: "Election"})
	}
	splice.Test(t, append(splice.Files(t, "testdata/*.csv"), splice.Literals(t, parse, "*_test.go")...), parse)
}
