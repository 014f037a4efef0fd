// Command component-report turns a Terraform plan into a report for a pull request:
//
//	terraform plan -json -out=tfplan > plan.log
//	terraform show -json tfplan > plan.json
//	component-report -log plan.log plan.json | gh pr comment --body-file -
//
// It begins with a table of the changed components, and the warnings of the plan. With "-format text", it prints
// only these and the other resources, for a terminal. Then it lists what happens to each object, and the fields that
// change. If the plan failed, the report lists the errors of the log.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"

	"golang.org/x/term"

	"github.com/kubewave/terraform-provider-component/internal/report"
)

func main() {
	err := run(os.Args[1:], os.Stdin, os.Stdout, os.Stderr)
	switch {
	case errors.Is(err, flag.ErrHelp):
		// The flag package has printed the usage.
	case err != nil:
		fmt.Fprintf(os.Stderr, "component-report: %v\n", err)
		os.Exit(1)
	}
}

const usage = `Usage: component-report [OPTION]... [PLAN]

Prints a report about PLAN, the output of "terraform show -json". With "-" as PLAN,
it reads standard input. Without PLAN, it reports a failed plan, with the errors
of the log.

Options:
`

// run prints the report that the arguments ask for.
func run(args []string, stdin io.Reader, stdout, stderr io.Writer) error {
	flags := flag.NewFlagSet("component-report", flag.ContinueOnError)
	flags.SetOutput(stderr)
	log := flags.String("log", "", "`file` with the output of \"terraform plan -json\", which contains the warnings and errors")
	format := flags.String("format", "markdown", "`format` of the report: markdown, html, or text for a terminal")
	title := flags.String("title", "Terraform plan", "`title` of the report")
	limit := flags.Int("limit", report.CommentLimit, "maximum `size` of a Markdown report in bytes; the default is the limit for comments on GitHub")
	flags.Usage = func() {
		fmt.Fprint(stderr, usage)
		flags.PrintDefaults()
	}

	if err := flags.Parse(args); err != nil {
		return err
	}
	switch {
	case flags.NArg() > 1:
		return fmt.Errorf("expected one PLAN, got %d: put options before PLAN", flags.NArg())
	case flags.NArg() == 0 && *log == "":
		return errors.New("neither PLAN nor -log is set: run component-report -help")
	case *format != "markdown" && *format != "html" && *format != "text":
		return fmt.Errorf("unknown format %q: use markdown, html or text", *format)
	}

	r, err := read(flags.Arg(0), *log, stdin)
	if err != nil {
		return err
	}
	r.Title = *title
	r.Columns = columnsOf(stdout)

	switch *format {
	case "html":
		err = r.HTML(stdout)
	case "text":
		_, err = io.WriteString(stdout, r.Text())
	default:
		_, err = io.WriteString(stdout, r.Markdown(*limit))
	}
	return err
}

// read reads the plan and the log. Either name can be empty.
func read(plan, log string, stdin io.Reader) (r *report.Report, err error) {
	var messages []report.Message
	if log != "" {
		messages, err = readFile(log, stdin, report.ReadMessages)
		if err != nil {
			return nil, err
		}
	}

	// Without a readable plan, the report is that of a failed one.
	r = &report.Report{Incomplete: true}
	if plan != "" {
		switch saved, err := readFile(plan, stdin, report.Read); {
		case err == nil:
			r = saved
		case !slices.ContainsFunc(messages, report.Message.IsError): // Otherwise, the log says why there is no plan.
			return nil, err
		}
	}

	if log != "" {
		r.SetMessages(messages)
	}
	return r, nil
}

// readFile parses a file, or standard input for "-".
func readFile[T any](name string, stdin io.Reader, parse func(io.Reader) (T, error)) (content T, err error) {
	if name == "-" {
		return parse(stdin)
	}
	file, err := os.Open(name)
	if err != nil {
		return content, err
	}
	defer file.Close()
	return parse(file)
}

// columnsOf returns the width of a terminal, and 0 for any other output.
func columnsOf(out io.Writer) int {
	if file, ok := out.(*os.File); ok {
		if columns, _, err := term.GetSize(int(file.Fd())); err == nil {
			return columns
		}
	}
	return 0
}
