package logrows

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// This file assigns a server to each row, by the kind of its label: numbered ("S2"), lettered ("(b)"), role
// ("leader"), other ("Alice") or unlabelled.

// sortByLabel checks the labels, and sorts the rows so that rows[i] is the log of server i+1. Unless all
// labels are numbers or all are letters, the rows keep their order.
func sortByLabel(rows []row) error {
	for i := range rows {
		if err := checkLabel(rows, i); err != nil {
			return err
		}
	}
	labelsGiveOrder := allOfKind(rows, numbered) || allOfKind(rows, lettered)
	if !labelsGiveOrder || len(rows) == 1 {
		return nil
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
	case r.kind == numbered && r.number != i+1 && !allOfKind(rows, numbered):
		return r.fail("row %d has the label of S%d: number all rows, like `S1: 1 1 2`", i+1, r.number)
	}
	return nil
}

// checkName accepts a free name, as in "Alice: 1 1", only if all rows have one. Otherwise it may be a remark.
func checkName(r *row, rows []row) error {
	if highestServer(r.name) > 0 { // "S4 and S5: 1 1"
		return &Error{r.line, errOneServer}
	}
	if !allOfKind(rows, other) || !r.punctuated || strings.TrimSpace(r.cells) == "" {
		return r.fail("%.30q is no row of a server, like `S1: 1 1 2` or `S2: -`. Begin a remark with #", r.typed)
	}
	return nil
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

// typedName returns the label with the user's capitals. It quotes one that is long or has odd characters.
func (r *row) typedName() string {
	name := r.name
	lower := strings.ToLower(r.typed)
	sameOffsets := len(lower) == len(r.typed) // a change of case can change the length of a letter
	if at := strings.Index(lower, name); at >= 0 && sameOffsets {
		name = r.typed[at : at+len(name)]
	}
	if quoted := fmt.Sprintf("%.30q", name); quoted != `"`+name+`"` {
		return quoted
	}
	return name
}
