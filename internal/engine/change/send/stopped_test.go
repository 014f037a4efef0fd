package send

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestStopAndStart(t *testing.T) {
	s := session.New(session.Options{})
	// stopAnnotations are the replicas and the policy whenScaled from before a stop.
	type stopAnnotations struct{ Replicas, Retention string }
	deletes, retains := ", "+retention("whenScaled: Delete"), ", "+retention("whenScaled: Retain")
	for name, c := range map[string]struct {
		live, manifest, want           string
		annotated, wantAnnotated       stopAnnotations
		stops, autoscaled, appliedZero bool
	}{
		"a stop records the live replicas": {
			stops: true, live: "replicas: 5", manifest: "replicas: 2", want: "replicas: 0", wantAnnotated: stopAnnotations{Replicas: "5"},
		},
		"a second stop keeps that number": {
			stops: true, live: "replicas: 0", annotated: stopAnnotations{Replicas: "5"}, want: "replicas: 0", wantAnnotated: stopAnnotations{Replicas: "5"},
		},
		"a stop does not record the zero of a manifest": {
			stops: true, live: "replicas: 0", appliedZero: true, want: "replicas: 0",
		},
		"a stop keeps PVCs that others would delete": {
			stops: true, live: "replicas: 5" + deletes, want: "replicas: 0" + retains, wantAnnotated: stopAnnotations{"5", loss.Delete},
		},
		"a start restores the values of others": {
			live: "replicas: 0" + retains, annotated: stopAnnotations{"5", loss.Delete}, want: "replicas: 5" + deletes, wantAnnotated: stopAnnotations{"5", loss.Delete},
		},
		"a start prefers the manifest": {
			live: "replicas: 0" + retains, annotated: stopAnnotations{"5", loss.Delete}, manifest: "replicas: 2" + retains, want: "replicas: 2" + retains,
		},
		"a start leaves out the default": {
			live: "replicas: 0", annotated: stopAnnotations{Replicas: "1"}, manifest: "serviceName: a", want: "serviceName: a",
		},
		"an autoscaler gets a replica to begin with": {
			autoscaled: true, live: "replicas: 0", appliedZero: true, want: "replicas: 1",
		},
		"an autoscaler may scale to zero": {
			autoscaled: true, live: "replicas: 0", want: "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			change := updateOf(t, aStatefulSet, c.live, c.manifest)
			change.Autoscaled = c.autoscaled
			if c.stops {
				change.Want = change.Stop(false)
			}
			if c.appliedZero {
				change.Recorded = &record.Item{}
				change.Recorded.Planned = `{"spec":{"replicas":0}}`
			}
			if c.annotated.Replicas != "" {
				s.OwnerLabels().Stop(change.Live, c.annotated.Replicas)
				s.OwnerLabels().SuspendRetention(change.Live, c.annotated.Retention)
			}
			sent, err := Outgoing(t.Context(), s, Author{}, change)
			if err != nil {
				t.Fatal(err)
			}
			wantSpec(t, sent, c.want)
			replicas, _ := s.OwnerLabels().StoppedAt(sent)
			if diff := cmp.Diff(c.wantAnnotated, stopAnnotations{replicas, s.OwnerLabels().RetentionBefore(sent)}); diff != "" {
				t.Error(diff)
			}
		})
	}
}
