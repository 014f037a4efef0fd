package sensitive

import "testing"

func TestThePlaceholderOfAText(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"the ends of the ranges":         {"0129ayzAYZ", "1218bzyBZY"},
		"the signs beside them":          {"`{@[\x7f", "$$$$$"},
		"both kinds of line breaks":      {"a\r\nb", "b\r\nc"},
		"the first pair of signs":        {"+/", "/+"},
		"a byte of binary data":          {"\xff", "?"},
		"a word for a boolean":           {"Off", "Off"},
		"a longer word":                  {"offer", "pggfs"},
		"a JSON object":                  {` {"k":"a"}`, `{"k":"b"}`},
		"a JSON list":                    {`["a"]`, `["b"]`},
		"a YAML list":                    {"- a", "- b\n"},
		"a YAML map":                     {"k: a", "k: b\n"},
		"a YAML map of one list":         {"k:\n- a", "k:\n- b\n"},
		"it only begins like JSON":       {"{a", "$b"},
		"it is only a quoted text":       {`"k: a"`, "$l: b$"},
		"a map that only YAML tolerates": {"? k", "$\tl"},
	} {
		if got := Placeholder(c.text); got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestThePlaceholderOfData(t *testing.T) {
	for text, want := range map[string]string{"YWJj": "YmNk", "no!": "op$"} {
		if got := placeholderBase64(text); got != want {
			t.Errorf("%s: got %s", text, got)
		}
	}
}
