package redact

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Censor decides what a plan prints of free text, such as the value of an environment variable.
//
// It has one rule: a word is printed only if it is public, which means that the files of the source have it. So it does
// not matter what a template has made of an input. It also looks for the inputs themselves, to say where hidden text
// comes from, and to hide an input that happens to consist of public words.
//
// A Censor is safe for concurrent use. It loads its words when it first needs them, so an empty plan pays nothing.
type Censor struct {
	load func() (public Vocabulary, inputs []Input)
	once sync.Once

	public Vocabulary
	// written has the words of the inputs. They are not public, but tell which keys and variables manifests have.
	written Vocabulary
	values  finder
	owners  map[string]owner
	// unmarked is nil unless the Censor is from [NewCensorWithoutSource].
	unmarked map[string]bool

	mu    sync.Mutex
	lines map[string][]Line
}

// owner is the first input with some word, and the number of times that inputs have the word.
type owner struct {
	input *Input
	count int
}

// NewCensor returns a Censor for the public words and the inputs that a function loads. It may add to the words.
func NewCensor(load func() (public Vocabulary, inputs []Input)) *Censor { return &Censor{load: load} }

func (c *Censor) prepare() {
	c.once.Do(func() {
		var inputs []Input
		c.public, inputs = c.load()
		c.written = Vocabulary{}
		for _, input := range inputs {
			switch {
			case input.Kind == Key:
				c.public.Add(input.Text)
			case input.Kind == Document, input.Variable == "" && strings.Contains(input.Text, variableStart):
				c.written.Add(input.Text)
			}
		}

		c.values = newFinder()
		c.owners = map[string]owner{}
		c.lines = map[string][]Line{}
		for i, input := range inputs {
			if input.Kind != Key && (input.Variable == "" || c.mentions(input.Variable)) {
				c.index(&inputs[i])
			}
		}
	})
}

func (c *Censor) index(input *Input) {
	if input.Kind == Value {
		c.values.add(input, input.Text)
	}
	for at := range wordsIn(input.Text) {
		word := strings.ToLower(input.Text[at.start:at.end])
		first, isKnown := c.owners[word]
		if !isKnown {
			first.input = input
		}
		c.owners[word] = owner{first.input, first.count + 1}
	}
}

// DependsOn reports whether the value of a variable of post_build can alter what is printed. One that no file mentions
// is no input, so it does not matter whether Terraform knows it yet.
func (c *Censor) DependsOn(variable string) bool {
	c.prepare()
	return c.mentions(variable)
}

func (c *Censor) mentions(variable string) bool {
	return c.public[variableStart+variable] || c.written[variableStart+variable]
}

// ShowsKey reports whether the key of a map may be printed. Besides public words, it can have the names in inline files.
func (c *Censor) ShowsKey(key string) bool {
	c.prepare()
	return hasAllWords(key, c.public) || (readsLikeName(key) && (c.lacksSource() || hasAllWords(key, c.public, c.written)))
}

// longestStoredWord keeps certificates and the like out of [Censor.PublicWords].
const longestStoredWord = 64

// PublicWords returns the public words among some texts, sorted and separated by spaces. A later plan needs them for
// its old side, because it has only the new files of the source.
func (c *Censor) PublicWords(texts []string) string {
	c.prepare()
	words := Vocabulary{}
	words.Add(texts...)
	maps.DeleteFunc(words, func(word string, _ bool) bool {
		return !c.public[word] || len(word) > longestStoredWord || strings.HasPrefix(word, variableStart)
	})
	return strings.Join(slices.Sorted(maps.Keys(words)), " ")
}

// Line is one line of free text.
type Line struct {
	// Text is the whole line. Never print it.
	Text string
	// Shown are the parts before, between and after the gaps.
	Shown []string
	Gaps  []Gap
}

// Gap is a part of a line that is not printed.
type Gap struct {
	// Inputs are those that the part comes from. There are none if that is not known.
	Inputs []*Input
	// IsRest means that the part has a word that is not public. It reaches to the end of its line.
	IsRest bool
	// IsChecksum means that the part looks like a digest.
	IsChecksum bool
}

// HiddenText stands for a [Gap] of which nothing is known.
const HiddenText = "(hidden text)"

// String returns what stands in the place of the gap, such as "(from values.db.key)".
func (g Gap) String() string {
	switch {
	case len(g.Inputs) > 0:
		return "(from " + NamesOf(g.Inputs) + ")"
	case g.IsChecksum:
		return "(checksum)"
	}
	return HiddenText
}

// NamesOf names some inputs, each once. It counts them from the fourth on.
func NamesOf(inputs []*Input) string {
	const most = 3
	var names []string
	for _, input := range inputs {
		if len(names) <= most && !slices.Contains(names, input.Name) {
			names = append(names, input.Name)
		}
	}
	if len(names) > most {
		names[most] = "others"
	}

	last := len(names) - 1
	if last < 1 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

// noSecret matches the texts that have too few possible values to be a secret.
var noSecret = regexp.MustCompile(`^(?i:true|false|-?\d{0,3})$`)

// Lines returns the lines of a free text, or nil if all of it may be printed. The caller must not change them.
func (c *Censor) Lines(text string) []Line {
	if noSecret.MatchString(text) {
		return nil
	}

	c.prepare()
	c.mu.Lock()
	defer c.mu.Unlock()
	lines, isKnown := c.lines[text]
	if !isKnown {
		lines = linesOf(text, func(line string) Line { return c.withUnmarkedValue(c.censored(line)) })
		c.lines[text] = lines
	}
	return lines
}

// LinesOfEdit is [Censor.Lines] for what somebody has typed into a field that gets nothing from the inputs. No template
// has had a hand in it, so only the inputs themselves are hidden.
func (c *Censor) LinesOfEdit(text string) []Line {
	c.prepare()
	return linesOf(text, func(line string) Line { return withGaps(line, c.values.find(line)) })
}

func linesOf(text string, convert func(string) Line) (lines []Line) {
	hasGap := false
	for line := range strings.SplitSeq(text, "\n") {
		converted := convert(line)
		lines = append(lines, converted)
		hasGap = hasGap || len(converted.Gaps) > 0
	}
	if !hasGap {
		return nil
	}
	return lines
}

// withGaps returns a line with a gap for each input in it.
func withGaps(text string, inputs []occurrence) Line {
	line := Line{Text: text}
	from := 0
	for _, found := range inputs {
		line.Shown = append(line.Shown, text[from:found.start])
		line.Gaps = append(line.Gaps, Gap{Inputs: []*Input{found.input}})
		from = found.end
	}
	line.Shown = append(line.Shown, text[from:])
	return line
}

var (
	// beforeValue matches a line up to where a value begins: after the "=" or ": " of the last key, or else after the
	// indentation. Such a sign without a key is a part of the value.
	beforeValue = regexp.MustCompile(`^(.*\w["']? *(= *|: +)|\s*(- +)?)`)
	checksum    = regexp.MustCompile(`^"?([0-9a-f]{32}|[0-9a-f]{40}|[0-9a-f]{64}|[0-9a-f]{128})"?,?$`)
)

// censored applies the rule to a line. A word that is not public hides the whole value that it is in, and all after
// that. The signs and the public words beside it can be parts of the same secret.
func (c *Censor) censored(text string) Line {
	inputs := c.values.find(text)
	private := c.privateWords(text, inputs)
	if len(private) == 0 {
		return withGaps(text, inputs)
	}

	cut := len(beforeValue.FindString(text[:private[0].start]))
	var hidden []*Input
	for len(inputs) > 0 && inputs[len(inputs)-1].end > cut {
		last := inputs[len(inputs)-1]
		hidden = append(hidden, last.input)
		cut = min(cut, last.start)
		inputs = inputs[:len(inputs)-1]
	}
	slices.Reverse(hidden)

	rest := Gap{IsRest: true, IsChecksum: checksum.MatchString(text[cut:])}
	if input := c.ownerOf(text, private); input != nil {
		rest.Inputs = append(hidden, input)
	}
	line := withGaps(text[:cut], inputs)
	return Line{Text: text, Shown: append(line.Shown, ""), Gaps: append(line.Gaps, rest)}
}

// privateWords returns the words of a line that are neither public nor inside one of its inputs.
func (c *Censor) privateWords(line string, inputs []occurrence) (words []span) {
	for at := range wordsIn(line) {
		for len(inputs) > 0 && inputs[0].end <= at.start {
			inputs = inputs[1:]
		}
		isInInput := len(inputs) > 0 && inputs[0].start <= at.start
		if !isInInput && !c.public[strings.ToLower(line[at.start:at.end])] {
			words = append(words, at)
		}
	}
	return words
}

// ownerOf returns the input that has the rarest of some words, or nil if one of them is in no input.
func (c *Censor) ownerOf(line string, words []span) *Input {
	var rarest owner
	for _, at := range words {
		found := c.owners[strings.ToLower(line[at.start:at.end])]
		if found.input == nil {
			return nil
		}
		if rarest.input == nil || found.count < rarest.count {
			rarest = found
		}
	}
	return rarest.input
}
