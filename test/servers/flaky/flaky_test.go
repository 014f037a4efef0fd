package flaky

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/rest"
)

func TestEachFaultDoesWhatItIsCalled(t *testing.T) {
	var writes atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		writes.Add(1)
		_, _ = io.WriteString(w, strings.Repeat("x", 100))
	}))
	defer server.Close()
	p, err := Start(&rest.Config{Host: server.URL}, 100, 1)
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	got := map[fault]string{}
	for i := range 50 {
		code := 0
		answer, err := p.server.Client().Post(p.server.URL, "text/plain", strings.NewReader("x"))
		if err == nil {
			code = answer.StatusCode
			_, err = io.ReadAll(answer.Body)
			_ = answer.Body.Close()
		}
		_, failures := p.Report()
		got[fault(strings.TrimPrefix(failures[i], "POST /: "))] = fmt.Sprintf("%d, written %d, broken %t", code, writes.Swap(0), err != nil)
	}
	want := map[fault]string{
		errorBefore: "500, written 0, broken false", errorAfter: "500, written 1, broken false",
		throttled: "429, written 0, broken false", unavailable: "503, written 0, broken false",
		lostAnswer: "0, written 1, broken true", cutAnswer: "200, written 1, broken true",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestASeedRepeatsItsFaults(t *testing.T) {
	failures := func(seed uint64, namespace string, kinds ...string) []string {
		p := &Proxy{percent: Percent, seed: seed, seen: map[string]int{}}
		for _, kind := range slices.Repeat(kinds, 5000) {
			p.draw(httptest.NewRequest(http.MethodGet, "/api/v1/namespaces/"+namespace+"/"+kind, nil))
		}
		return slices.Sorted(slices.Values(p.failures))
	}
	first := failures(1, "red", "pods", "secrets")
	if len(first) < 250 || len(first) > 350 {
		t.Errorf("%d of 10000 requests fail", len(first))
	}
	if !slices.Equal(first, failures(1, "blue", "secrets", "pods")) {
		t.Error("the faults depend on the namespace or the order")
	}
	if slices.Equal(first, failures(2, "red", "pods", "secrets")) {
		t.Error("the faults do not depend on the seed")
	}
}
