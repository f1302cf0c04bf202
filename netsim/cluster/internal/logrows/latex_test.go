package logrows

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
)

// These are formats for the parts of a table, with layout that people commonly add.
var (
	latexWrappers = []string{
		"%s", "\\begin{center}\n%s\n\\end{center}", "\\renewcommand{\\arraystretch}{1.3}\n%s", "{\\def\\arraystretch{1.5}\\tabcolsep=4pt\n%s}",
		"\\begin{table}[htbp!]\n\\centering\\small\n%s\n\\caption{Leader election, 100\\%% \\emph{Raft}\n1 2}\\label{tab:2}\n\\end{table}",
		"\\setlength\\tabcolsep{3pt} %% 5 \\foo\n\\rowcolors{2}{gray!25}{white}\n%s\n\\vspace*{1em}", "\\resizebox{0.5\\textwidth}{!}{%%\n%s}",
		"# a comment with \\foo & 50%%\n%s", "\\noindent Consider the logs in Table~\\ref{t}.\\\\[2mm]\n%s",
		"\\documentclass[12pt]{article}\n\\usepackage[table]{xcolor}\n\\definecolor{a}{rgb}{0.1,0.2,1}\n\\newcommand{\\e}[1]{\\fbox{#1}}\n" +
			"\\begin{document}\n\\section*{3}\n\\begin{minipage}[t]{0.4\\linewidth}\n%s\n\\end{minipage}\n\\end{document}",
	}
	latexTables = []string{
		"\\begin{tabular}{l|ccc}\n%s\\end{tabular}", "\\begin{tabular}[t] { @{}>{\\bfseries}l*{3}{p{1cm}}@{} } \\toprule[1pt]\n%s\\bottomrule\n\\end{tabular}",
		"\\begin{tabularx}{\\textwidth}{lXXX}\\hline %s\\end{tabularx}",
	}
	latexRowForms = []string{
		"%s \\\\\n", "%s \\\\ [0.5ex]\n\\hline\\hline\n", "%s\\\\[-2pt] \\cline{2-4}", "\\rowcolor[gray]{0.9} %s \\\\* \\cmidrule(lr){2-4}\n",
		"%s \\tabularnewline \\addlinespace[2pt]\n", "\\rule{0pt}{2.5ex}%s \\\\ \\noalign{\\smallskip} %% S9 & 1 \\\\\n", "%s \\\\ \\midrule\n# S9 & 1\n",
		"%s\r\n\\\\ \\hhline{|=|=|=|=|} \\specialrule{1pt}{0pt}{0pt}\r\n",
	}
	latexCells = []string{
		"%s", "%s", "\\textbf{%s}", "{\\bf %s}", "$\\mathbf{%s}$", "\\cellcolor{green!20}%s", "\\cellcolor[HTML]{00FF11} %s", "\\textcolor{red}{\\textsf{%s}}",
		"\\multicolumn{1}{|c|}{%s}", "\\colorbox{blue!10}{\\,%s\\ }", "\\hspace{2mm}%s\\phantom{0}", "\\(%s\\)", "\\makecell{%s\\\\}", "\\fbox{\\large %s}",
	}
	latexHeadings = [][]string{
		nil, {"", "1", "2", "3"}, {"Server", "1", "2", "3"}, {"\\#", "1", "2", "3"}, {"\\diagbox{Server}{Index}", "1", "2", "3"},
	}
)

// randomLatex returns a table with random layout, and its logs.
func randomLatex(random *rand.Rand) (text string, logs [][]string) {
	pick := func(formats []string, content string) string {
		return fmt.Sprintf(formats[random.IntN(len(formats))], content)
	}
	row := func(cells ...string) string {
		var styled []string
		for _, cell := range cells {
			styled = append(styled, pick(latexCells, cell))
		}
		return pick(latexRowForms, strings.Join(styled, " & "))
	}

	if random.IntN(4) == 0 {
		text = "\\multirow{2}{*}{Server} & \\multicolumn{3}{c}{\\textbf{Log index}} \\\\\n"
	}
	if heading := latexHeadings[random.IntN(len(latexHeadings))]; heading != nil {
		text += row(heading...)
	}
	label := []string{"S%d", "S_{%d}", "Server~%d", "S\\textsubscript{%d}"}[random.IntN(4)]
	for server := range 3 {
		log := []string{"1", "1", "2"}[:1+random.IntN(3)]
		logs = append(logs, log)
		cells := []string{fmt.Sprintf(label, server+1), "", "", "--"}
		copy(cells[1:], log)
		text += row(cells...)
	}
	return pick(latexWrappers, pick(latexTables, text)), logs
}

// The rule: layout never changes the logs, and any other command makes its line unread.
func TestLatexLayoutIsSkippedAndOtherCommandsAreUnread(t *testing.T) {
	random := rand.New(rand.NewPCG(4, 4))
	for range slow.Count(300, 1500) {
		text, logs := randomLatex(random)
		if p := read(text); p.Incomplete || fmt.Sprint(p.Logs) != fmt.Sprint(logs) {
			t.Fatalf("got the logs %v (unread %v), want %v regardless of the layout commands in\n%s", p.Logs, p.Unread, logs, text)
		}

		before, after, _ := strings.Cut(text, "\\end{tabular")
		command := []string{`\dots`, `\sout`, `\input`}[random.IntN(3)]
		broken := before + "\nS4 & " + command + "{2} \\\\\n\\end{tabular" + after
		want := fmt.Sprintf(`line %d, "S4 & %s{2} \\": found "%[2]s2"`, 2+strings.Count(before, "\n"), command)
		if got := fmt.Sprint(read(broken).Unread); !strings.Contains(got, want) {
			t.Fatalf("got the unread lines %s, want %s among them for\n%s", got, want, broken)
		}
	}
}
