package check

import (
	"reflect"
	"testing"
)

func TestSavingFillsEveryFieldOfAPendingSave(t *testing.T) {
	const filled = 5
	if got := reflect.TypeFor[pendingSave]().NumField(); got != filled {
		t.Errorf("pendingSave has %d fields, but the fast path of Saving overwrites %d: add the new one there", got, filled)
	}
}
