package script

import "testing"

func TestEachSettingHasItsField(t *testing.T) {
	for _, setting := range settings {
		if setting.field.read == nil || setting.field.print == nil {
			t.Errorf("the setting %q has no field, want one that reads and prints it", setting.Name)
		}
	}
}
