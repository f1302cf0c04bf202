package logrows

import (
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// sortByLabel validates the labels and sorts the rows so that rows[i] belongs to server i+1. Numbered labels keep their
// numbers, and the other rows take the unused ones in order: given "Old leader", "S1" and "S2", the old leader becomes
// S3.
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
			return r.errorf("an earlier row has the same label")
		case r.number > want:
			return r.errorf("server %d has no row: if its log is empty, write a row like `S%[1]d: -`", want)
		}
	}
	return nil
}

var (
	// serverInLabel captures the text before the first server in a label, that server's number, and the text after it.
	serverInLabel = regexp.MustCompile(`^(\D*?)\b(?:s|n|server ?|node ?)(\d+)(.*)$`)
	// anotherNumber matches the rest of "s4-5" and "s4 and 5".
	anotherNumber = regexp.MustCompile(`^\PL*(and|to)?\PL*\d`)
)

// numberRowsWithRemarks assigns a row like "S2 ausgefallen: 1" or "S2†: 1" to the one server that it names, unless that
// server has a row already. The rest of the label makes the row unread.
func numberRowsWithRemarks(rows []row) {
	for i := range rows {
		r := &rows[i]
		match := serverInLabel.FindStringSubmatch(r.name)
		isLog := r.delimited && r.separator != "=" && r.hasRowForm()
		if r.kind != freeform || match == nil || !isLog {
			continue
		}

		server := highestServer("s" + match[2])
		remark := strings.TrimSpace(match[1] + match[3])
		hasOthers := highestServer(remark) > 0 || anotherNumber.MatchString(match[3])
		if highestServer(r.name) > 0 && !hasOthers && !hasRowFor(rows, server) {
			r.kind = numbered
			r.number = server
			r.labelRemark = remark
		}
	}
}

// lettersCountServers reports whether all labels are letters from the start of the alphabet, unlike "X" and "Y", or
// "L" and "F" for a leader and a follower.
func lettersCountServers(rows []row) bool {
	const largestUsualCluster = 9
	isLateLetter := func(r row) bool { return r.number > max(len(rows), largestUsualCluster) }
	return allOfKind(rows, lettered) && !slices.ContainsFunc(rows, isLateLetter)
}

// numberOtherRows assigns the unused server numbers to the unnumbered rows.
func numberOtherRows(rows []row) {
	last := 0
	for i := range rows {
		if rows[i].kind != numbered {
			last = nextUnusedNumber(rows, last)
			rows[i].number = last
		}
	}
}

// hasRowFor reports whether any row is labelled with the given server number.
func hasRowFor(rows []row, server int) bool {
	return slices.ContainsFunc(rows, func(r row) bool { return r.kind == numbered && r.number == server })
}

func lowestUnusedNumber(rows []row) int { return nextUnusedNumber(rows, 0) }

func nextUnusedNumber(rows []row, after int) int {
	server := after + 1
	for hasRowFor(rows, server) {
		server++
	}
	return server
}

func count(rows []row, fits func(row) bool) (n int) {
	for _, r := range rows {
		if fits(r) {
			n++
		}
	}
	return n
}

func allOfKind(rows []row, k labelKind) bool {
	return !slices.ContainsFunc(rows, func(r row) bool { return r.kind != k })
}

// checkLabel rejects rows[i]'s label if it's ambiguous or inconsistent with the other rows.
func checkLabel(rows []row, i int) error {
	r := &rows[i]
	if r.kind == freeform {
		return checkName(r, rows)
	}

	// In "follower 1 1 2" and "follower 2 1 2", the first numbers may count the followers.
	isSameBareRole := func(o row) bool { return o.kind == role && !o.delimited && o.trimmed[0] == r.trimmed[0] }
	repeatsBareRole := r.kind == role && !r.delimited && slices.ContainsFunc(rows[:i], isSameBareRole)

	switch {
	case (r.kind == unlabelled) != (rows[0].kind == unlabelled):
		return r.errorf("only some rows have a label: label every row, like `S1: 1 1 2`")
	case repeatsBareRole:
		return r.errorf("the first number could be a term or part of the label: end the label with a colon, like `follower 1: 1 1 2`")
	case r.kind == numbered && r.number == 0:
		return r.errorf("server numbers must start at 1, like `S1: 1 1 2`")
	}
	return nil
}

// commandAfterTerm matches "s1 | 1 x=1".
var commandAfterTerm = regexp.MustCompile(`[\s|,]\d+[ ,]+\pL+ *=`)

// checkName validates a free-form label, as in "Alice: 1 1". If the table mixes label kinds, it rejects names that
// don't seem to refer to a server.
func checkName(r *row, rows []row) error {
	if highestServer(r.name) > 0 && commandAfterTerm.MatchString(r.text) { // its = was read as the end of the label
		return r.errorf("a command must be in parentheses after its term, like `S1: 1 (x=1) 2 (y=3)`")
	}
	if highestServer(r.name) > 0 { // "S4 and S5: 1 1"
		return &Error{r.line, errOneServer}
	}
	hasCells := strings.TrimSpace(r.cells) != "" || r.saysEmpty()
	isComplete := r.hasAbbreviatedRole() || (r.delimited && hasCells)
	isMisfit := !allOfKind(rows, freeform) && isNonServerLabel(r.name)
	if !isComplete || isMisfit || rows[0].kind == unlabelled {
		return r.errorf("%.30q doesn't look like a server's log, such as `S1: 1 1 2` or `S2: -`. If it is a comment, begin it with #", r.trimmed)
	}
	return nil
}

// isNonServerLabel reports whether a label refers to a variable, the indexes or a group of servers.
func isNonServerLabel(label string) bool {
	const groups = "others rest remaining all both each majority quorum leaders followers candidates servers nodes replicas peers"
	words := slices.DeleteFunc(tokens(label), func(word string) bool { return word == "voter" }) // unlike "votedFor"
	isList := containsAny(label, ",", "&", "/", " and ", " to ") || numberRange.MatchString(label)
	isVariable := slices.ContainsFunc(words, namesVariable) || slices.Contains(words, "terms")
	return isList || isVariable || anyInList(words, groups) || namesIndexes(label) || namesColumns(label)
}

var numberRange = regexp.MustCompile(`\d ?-`)

// quantityWords label a value, even in a table whose servers have arbitrary names.
const quantityWords = "round rounds epoch view timeout time heartbeat phase version seed size count total"

// doubtfulRows returns the rows that were read as servers but may be notes, such as "Timeout: 5" or "Leader: 2".
func doubtfulRows(rows []row) (doubtful []row) {
	hasNumberedRow := slices.ContainsFunc(rows, func(r row) bool { return r.kind == numbered })
	for _, r := range rows {
		mayBeValue := hasNumberedRow && r.kind != numbered && len(r.words()) == 1
		isOddName := r.kind == freeform && !r.suggestsServer() && !allOfKind(rows, freeform)
		isMisfit := r.kind == freeform && (isNonServerLabel(r.name) || anyInList(tokens(r.name), quantityWords))
		if (mayBeValue || isOddName || isMisfit) && len(rows) > 1 {
			doubtful = append(doubtful, r)
		}
	}
	return doubtful
}

var errOneServer = errors.New("each server needs its own row, like `S4: 1 1` and `S5: 1 1`")

// describeNumbering tells the user how unnumbered labels were assigned, as in "Alice is S1, Bob is S2." It returns nil
// if there is nothing to say.
func describeNumbering(rows []row) []string {
	var parts []string
	for i, r := range rows {
		if r.kind == unlabelled || r.kind == numbered || len(rows) == 1 {
			continue
		}
		parts = append(parts, r.displayName()+" is S"+strconv.Itoa(i+1))
	}
	if parts == nil {
		return nil
	}
	return []string{strings.Join(parts, ", ") + "."}
}
