package filelist

// Open opens the file of this name in the folder.
type Open struct{ Name string }
