package report

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Message is a warning or an error of Terraform or a provider.
type Message struct {
	// Severity is "warning" or "error".
	Severity string `json:"severity"`
	Summary  string `json:"summary"`
	Detail   string `json:"detail"`
	Address  string `json:"address"`
	Place    Place  `json:"range"`
	// RunBegan is the time of the first entry in the log, or zero if it has none.
	RunBegan time.Time `json:"-"`
	// Repetitions counts the copies of a repeated warning, and names the first of their resources or lines.
	Repetitions string `json:"-"`
}

// Place is the part of the configuration that a message is about. File is empty if there is none.
type Place struct {
	File  string `json:"filename"`
	Start struct {
		Line int `json:"line"`
	} `json:"start"`
}

// IsError reports whether the message has failed the plan.
func (m Message) IsError() bool { return m.Severity == "error" }

func (m Message) isWarning() bool { return m.Severity == "warning" }

// SetMessages adds the messages of the log. After some errors, Terraform saves no plan and leaves an older file in
// place. The report then drops its changes, but still hides its secrets.
func (r *Report) SetMessages(messages []Message) {
	r.Messages = messages
	r.hasLog = true
	if !slices.ContainsFunc(messages, Message.IsError) {
		return
	}

	// The run has failed. So a plan that is not marked as failed is from an earlier run. One that is marked can be
	// older too, which only its time tells.
	isOlder := !r.plannedAt.IsZero() && r.plannedAt.Before(messages[0].RunBegan.Truncate(time.Second))
	if !r.Incomplete || isOlder {
		r.Components = nil
		r.Others = nil
		r.Outputs = 0
		r.Incomplete = true
	}
}

// lacksWarnings reports whether the plan may have warnings that the report does not know.
func (r *Report) lacksWarnings() bool {
	return !r.hasLog || slices.Contains(r.Messages, missingMessages)
}

// missingMessages takes the place of the messages of a log that has none in JSON. With a cloud block,
// Terraform prints only its version as JSON, and then the log of the remote run as text.
var missingMessages = Message{
	Severity: "warning",
	Summary:  "This report lacks the warnings and errors of the plan",
	Detail: "The log does not have them as JSON, which is usual for a remote run.\n" +
		"Read them in the run itself before you approve it. They name the data that will be deleted.",
}

// ReadMessages reads the warnings and errors from the output of "terraform plan -json". Other lines
// are ignored. Excerpts of the configuration, which can contain values of variables, are not read.
// If the log has no entry but the version, a warning says that the messages are missing.
func ReadMessages(from io.Reader) ([]Message, error) {
	var messages []Message
	var began time.Time
	reader := asUTF8(from)
	isLog := false
	hasRun := false

	// isLog means that any line was an entry in JSON, and hasRun that one was more than Terraform's version.
	for {
		line, err := reader.ReadBytes('\n')
		var entry struct {
			Type       string  `json:"type"`
			Time       string  `json:"@timestamp"`
			Diagnostic Message `json:"diagnostic"`
		}
		if json.Unmarshal(line, &entry) == nil && entry.Type != "" {
			if !isLog {
				// This is the first entry.
				began, _ = time.Parse(time.RFC3339, entry.Time) // Without a time, no plan counts as older.
			}
			entry.Diagnostic.RunBegan = began
			isLog = true
			hasRun = hasRun || entry.Type != "version"
			// Equal messages are listed once.
			if entry.Type == "diagnostic" && !slices.Contains(messages, entry.Diagnostic) {
				messages = append(messages, entry.Diagnostic)
			}
		}

		// The error is checked last, because a last line without a line break comes together with io.EOF.
		switch {
		case errors.Is(err, io.EOF) && !isLog:
			return nil, errors.New("the log is not the output of terraform plan -json")
		case errors.Is(err, io.EOF) && !hasRun:
			return []Message{missingMessages}, nil
		case errors.Is(err, io.EOF):
			return messages, nil
		case err != nil:
			return nil, fmt.Errorf("read the log: %w", err)
		}
	}
}

// Text returns the detail of the message, and the resource and line that it is about.
func (m Message) Text() string {
	lines := textLines(m.Detail)
	// The provider may indent every line, because Terraform does not wrap those that begin with a space. That space is
	// removed.
	indented := !slices.ContainsFunc(lines, func(line string) bool { return line != "" && line[0] != ' ' })
	for i, line := range lines {
		if indented {
			line = strings.TrimPrefix(line, " ")
		}
		lines[i] = phrase.Visible(line)
	}

	if origin := cmp.Or(m.Repetitions, m.origin()); origin != "" {
		lines = append(lines, "", origin)
	}
	// Without a detail, the origin needs no empty line before it.
	return strings.TrimPrefix(strings.Join(lines, "\n"), "\n")
}

// origin returns the resource and line that the message is about.
func (m Message) origin() string {
	var origin []string
	if m.Address != "" {
		origin = append(origin, "Resource: "+phrase.Visible(m.Address))
	}
	// A warning about a resource is mostly about the cluster, so it gets no file and line.
	if m.Place.File != "" && (m.IsError() || m.Address == "") {
		origin = append(origin, fmt.Sprintf("File: %s, line %d", phrase.Visible(m.Place.File), m.Place.Start.Line))
	}
	return strings.Join(origin, "\n")
}

// Errors returns the errors among the messages.
func (r *Report) Errors() []Message { return r.redactedMessages(Message.IsError) }

// redactedMessages returns copies of the chosen messages, without the secrets of any component.
func (r *Report) redactedMessages(choose func(Message) bool) []Message {
	var found []Message
	for _, m := range r.Messages {
		if choose(m) {
			m.Summary = r.secrets.RedactOutsideNames(m.Summary)
			m.Detail = redactDetail(m.Detail, &r.secrets)
			found = append(found, m)
		}
	}
	return found
}
