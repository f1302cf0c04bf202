package viewtext

import "raftarium/raft"

// Members writes a sorted list of servers in short form, with a prefix before each number. Three or more
// consecutive IDs become a range: "S1–S3 S5 S6".
func (t *Builder) Members(ids []raft.ID, prefix string) *Builder { return t.ranges(ids, prefix, " ") }

// MemberNumbers is like Members, but writes bare numbers: "1–3, 5, 6". They need commas, because "1 3" looks like "1–3".
func (t *Builder) MemberNumbers(ids []raft.ID) *Builder { return t.ranges(ids, "", ", ") }

func (t *Builder) ranges(ids []raft.ID, prefix, separator string) *Builder {
	for i := 0; i < len(ids); {
		// The IDs from ids[i] to ids[j] are consecutive.
		j := i
		for j+1 < len(ids) && ids[j+1] == ids[j]+1 {
			j++
		}
		if i > 0 {
			t.Str(separator)
		}
		t.Str(prefix).Num(uint64(ids[i]))
		if j > i {
			if j == i+1 {
				t.Str(separator)
			} else {
				t.Str("–")
			}
			t.Str(prefix).Num(uint64(ids[j]))
		}
		i = j + 1
	}
	return t
}

// Config writes a configuration in short form, with a plus before the learners: "S1–S3 +S4". In joint consensus it
// writes the old voters and then the new ones: "S1–S5 & S1–S3".
func (t *Builder) Config(c *raft.Config, prefix string) *Builder {
	if len(c.Outgoing) > 0 {
		t.Members(c.Outgoing, prefix).Str(" & ")
	}
	t.Members(c.Voters, prefix)
	if len(c.Learners) > 0 {
		t.Str(" +").Members(c.Learners, prefix)
	}
	return t
}

// Configuration decodes a configuration entry's data and lists its members: "configuration of S1–S3 +S4". Unlike
// Config, it calls Begin and End itself, so it can't be chained.
func (t *Builder) Configuration(data []byte) string {
	c, err := raft.DecodeConfig(data)
	if err != nil {
		return "an invalid configuration"
	}
	return t.Begin().Str("configuration of ").Config(&c, "S").End()
}
