package handout

// finale copies the last chapter of the course. It leaves out the machines that `start` may have
// written there, because a teacher who tries the finale has a solution in them.
func (w *writer) finale() {
	const folder = "tests/exercises/finale"
	w.copy(folder + "/README.md")
	w.copy(folder + "/main.go")
	w.tree(folder+"/internal", false)
}
