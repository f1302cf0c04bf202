//go:build !js

package main

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
)

const checkout = "../../../.."

func TestEachReloadRedrawsAChapter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		requested := make(chan string, 100)
		finish := make(chan struct{})
		draw := func(name string) ([]byte, error) {
			requested <- name
			<-finish
			return fmt.Appendf(nil, "drawing %d", len(requested)), nil
		}
		files, err := manualFiles(checkout, draw, t.Output())
		if err != nil {
			t.Fatalf("listing the manual's files: %v", err)
		}
		want := func(name string, text []byte) {
			t.Helper()
			if page, err := files[name](); err != nil || !bytes.Contains(page, text) {
				t.Errorf("%s is %.80q with the error %v, want %.80q in it", name, page, err, text)
			}
		}

		want("lesson-6.html", notice)
		want("lesson-6.html", notice)
		want("tutorial.html", []byte("<title>Tutorial"))
		close(finish)
		want("lesson-6.html", []byte("drawing 1"))
		want("lesson-6.html", []byte("drawing 2"))
		want("lesson-6.9.wide.js", []byte("drawing 3")) // of a figure that the author has just added
		want("whole-book.html", []byte("drawing 4"))

		close(requested)
		var got []string
		for name := range requested {
			got = append(got, name)
		}
		if want := []string{"lesson-6.html", "lesson-6.html", "lesson-6.9.wide.js", "whole-book.html"}; !slices.Equal(got, want) {
			t.Errorf("the drawn pages are %q, want %q (reloads during a drawing share it)", got, want)
		}
	})
}

func TestAChapterThatCannotBeDrawnKeepsItsText(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var log strings.Builder
		failure := errors.New("no compiler")
		files, err := manualFiles(checkout, func(string) ([]byte, error) { return []byte("drawn"), failure }, &log)
		if err != nil {
			t.Fatalf("listing the manual's files: %v", err)
		}
		page, err := files["lesson-6.html"]()
		if link := "open=lesson-6&amp;step="; err != nil || !strings.Contains(string(page), link) {
			t.Errorf("after drawing failed, lesson-6.html is %.80q with the error %v, want no error and links with %q in place of figures", page, err, link)
		}
		if got, want := log.String(), "note: lesson-6.html has no figures: no compiler\n"; got != want {
			t.Errorf("after drawing failed, the log has %q, want %q", got, want)
		}

		failure = nil
		if page, err := files["lesson-6.html"](); err != nil || string(page) != "drawn" {
			t.Errorf("once drawing works again, lesson-6.html is %.80q with the error %v, want \"drawn\"", page, err)
		}
	})
}
