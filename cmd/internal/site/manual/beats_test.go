package manual

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// An address such as #slide-7.2 counts a film's beats, so inserting one without a "+" would redirect it.
func TestReleasedBeatsKeepTheirNumbers(t *testing.T) {
	released := map[string][]int{ // the number of beats in each of a page's films
		"book.html":      {6},
		"intro.html":     {3, 4, 2, 4, 4},
		"lesson-1.html":  {2, 4, 3, 3},
		"lesson-2.html":  {3, 3, 3, 4, 3, 3},
		"lesson-3.html":  {5, 4, 4, 2},
		"lesson-4.html":  {3, 5, 5},
		"lesson-5.html":  {3, 3, 3, 3, 3, 3, 2},
		"lesson-6.html":  {5, 3, 4, 4},
		"lesson-7.html":  {3, 3, 3, 5, 5},
		"lesson-8.html":  {3, 4, 4, 6, 6},
		"lesson-9.html":  {4, 4, 3, 3, 4},
		"lesson-10.html": {2, 4, 4, 2, 4, 4},
		"lesson-11.html": {4, 2, 3, 3},
		"lesson-12.html": {4, 4, 5, 5},
		"lesson-13.html": {3, 5, 5, 5, 3, 4, 3, 5},
		"lesson-14.html": {3, 6, 5},
	}
	film := regexp.MustCompile(`(?s)<figure data-film.*?</figure>`)
	files := buildOnce(t)
	for page, want := range released {
		var got []int
		for _, figure := range film.FindAllString(string(files[page]), -1) {
			got = append(got, strings.Count(figure, `class="beat"`))
		}
		if !slices.Equal(got, want) {
			t.Errorf(`the films of %s have %v numbered beats, want %v: write "+" before the time of an inserted beat`, page, got, want)
		}
	}
}
