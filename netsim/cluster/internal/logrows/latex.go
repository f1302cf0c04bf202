package logrows

import (
	"regexp"
	"strings"
)

var (
	beginTabular = regexp.MustCompile(`(?m)^[^#%\n]*\\begin\{tabular\}`)
	// latexLayout matches a command that only affects a table's appearance.
	latexLayout = regexp.MustCompile(`\\(begin|end|cline|label)(\{([^{}]|\{[^{}]*\})*\}|\[[^\]]*\])+|` +
		`\\(hline|toprule|midrule|bottomrule|centering|caption|textbf|textit|texttt|emph)\b`)
	latexSymbols = strings.NewReplacer("&", "|", `\#`, "#", "~", " ", "$", "", "{", "", "}", "")
)

// latexRows parses text that contains a LaTeX tabular. It reads `S1 & 1 & 2 \\ \hline` as "|S1 | 1 | 2|". Only the
// double backslash or the end of the table ends a row, so a row may span lines or share one.
func latexRows(text string) (rows []row) {
	lines := strings.Split(text, "\n")
	inTable := false
	unfinished := "" // the current row so far
	for i, line := range lines {
		line, _, _ = strings.Cut(line, "%")
		inTable = inTable || beginTabular.MatchString(line)
		endsTable := strings.Contains(line, `\end{tabular}`) || i == len(lines)-1
		if endsTable || !inTable {
			line += `\\`
		}

		parts := strings.Split(unfinished+" "+line, `\\`)
		unfinished = parts[len(parts)-1]
		for _, part := range parts[:len(parts)-1] {
			part = strings.Join(strings.Fields(latexSymbols.Replace(latexLayout.ReplaceAllString(part, ""))), " ")
			if inTable && part != "" {
				part = "|" + part + "|"
			}
			if r := newRow(part); r.trimmed != "" {
				r.line = i + 1
				rows = append(rows, r)
			}
		}
		inTable = inTable && !endsTable
	}
	return rows
}
