package main

import (
	"encoding/xml"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// The plot is a valid picture, in which the lengths of the bars are proportional to the times of their
// group, and nothing leaves the page.
func TestPlot(t *testing.T) {
	drawn := plot("Times & more", []barGroup{
		{
			"one <component>", []string{"Cluster 40 ms away", "Cluster on the same machine"},
			[]barRow{{"create", []bars{{8 * time.Second, 4 * time.Second}, {2 * time.Second, time.Microsecond}}}},
		},
		{"many", nil, []barRow{{"plan", []bars{{time.Second, time.Second}, {time.Second, 2 * time.Second}}}}},
	})
	type element struct {
		X      float64 `xml:"x,attr"`
		Y      float64 `xml:"y,attr"`
		Width  string  `xml:"width,attr"`
		Height float64 `xml:"height,attr"`
		Class  string  `xml:"class,attr"`
		Text   string  `xml:",chardata"`
	}
	var picture struct {
		Width  float64   `xml:"width,attr"`
		Height float64   `xml:"height,attr"`
		Bars   []element `xml:"rect"`
		Texts  []element `xml:"text"`
	}
	if err := xml.Unmarshal([]byte(drawn), &picture); err != nil {
		t.Fatal(err)
	}
	var widths []float64
	for _, b := range picture.Bars {
		width, err := strconv.ParseFloat(b.Width, 64)
		if err != nil {
			t.Fatal(err)
		}
		if b.X+width > picture.Width || b.Y+b.Height > picture.Height {
			t.Errorf("%v leaves the page of %v x %v", b, picture.Width, picture.Height)
		}
		if b.X == barStart || b.X == barStart+panelWidth {
			widths = append(widths, width)
		}
	}
	const full, half = barLongest, barLongest / 2.0
	if diff := cmp.Diff([]float64{full, half, half / 2, 1, half, half, half, full}, widths); diff != "" {
		t.Error(diff)
	}
	var texts []string
	for _, text := range picture.Texts {
		texts = append(texts, text.Text)
		if text.Y > picture.Height {
			t.Errorf("%q is below the page", text.Text)
		}
	}
	all := strings.Join(texts, "|")
	for _, want := range []string{
		"Times & more|component|helm_release", "Cluster 40 ms away|Cluster on the same machine",
		"one <component>|create|8.00 s|4.00 s|2.00 s|0.00 s", "many|plan|1.00 s|1.00 s|1.00 s|2.00 s",
	} {
		if !strings.Contains(all, want) {
			t.Errorf("%q is not in %q", want, all)
		}
	}
}
