//go:build !race

package turn

func hide() {}
func show() {}
