package conformance

import (
	"flag"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// together is how many stories are played at the same time: most of a story is
// waiting for the cluster.
const together = "4"

func TestMain(m *testing.M) {
	flag.Parse()
	if err := flag.Set("test.parallel", together); err != nil {
		panic(err)
	}
	os.Exit(m.Run())
}

// total counts the stories and steps that came out well.
type total struct {
	stories, steps, rightStories, rightSteps atomic.Int64
}

func (c *total) count(s story, right int) {
	c.stories.Add(1)
	c.steps.Add(int64(len(s.Steps)))
	c.rightSteps.Add(int64(right))
	if right == len(s.Steps) {
		c.rightStories.Add(1)
	}
}

func (c *total) print(t *testing.T, what string) {
	t.Logf("%s: %d of %d passed, %d of %d steps", what, c.rightStories.Load(), c.stories.Load(), c.rightSteps.Load(), c.steps.Load())
}

// playAll plays stories side by side and prints how many came out well.
func playAll(t *testing.T, what string, stories []story) {
	var all total
	t.Run("all", func(t *testing.T) {
		for _, s := range stories {
			t.Run(s.Name, func(t *testing.T) {
				t.Parallel()
				right := 0
				defer func() { all.count(s, right) }()
				right = play(t, s)
			})
		}
	})
	all.print(t, what)
}

// TestStories plays our own stories.
func TestStories(t *testing.T) {
	testneed.Slow(t)
	files, err := filepath.Glob(filepath.Join("stories", "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("there are no stories: %v", err)
	}
	var stories []story
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		s, err := readStory(text)
		if err != nil {
			t.Errorf("%s: %v", file, err)
			continue
		}
		stories = append(stories, s)
	}
	playAll(t, "our stories", stories)
}
