package grade

import "slices"

// reviewTag is the short name of one of the review's lists. The class report shows it beside each submission in that
// list.
type reviewTag string

const (
	noTag         reviewTag = "" // for lists about the gradebook's rows
	tagUncertain  reviewTag = "uncertain student"
	tagNoGrade    reviewTag = "no grade"
	tagCheck      reviewTag = "confirm the grade"
	tagFreePoints reviewTag = "free points"
	tagEqualCode  reviewTag = "equal code"
	tagDraft      reviewTag = "draft"
	tagLate       reviewTag = "late"
	tagOnlineText reviewTag = "online text"
)

// reviewTags returns each submission's tags.
func reviewTags(r review) [][]reviewTag {
	hasEqualCode := map[int]bool{}
	for _, match := range r.codeMatches() {
		for _, i := range match.submissions {
			hasEqualCode[i] = true
		}
	}

	// Only equal code depends on other submissions, so reviewing a submission alone shows which other lists name it.
	tags := make([][]reviewTag, len(r.all))
	for i := range r.all {
		for _, list := range slices.Backward(r.only(i).lists()) {
			if list.tag != noTag {
				tags[i] = append(tags[i], list.tag)
			}
		}
		if hasEqualCode[i] && !slices.Contains(tags[i], tagEqualCode) {
			tags[i] = append(tags[i], tagEqualCode)
		}
	}
	return tags
}
