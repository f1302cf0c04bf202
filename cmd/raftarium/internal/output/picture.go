package output

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
)

// PictureFlags holds the flags for image and worksheet output.
type PictureFlags struct{ File, View, Theme, sheet string }

// AddFlags defines --picture, --view, --theme and --sheet.
func (o *PictureFlags) AddFlags(cmd *cobra.Command, p cli.Pictures) {
	f, views := cmd.Flags(), ""
	if len(p.Views) > 0 {
		views = ": " + strings.Join(p.Views, ", ")
	}
	f.StringVar(&o.File, "picture", "", "draw the run in this SVG or PNG `file`, at the time set by --at or --until")
	f.StringVar(&o.View, "view", "cluster", "with --picture, draw this `view`"+views)
	o.AddThemeFlag(cmd)
	f.StringVar(&o.sheet, "sheet", "", "write a lesson to this HTML `file` as a printable worksheet")
	cli.CompleteFlag(cmd, "view", cli.CompleteWord(p.Views))
}

// Outputs lists the files that the flags name.
func (o *PictureFlags) Outputs() []File {
	return []File{{"--picture", o.File}, {"--sheet", o.sheet}}
}

// The values of --theme.
const lightTheme, DarkTheme = "light", "dark"

var themes = []string{lightTheme, DarkTheme}

// AddThemeFlag defines only --theme.
func (o *PictureFlags) AddThemeFlag(cmd *cobra.Command) {
	cmd.Flags().StringVar(&o.Theme, "theme", lightTheme, "with --picture, use this `theme`: "+words.Join(themes, "or"))
	cli.CompleteFlag(cmd, "theme", cli.CompleteWord(themes))
}

// LogsView is the value of --view that draws only the logs.
const LogsView = "logs"

// Extension returns a file name's extension in lower case, with its dot.
func Extension(file string) string { return strings.ToLower(filepath.Ext(file)) }

// Check validates the flags before the run starts.
func (o *PictureFlags) Check(p cli.Pictures, changed func(string) bool) error {
	switch {
	case o.File == "" && (changed("view") || changed("theme")):
		return cli.Misusef("--view and --theme apply to a picture: add its file, like --picture c.svg")
	case o.File == "" && o.sheet == "":
		return nil
	case p.Picture == nil:
		return errors.New("this build has no graphics: --picture and --sheet need the full raftarium program")
	case o.File != "" && Extension(o.File) != ".svg" && Extension(o.File) != ".png":
		return cli.Misusef("--picture: found %q, but the name must end in .svg or .png, like c.svg", o.File)
	case !slices.Contains(p.Views, o.View):
		return cli.Misusef("--view: found %q, but the views are: %s", o.View, strings.Join(p.Views, ", "))
	case !slices.Contains(themes, o.Theme):
		return cli.Misusef("--theme: found %q, but expected %s", o.Theme, words.Join(themes, "or"))
	}
	return CheckSheetName(o.sheet)
}

// CheckSheetName returns a usage error unless name is empty or names an HTML file.
func CheckSheetName(name string) error {
	if name != "" && Extension(name) != ".html" && Extension(name) != ".htm" {
		return cli.Misusef("--sheet: found %q, but the name must end in .html, like s.html; use a browser to print it or save it as a PDF", name)
	}
	return nil
}

// drawFunc is the type of the functions in [cli.Pictures] that draw a file.
type drawFunc = func(context.Context, io.Writer, cli.Drawing) (warning string, err error)

// Render draws d in memory. After an interrupt, it returns an error even if draw ignores ctx.
func Render(ctx context.Context, draw drawFunc, d cli.Drawing) (data []byte, warning string, err error) {
	var b bytes.Buffer
	warning, err = cli.AwaitGuarded(ctx, func(ctx context.Context) (string, error) { return draw(ctx, &b, d) })
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return nil, "", err
	}
	return b.Bytes(), warning, nil
}

// Write renders d to the --picture and --sheet files, and prints their names to s.Out. If rendering fails, the file is
// left untouched.
func (o *PictureFlags) Write(ctx context.Context, p cli.Pictures, d cli.Drawing, s cli.Streams) error {
	d.View = slices.Index(p.Views, o.View)
	d.Dark = o.Theme == DarkTheme
	d.PNG = Extension(o.File) == ".png"

	type saveFunc = func(name string, data []byte, notes io.Writer) error
	write := func(flag, name string, draw drawFunc, save saveFunc) error {
		if name == "" {
			return nil
		}
		runtime.GC()
		data, warning, err := Render(ctx, draw, d)
		if err == nil {
			err = save(name, data, s.Err)
		} else if ctx.Err() == nil && !cli.OutOfMemory(err) {
			err = cli.Misuse(err)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", flag, err)
		}
		if warning != "" {
			fmt.Fprintf(s.Err, "note: %s: %s\n", name, warning)
		}
		fmt.Fprintf(s.Out, "wrote %s\n", script.Visible(name))
		return nil
	}
	return errors.Join(write("--picture", o.File, p.Picture, SaveImage), write("--sheet", o.sheet, p.Sheet, saveLessonSheet))
}
