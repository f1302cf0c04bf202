package voice

import (
	"math/rand/v2"
	"testing"
)

func TestQueueHasOneTextForEachTopic(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	topics := []topic{actionTopic, membershipTopic, summaryTopic, splitVoteTopic}
	name := map[topic]string{actionTopic: "action", membershipTopic: "membership", summaryTopic: "summary", splitVoteTopic: "split vote"}
	q := newsQueue{seen: map[topic]bool{summaryTopic: true}}
	for step := range 1000 {
		news := fact{topic: topics[random.IntN(len(topics))], rank: rankMajor}
		if random.IntN(4) > 0 {
			news.Text = "News."
		}
		q.replace(news)
		if want := news.Text != "" && news.topic != summaryTopic; q.has(news.topic) != want {
			t.Fatalf("step %d: after news of topic %q with the text %q, has(topic) = %t, want %t (empty news and the already seen summary aren't queued)", step, name[news.topic], news.Text, !want, want)
		}

		seen := map[topic]bool{}
		for _, f := range q.facts {
			if f.Text == "" {
				t.Fatalf("step %d: the queued fact of topic %q is empty, want a text", step, name[f.topic])
			}
			if seen[f.topic] {
				t.Fatalf("step %d: topic %q is queued twice, want it once", step, name[f.topic])
			}
			seen[f.topic] = true
		}
	}
}
