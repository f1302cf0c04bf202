//go:build !js

// Command book prints one manual page with its figures, or one film. The demo server runs it in the checkout, so that
// the server doesn't have to link the simulation or the graphics.
package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/figures"
	"raftarium/cmd/internal/site/manual"
	"raftarium/cmd/internal/site/models"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "name one page of the manual, such as lesson-6.html")
		os.Exit(2)
	}
	if err := printPage(os.Stdout, os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func printPage(w io.Writer, name string) error {
	files, err := manual.Files(os.DirFS("."), manual.Options{Article: articleOf, Model: models.Find})
	if err != nil {
		return err
	}
	if files[name] == nil {
		return fmt.Errorf("the manual has no page %q: name one such as lesson-6.html", name)
	}
	page, err := files[name]()
	if err != nil {
		return err
	}
	_, err = w.Write(page)
	return err
}

func articleOf(lesson scenarios.Scenario, requests []article.Request) (article.Article, error) {
	sc, err := script.Parse(strings.NewReader(lesson.Text), lesson.File())
	if err != nil {
		return article.Article{}, err
	}
	return figures.Article(context.Background(), builtin.Code(), sc, requests)
}
