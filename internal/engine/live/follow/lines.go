package follow

import "fmt"

// Narrator turns a series of snapshots into lines, one for each change. The zero value is ready.
type Narrator struct {
	// said is the last text about each subject.
	said map[string]string
}

// Lines returns what has changed since the last snapshot. It leaves out objects that were done from the
// beginning, and groups that have not begun.
func (n *Narrator) Lines(s *Snapshot) []string {
	first := n.said == nil
	if first {
		n.said = map[string]string{}
	}

	var lines []string
	// say adds a line if the text about a subject has changed. A silent text is only remembered.
	say := func(subject, text string, silent bool) {
		if n.said[subject] != text && !silent {
			lines = append(lines, text)
		}
		n.said[subject] = text
	}

	// The headline comes first while the rollout goes on, and last when it is the result.
	if !s.Result.IsFinal() {
		say("", s.Headline(), false)
	}

	for _, group := range s.Groups {
		begun := false
		for _, o := range group.Objects {
			begun = begun || !o.Scheduled
			for _, pod := range o.Pods {
				// An object that is a Pod has itself as its only pod, and needs no second line.
				if pod.live.UID != o.Live.GetUID() {
					say(string(pod.live.UID), fmt.Sprintf("%s: pod %s: %s", o.Key, pod.Name, pod.State), first && pod.Done)
				}
			}
			say(o.Key, o.Key+": "+o.Status(), o.Scheduled || (first && o.Done))
		}

		done := group.Done()
		doneFromStart := first && done == len(group.Objects)
		// Several groups of hooks have the same title.
		subject := group.Title + group.Objects[0].Key
		say(subject, fmt.Sprintf("%s: %d of %d done", group.Heading(), done, len(group.Objects)), !begun || doneFromStart)
	}

	if s.Result.IsFinal() {
		say("", s.Headline(), false)
	}
	return lines
}
