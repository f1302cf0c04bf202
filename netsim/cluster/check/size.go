package check

// Memory of the judge for each applied entry, and for each record of the history, in
// bytes.
const (
	appliedBytes = 144
	recordBytes  = 144
)

// Size returns an estimate of the judge's memory, and the total sizes of the applied
// commands and of the values in the store, all in bytes.
func (j *Judge) Size() (own, commands, values int) {
	for i := range j.model.keys {
		values += int(j.model.keys[i].val.n)
	}
	return j.committed.n*appliedBytes + j.history.n*recordBytes, j.commandBytes, values
}
