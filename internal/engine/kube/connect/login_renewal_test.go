package connect

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"
)

// statusAnswer is a transport that answers with its status, and returns the credentials of the request.
type statusAnswer int

func (s statusAnswer) RoundTrip(request *http.Request) (*http.Response, error) {
	return &http.Response{StatusCode: int(s), Header: request.Header, Body: http.NoBody}, nil
}

func TestATokenIsRenewedBeforeItExpires(t *testing.T) {
	t.Parallel()
	start, minute, down := time.Now(), 0, false
	token := newRenewedToken(func(_ context.Context, now time.Time) (string, time.Time, error) {
		if down {
			return "", now, &LoginError{Cause: "down"}
		}
		return fmt.Sprint(minute), now.Add(eksTokenLife), nil
	})
	token.now = func() time.Time { return start.Add(time.Duration(minute) * time.Minute) }
	for _, step := range []struct {
		what   string
		minute int
		down   bool
		answer statusAnswer
		want   string
	}{
		{"the first request gets a token", 0, false, http.StatusOK, "Bearer 0"},
		{"a young token is reused", 7, false, http.StatusOK, "Bearer 0"},
		{"it is replaced after half of its life", 8, false, http.StatusUnauthorized, "Bearer 8"},
		{"a rejected token is replaced at once", 9, false, http.StatusOK, "Bearer 9"},
		{"a valid token outlasts an outage of its source", 20, true, http.StatusOK, "Bearer 9"},
		{"an expired token is never sent", 24, true, http.StatusOK, "down"},
		{"the source returns", 25, false, http.StatusOK, "Bearer 25"},
	} {
		minute, down = step.minute, step.down
		response, err := token.wrap(step.answer).RoundTrip(&http.Request{Header: http.Header{}})
		got := fmt.Sprint(err)
		if err == nil {
			got = response.Header.Get("Authorization")
			_ = response.Body.Close()
		}
		if got != step.want {
			t.Errorf("%s: got %q, want %q", step.what, got, step.want)
		}
	}
}
