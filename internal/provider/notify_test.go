package provider

import (
	"net/http/httptest"
	"strings"
	"testing"
)

func TestAnUnsentEventHidesItsAddress(t *testing.T) {
	t.Parallel()
	receiver := httptest.NewServer(nil)
	receiver.Close()

	// Go's HTTP client hides the password, so the redactor would not recognise the rest of the address.
	address := strings.Replace(receiver.URL, "://", "://user:password@", 1) + "/hook/do-not-print"
	err := post(t.Context(), address, fluxEvent{})
	if err == nil || strings.Contains(err.Error(), "do-not-print") {
		t.Errorf("got the error %v, want one without the path", err)
	}
}
