package redact

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Censor decides what a plan prints of a text, such as the value of an environment variable.
//
// It has one rule: a word is printed only if it is public, which means that the files of the source have it. So it does
// not matter what a template has made of an input. It also looks for the inputs themselves, to say where hidden text
// comes from, and to hide an input that happens to consist of public words. A guess can only take words away: those
// of a password are not public where it stands.
//
// A Censor is safe for concurrent use. It loads its words when it first needs them, so an empty plan pays nothing.
type Censor struct {
	load func() (public Vocabulary, inputs []Input)
	once sync.Once
	// passwords finds what is guessed or declared to be a secret.
	passwords []*Redactor

	public Vocabulary
	// written has the words of the inputs. They are not public, but tell which keys and variables manifests have.
	written Vocabulary
	values  finder
	inputs  []Input
	// owners has the indexes of the inputs with each word, in ascending order.
	owners map[string][]int
	// unmarked is nil unless the Censor is from [NewCensorWithoutSource].
	unmarked map[string]bool

	mu    sync.Mutex
	lines map[string][]Line
}

// NewCensor returns a Censor for the public words and the inputs that a function loads. It may add to the words.
// It prints nothing that one of the redactors finds.
func NewCensor(load func() (public Vocabulary, inputs []Input), passwords ...*Redactor) *Censor {
	return &Censor{load: load, passwords: passwords}
}

func (c *Censor) prepare() {
	c.once.Do(func() {
		c.public, c.inputs = c.load()
		c.written = Vocabulary{}
		for _, input := range c.inputs {
			switch {
			case input.Kind == Key:
				c.public.Add(input.Text)
			case input.Kind == Document, input.Variable == "" && strings.Contains(input.Text, variableStart):
				c.written.Add(input.Text)
			}
		}

		c.values = newFinder()
		c.owners = map[string][]int{}
		c.lines = map[string][]Line{}
		for i, input := range c.inputs {
			if input.Kind != Key && (input.Variable == "" || c.mentions(input.Variable)) {
				c.index(i)
			}
		}
	})
}

func (c *Censor) index(i int) {
	input := &c.inputs[i]
	if input.Kind == Value {
		c.values.add(input, input.Text)
	}
	for at := range wordsIn(input.Text) {
		word := strings.ToLower(input.Text[at.start:at.end])
		if owners := c.owners[word]; len(owners) == 0 || owners[len(owners)-1] != i {
			c.owners[word] = append(owners, i)
		}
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

// PublicWords returns the public words among some texts. A later plan needs them for its old side, because it has only
// the new files of the source.
func (c *Censor) PublicWords(texts []string) Vocabulary {
	c.prepare()
	words := Vocabulary{}
	words.Add(texts...)
	maps.DeleteFunc(words, func(word string, _ bool) bool { return !c.public[word] || len(word) > longestStoredWord })
	return words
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
	// Origins say where the pieces of the part come from. There are none if that is not known.
	Origins []Origin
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
	case len(g.Origins) > 0:
		return "(from " + NamesOf(g.Origins) + ")"
	case g.IsChecksum:
		return "(checksum)"
	}
	return HiddenText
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
		line.Gaps = append(line.Gaps, Gap{Origins: []Origin{found.origin}})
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
	var hidden []Origin
	for len(inputs) > 0 && inputs[len(inputs)-1].end > cut {
		last := inputs[len(inputs)-1]
		hidden = append(hidden, last.origin)
		cut = min(cut, last.start)
		inputs = inputs[:len(inputs)-1]
	}
	slices.Reverse(hidden)

	rest := Gap{IsRest: true, IsChecksum: checksum.MatchString(text[cut:])}
	if origin := c.originOf(text, private); origin != nil {
		rest.Origins = append(hidden, origin)
	}
	line := withGaps(text[:cut], inputs)
	return Line{Text: text, Shown: append(line.Shown, ""), Gaps: append(line.Gaps, rest)}
}

// privateWords returns the parts of a line that are neither public nor inside one of its inputs, from left to right.
func (c *Censor) privateWords(line string, inputs []occurrence) (words []span) {
	for at := range wordsIn(line) {
		if !c.public[strings.ToLower(line[at.start:at.end])] {
			words = append(words, at)
		}
	}
	for _, passwords := range c.passwords {
		words = append(words, passwords.spansIn(line)...)
	}

	slices.SortStableFunc(words, func(a, b span) int { return a.start - b.start })
	return slices.DeleteFunc(words, func(at span) bool {
		for len(inputs) > 0 && inputs[0].end <= at.start {
			inputs = inputs[1:]
		}
		return len(inputs) > 0 && inputs[0].start <= at.start && at.end <= inputs[0].end
	})
}

// originOf returns the inputs that have all words in some parts of a line, or else the rarest word. It is nil if one of
// the words is in no input.
func (c *Censor) originOf(line string, parts []span) (origin Origin) {
	var owners [][]int
	for _, part := range parts {
		text := strings.ToLower(line[part.start:part.end])
		for at := range wordsIn(text) {
			owners = append(owners, c.owners[text[at.start:at.end]])
		}
	}
	if len(owners) == 0 {
		return nil
	}

	rarest := slices.MinFunc(owners, func(a, b []int) int { return len(a) - len(b) })
	withAll := slices.DeleteFunc(slices.Clone(rarest), func(i int) bool {
		return slices.ContainsFunc(owners, func(ofWord []int) bool {
			_, has := slices.BinarySearch(ofWord, i)
			return !has
		})
	})
	if len(withAll) == 0 {
		withAll = rarest
	}
	for _, i := range withAll {
		origin = append(origin, &c.inputs[i])
	}
	return origin
}
