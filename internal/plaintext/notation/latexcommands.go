package notation

import (
	"regexp"
	"strings"
)

// latexCommand describes some LaTeX commands that only affect a table's appearance, or stand for a character.
type latexCommand struct {
	names string // separated by spaces
	// skipped lists the arguments that aren't part of the text, as keys of argumentPatterns. Any later argument is
	// ordinary text, so \textcolor{red}{2} is 2.
	skipped string
	text    string // replaces the command
}

// latexCommands maps a name to its command.
var latexCommands = byName([]latexCommand{
	// Rules and spacing.
	{names: "hline toprule midrule bottomrule hdashline addlinespace pagebreak linebreak", skipped: "["},
	{names: "cline hhline noalign vspace Xhline", skipped: "{"},
	{names: "cdashline", skipped: "{["},
	{names: "cmidrule", skipped: "[({"},
	{names: "specialrule", skipped: "{{{"},
	{names: "rule", skipped: "[{{"},
	{names: "vline hrule morecmidrules strut smallskip medskip bigskip vfill noindent par newpage clearpage relax protect !"},
	{names: "hspace phantom hphantom vphantom", skipped: "{", text: " "},
	{names: "quad qquad enspace thinspace hfill newline , ; :", text: " "},
	{names: "tabcolsep arrayrulewidth extrarowheight vskip hskip", skipped: "="},

	// Alignment, sizes and boxes.
	{names: "centering centerline raggedright raggedleft arraybackslash mbox fbox boxed ensuremath ( ) [ ]"},
	{names: "makebox framebox makecell thead shortstack", skipped: "[["},
	{names: "scalebox raisebox adjustbox", skipped: "{["},
	{names: "rotatebox parbox", skipped: "[{"},
	{names: "resizebox", skipped: "{{"},
	{names: "diagbox backslashbox slashbox", skipped: "["},
	{names: "multirow", skipped: "[{{["},
	{names: "caption", skipped: "["},

	// Colours.
	{names: "color textcolor colorbox cellcolor rowcolor arrayrulecolor", skipped: "[{"},
	{names: "fcolorbox", skipped: "[{{"},
	{names: "rowcolors definecolor", skipped: "[{{{"},
	{names: "colorlet", skipped: "{{"},
	{names: "hl"},

	// Fonts.
	{names: "textbf textit texttt textsf textrm textsc textsl textup textmd textnormal text emph underline uline " +
		"mathbf mathit mathtt mathsf mathrm mathcal boldsymbol bm " +
		"bf it tt sf rm sc sl em bfseries itshape ttfamily sffamily rmfamily scshape slshape normalfont boldmath selectfont " +
		"tiny scriptsize footnotesize small normalsize large Large LARGE huge Huge"},
	{names: "fontsize", skipped: "{{"},

	// Settings. A definition changes nothing by itself, and a new command is unknown.
	{names: "documentclass usepackage captionsetup pagestyle thispagestyle label", skipped: "[{"},
	{names: "setlength addtolength def", skipped: "{{"},
	{names: "newcommand renewcommand providecommand newcolumntype", skipped: "{[[{"},

	// Characters.
	{names: "textendash textemdash emptyset varnothing", text: "-"},
	{names: "textsubscript _", text: "_"},
	{names: "textbackslash backslash slash", text: "/"},
	{names: "gets leftarrow", text: "←"},
	{names: "to rightarrow", text: "→"},
})

func byName(commands []latexCommand) map[string]latexCommand {
	named := map[string]latexCommand{"": {}, " ": {text: " "}} // a backslash before a line break or a space
	for _, escaped := range []string{"%", "&", "#", "$", "{", "}"} {
		named[escaped] = latexCommand{text: escaped}
	}
	for _, command := range commands {
		for name := range strings.FieldsSeq(command.names) {
			named[name] = command
		}
	}
	return named
}

// tableArguments maps each kind of table to the arguments of its \begin.
var tableArguments = map[string]string{"tabular": "[{", "tabular*": "{[{", "tabularx": "{[{"}

const latexLength = `\s*-?[\d.]*\s*\\?[a-zA-Z]+` // "1.5ex" or "2\baselineskip"

// argumentPatterns match the arguments that have no nested braces, at the start of a text.
var argumentPatterns = map[rune]*regexp.Regexp{
	'{': regexp.MustCompile(`^\s*(\\[a-zA-Z]+|[^\s{])`),       // a required argument, if it lacks its braces
	'[': regexp.MustCompile(`^ *\[[^\]\n]*\]`),                // an optional argument
	'(': regexp.MustCompile(`^\([a-z]*\)`),                    // the trimming of a rule
	'=': regexp.MustCompile(`^\s*=?` + latexLength),           // a length
	'+': regexp.MustCompile(`^\s*\[` + latexLength + `\s*\]`), // the space below a row
}

// argumentLength returns the length of the argument of the given kind at the start of text, or 0 if there is none.
func argumentLength(text string, kind rune) int {
	const maxBytes = 2000 // so that many unclosed braces take linear time
	text = text[:min(len(text), maxBytes)]
	start := len(text) - len(strings.TrimLeft(text, " \t\n"))
	if kind != '{' || !strings.HasPrefix(text[start:], "{") {
		return len(argumentPatterns[kind].FindString(text))
	}

	depth := 0
	for i := start; i < len(text); i++ {
		switch text[i] {
		case '\\':
			i++
		case '{':
			depth++
		case '}':
			depth--
		}
		if depth == 0 {
			return i + 1
		}
	}
	return start // the brace isn't closed, so the rest of the text stays visible
}
