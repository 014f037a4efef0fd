package main

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// writePage writes the tables and the plot into the folder of -write.
func (b *bench) writePage(tables []table) error {
	if err := os.MkdirAll(b.write, 0o755); err != nil {
		return err
	}
	files := map[string]string{"README.md": page(b.results.Setup, b.runs, commandLine(flag.CommandLine), tables)}
	if groups := plotOf(tables); len(groups) > 0 {
		files["benchmarks.svg"] = plot(plotTitle, groups)
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(b.write, name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}

const plotTitle = "Time of Terraform commands with component and with helm_release"

// plotOf returns the parts of the plot. Only the comparisons with helm_release have some.
func plotOf(tables []table) (groups []barGroup) {
	for _, t := range tables {
		groups = append(groups, t.plot...)
	}
	return groups
}

// page returns the page with the tables. The first one comes before the plot.
func page(s setup, runs int, command string, tables []table) string {
	var out strings.Builder
	fmt.Fprintf(&out, `# Benchmarks

These figures are from commit %s. Each is the median of %d runs. A command of
Terraform is measured from its start to its end.

Hardware: %s. Terraform and the
cluster share this machine.

`, cmp.Or(s.Commit, "unknown"), runs, s.Hardware)
	for i, t := range tables {
		out.WriteString(t.withoutTargets().markdown() + "\n")
		if i == 0 && len(plotOf(tables)) > 0 {
			fmt.Fprintf(&out, "![%s. The tables contain the numbers.](benchmarks.svg)\n\n", plotTitle)
		}
	}
	out.WriteString(table{
		title: "How they were measured",
		text: "This command repeats the measurements and writes this page:\n\n```sh\n" + command + "\n```\n\n" +
			"The option `-only` selects among these tables: " + tableNames() + ".",
		header: []string{"", ""}, labels: 2,
		rows: [][]string{{"Date", s.Date}, {"CLI", s.CLI}, {"Kubernetes", s.Kubernetes}, {"Go", s.Go}},
	}.markdown())
	return out.String()
}

// commandLine returns the command with the options that were set, except those that name local files.
func commandLine(flags *flag.FlagSet) string {
	var options []string
	flags.Visit(func(f *flag.Flag) {
		switch f.Name {
		case "kubeconfig", "terraform", "provider", "results":
		default:
			options = append(options, fmt.Sprintf("-%s=%s", f.Name, f.Value))
		}
	})
	return fmt.Sprintf("make bench BENCHARGS='%s'", strings.Join(options, " "))
}
