package provider

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"os"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// notifyTimeout limits the time to send an event.
const notifyTimeout = 5 * time.Second

// fluxEvent is an event in the format of Flux's notification controller (its API
// "event/v1beta1").
type fluxEvent struct {
	InvolvedObject      involvedObject    `json:"involvedObject"`
	Severity            string            `json:"severity"`
	Timestamp           time.Time         `json:"timestamp"`
	Message             string            `json:"message"`
	Reason              string            `json:"reason"`
	Metadata            map[string]string `json:"metadata,omitempty"`
	ReportingController string            `json:"reportingController"`
	ReportingInstance   string            `json:"reportingInstance,omitempty"`
}

// involvedObject is the component, as alerts of Flux select it. No such object exists in the cluster.
type involvedObject struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Namespace  string `json:"namespace"`
	Name       string `json:"name"`
}

// eventGroup is the API group of the involved object. Flux only passes on metadata with this prefix.
const eventGroup = "terraform-provider-component"

// notify sends an event about a component to events_address, if the provider has one. That address is secret like
// the path of any webhook. notify returns immediately, and only logs errors. The provider waits for unsent events
// only before it exits, so a receiver that hangs costs 1.5 seconds once.
func (c *providerData) notify(ctx context.Context, id component.Identity, end outcome) {
	if c.settings.EventsAddress == "" {
		return
	}

	event := eventOf(id, end)
	event.Message = c.secrets.Clean(event.Message)

	// Terraform's request ends before the event is sent, so its cancellation must not apply.
	posting, cancel := context.WithTimeout(context.WithoutCancel(ctx), notifyTimeout)
	posted := make(chan struct{})
	go func() {
		defer close(posted)
		defer cancel()
		if err := post(posting, c.settings.EventsAddress, event); err != nil {
			c.log(posting, "The event about component "+id.String()+" was not sent: "+err.Error())
		}
	}()

	c.shutdown.OnExit(func(ctx context.Context) {
		select {
		case <-posted:
		case <-ctx.Done():
		}
	})
}

// outcome is the result of an operation on a component.
type outcome struct {
	operation operation
	// summary describes the changes, and revision is the revision of the source. Both can be empty.
	summary, revision string
	err               error
}

// operation is an apply or a deletion. It has the field "reason" of the event for each result.
type operation struct{ succeeded, failed string }

var (
	applying = operation{succeeded: "Applied", failed: "ApplyFailed"}
	deleting = operation{succeeded: "Deleted", failed: "DeletionFailed"}
)

// eventOf returns the event about the result of an operation.
func eventOf(id component.Identity, end outcome) fluxEvent {
	now := time.Now().UTC()
	event := fluxEvent{
		InvolvedObject: involvedObject{
			APIVersion: eventGroup + "/v1",
			Kind:       "Component",
			Namespace:  id.Namespace,
			Name:       id.Name,
		},
		Severity:  "info",
		Timestamp: now,
		Reason:    end.operation.succeeded,
		Message:   "component " + id.String() + ": " + end.summary,
		// Without a token, Flux drops events that repeat another one of the last minutes.
		Metadata:            map[string]string{eventGroup + "/token": now.Format(time.RFC3339Nano)},
		ReportingController: "terraform-provider-component",
	}
	event.ReportingInstance, _ = os.Hostname() // the field is optional

	if end.err != nil {
		event.Severity = "error"
		event.Reason = end.operation.failed
		event.Message = "component " + id.String() + ": " + fault.Headline(end.err)
	}
	if end.revision != "" {
		event.Metadata[eventGroup+"/revision"] = end.revision
	}
	if id.Cluster != "" {
		// Only a cluster block has a name. The main cluster has none.
		event.Metadata[eventGroup+"/cluster"] = id.Cluster
	}
	return event
}

// post sends an event as JSON. A status of 300 or above is an error.
func post(ctx context.Context, address string, event fluxEvent) error {
	body, err := json.Marshal(event)
	if err != nil {
		return err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(body))
	if err != nil {
		return withoutAddress(err)
	}
	req.Header.Set("Content-Type", "application/json")

	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return withoutAddress(err)
	}
	defer resp.Body.Close()
	_, _ = io.Copy(io.Discard, io.LimitReader(resp.Body, 1<<16)) // so that the connection can be used again
	if resp.StatusCode >= http.StatusMultipleChoices {
		return errors.New("the server answered " + resp.Status)
	}
	return nil
}

// withoutAddress removes the URL from an error of the HTTP client. That client hides a password in it, so the redactor
// would no longer recognise the address.
func withoutAddress(err error) error {
	if failed, ok := errors.AsType[*url.Error](err); ok {
		return failed.Err
	}
	return err
}
