package logrows

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// This file assigns a server to each row, by the kind of its label: numbered ("S2"), lettered ("(b)"), role
// ("leader"), other ("Alice") or unlabelled.

// sortByLabel checks the labels, and sorts the rows so that rows[i] is the log of server i+1. A label with a number
// keeps it, and the other rows get the remaining numbers from the top: in "Old leader", "S1" and "S2", the first is S3.
func sortByLabel(rows []row) error {
	for i := range rows {
		if err := checkLabel(rows, i); err != nil {
			return err
		}
	}
	if len(rows) == 1 {
		return nil
	}

	if !lettersCountServers(rows) {
		numberOtherRows(rows)
	}
	slices.SortStableFunc(rows, func(a, b row) int { return a.number - b.number })
	for i, r := range rows {
		switch want := i + 1; {
		case r.number < want:
			return r.fail("an earlier row has the same label")
		case r.number > want:
			return r.fail("the labels leave out server %d: for an empty log, write a row like `S%[1]d: -`", want)
		}
	}
	return nil
}

// lettersCountServers reports whether all labels are letters from the start of the alphabet, unlike "X" and "Y", or
// "L" and "F" for a leader and a follower.
func lettersCountServers(rows []row) bool {
	const largestUsualCluster = 9
	isLateLetter := func(r row) bool { return r.number > max(len(rows), largestUsualCluster) }
	return allOfKind(rows, lettered) && !slices.ContainsFunc(rows, isLateLetter)
}

// numberOtherRows gives the unused numbers to the rows whose labels have none.
func numberOtherRows(rows []row) {
	next := 1
	for i := range rows {
		if rows[i].kind == numbered {
			continue
		}
		for hasLabelOf(rows, next) {
			next++
		}
		rows[i].number = next
		next++
	}
}

// hasLabelOf reports whether the label of some row has the number of a server.
func hasLabelOf(rows []row, server int) bool {
	return slices.ContainsFunc(rows, func(r row) bool { return r.kind == numbered && r.number == server })
}

// lowestUnusedNumber returns the first number of a server that no label has.
func lowestUnusedNumber(rows []row) int {
	server := 1
	for hasLabelOf(rows, server) {
		server++
	}
	return server
}

func allOfKind(rows []row, k kind) bool {
	return !slices.ContainsFunc(rows, func(r row) bool { return r.kind != k })
}

// checkLabel refuses the label of rows[i] if it is ambiguous, or does not suit the other rows.
func checkLabel(rows []row, i int) error {
	r := &rows[i]
	if r.kind == other {
		return checkName(r, rows)
	}

	// In "follower 1 1 2" and "follower 2 1 2", the first numbers may count the followers.
	isSameBareRole := func(o row) bool { return o.kind == role && !o.punctuated && o.typed[0] == r.typed[0] }
	repeatsBareRole := r.kind == role && !r.punctuated && slices.ContainsFunc(rows[:i], isSameBareRole)

	switch {
	case (r.kind == unlabelled) != (rows[0].kind == unlabelled):
		return r.fail("only some rows have a label: give one to each, like `S1: 1 1 2`")
	case repeatsBareRole:
		return r.fail("the first number can be a term or a part of the label: end the label with a colon, like `follower 1: 1 1 2`")
	case r.kind == numbered && r.number == 0:
		return r.fail("servers count from 1, like `S1: 1 1 2`")
	}
	return nil
}

// checkName accepts a free name, as in "Alice: 1 1". Beside other kinds of labels, it refuses one that seems to name
// something else than a server.
func checkName(r *row, rows []row) error {
	if highestServer(r.name) > 0 { // "S4 and S5: 1 1"
		return &Error{r.line, errOneServer}
	}
	hasCells := strings.TrimSpace(r.cells) != "" || r.saysEmpty()
	isComplete := r.isShortRow() || (r.punctuated && hasCells)
	isMisfit := !allOfKind(rows, other) && namesNoServer(r.name)
	if !isComplete || isMisfit || rows[0].kind == unlabelled {
		return r.fail("%.30q is no row of a server, like `S1: 1 1 2` or `S2: -`. Begin a remark with #", r.typed)
	}
	return nil
}

// namesNoServer reports whether a label stands for a variable, for the indexes, or for several servers.
func namesNoServer(label string) bool {
	const groups = "others rest remaining all both each majority quorum leaders followers candidates servers nodes replicas peers"
	words := slices.DeleteFunc(tokens(label), func(word string) bool { return word == "voter" }) // unlike "votedFor"
	isList := hasAny(label, ",", "&", "/", " and ", " to ") || numberRange.MatchString(label)
	isVariable := slices.ContainsFunc(words, namesVariable) || slices.Contains(words, "terms")
	return isList || isVariable || anyOneOf(words, groups) || namesIndexes(label) || namesColumns(label)
}

var numberRange = regexp.MustCompile(`\d ?-`)

// doubtfulRowRemarks returns a sentence on each row that counts as a server, but could be a remark such as
// "Timeout: 5" or "Leader: 2". It leaves out the line of the first row if that already has a note.
func doubtfulRowRemarks(rows []row, notedLine int) (remarks []string) {
	hasNumberedRow := slices.ContainsFunc(rows, func(r row) bool { return r.kind == numbered })
	for _, r := range rows {
		mayBeValue := hasNumberedRow && r.kind != numbered && len(r.words()) == 1
		isOddName := r.kind == other && !r.suggestsServer() && !allOfKind(rows, other)
		isMisfit := r.kind == other && namesNoServer(r.name)
		if (mayBeValue || isOddName || isMisfit) && len(rows) > 1 && r.line != notedLine {
			remarks = append(remarks, fmt.Sprintf("Line %d is read as a server's log. If it is a remark, begin it with #.", r.line))
		}
	}
	return remarks
}

var errOneServer = errors.New("a row has the label of one server: write rows like `S4: 1 1` and `S5: 1 1`")

// labelRemarks returns a sentence that says which server each label without a number has become, such as
// "Alice is S1, Bob is S2." It returns nil if there is nothing to say.
func labelRemarks(rows []row) []string {
	var parts []string
	for i, r := range rows {
		if r.kind == unlabelled || r.kind == numbered || len(rows) == 1 {
			continue
		}
		parts = append(parts, r.typedName()+" is S"+strconv.Itoa(i+1))
	}
	if parts == nil {
		return nil
	}
	return []string{strings.Join(parts, ", ") + "."}
}
