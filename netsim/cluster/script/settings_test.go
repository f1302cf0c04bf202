package script

import "testing"

func TestEachSettingCanBeReadAndPrinted(t *testing.T) {
	for _, setting := range settings {
		if setting.field.read == nil {
			t.Errorf("the setting %q has a nil field.read, want a function that parses its value", setting.Name)
		}
		if setting.field.print == nil {
			t.Errorf("the setting %q has a nil field.print, want a function that formats its value", setting.Name)
		}
	}
}
