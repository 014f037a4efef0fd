package provider

import (
	"bytes"
	"compress/zlib"
	"context"
	"encoding/json"
	"errors"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// Keys of Terraform's private state.
const (
	// privateKey contains a [record.Private] or a [blueprint.Private].
	privateKey = "memory"
	// plannedCreateKey contains the identity of a component whose creation is planned. When Terraform
	// replaces a tainted component, the deletion gets nothing else (see "Delete requests" in
	// package engine).
	plannedCreateKey = "planned"
	// replacementKey contains the [replacement] of a replaced component.
	replacementKey = "successor"
	// deletionKey contains the [engine.DeletionPlan] of a destroyed component.
	deletionKey = "deletion"
	// refreshedKey says that the last refresh has read the component, and that no apply has followed.
	refreshedKey = "refreshed"
	// unusedValuesKey contains the keys of the values without effect that an apply has reported; see [unusedValues].
	unusedValuesKey = "unused"
)

// privateReader is the private state in a request.
type privateReader interface {
	GetKey(ctx context.Context, key string) ([]byte, diag.Diagnostics)
}

// privateWriter is the private state in a response.
type privateWriter interface {
	SetKey(ctx context.Context, key string, value []byte) diag.Diagnostics
}

// privateStore is the private state in a response, which begins as that of the request.
type privateStore interface {
	privateReader
	privateWriter
}

// readComponentPrivate returns the engine's private state of a component. It is empty for a first create.
func readComponentPrivate(ctx context.Context, private privateReader, diags *diag.Diagnostics) record.Private {
	var stored record.Private
	readPrivate(ctx, private, privateKey, &stored, diags)
	return stored
}

// readPlannedCreate returns the identity of the component whose create follows a deletion, or nil if none is planned.
func readPlannedCreate(ctx context.Context, private privateReader, diags *diag.Diagnostics) *component.Identity {
	var planned component.Identity
	if !readPrivate(ctx, private, plannedCreateKey, &planned, diags) {
		return nil
	}
	return &planned
}

// wasRefreshed reports whether a refresh has read the component since its last apply. Only the presence of
// the key counts.
func wasRefreshed(ctx context.Context, private privateReader, diags *diag.Diagnostics) bool {
	return readPrivate(ctx, private, refreshedKey, new(bool), diags)
}

// readPrivate decodes the JSON under a key of private state. It returns false if the key is absent, and after an error.
func readPrivate(ctx context.Context, private privateReader, key string, into any, diags *diag.Diagnostics) bool {
	text, problems := private.GetKey(ctx, key)
	diags.Append(problems...)
	if len(text) == 0 {
		return false
	}

	err := json.Unmarshal(text, into)
	if _, newer := errors.AsType[*record.NewerError](err); newer {
		// A later version of the provider has written this state. It is not damaged, so the advice below
		// is wrong for it.
		diags.AddError("The state needs a newer provider", "The private state of this resource "+err.Error()+".")
		return false
	}
	if err != nil {
		diags.AddError("Private state cannot be read", "The state of this resource contains invalid private data: "+err.Error()+
			". Remove the resource from state with terraform state rm, and import it again.")
		return false
	}
	return true
}

// writePrivate stores a value as JSON under a key of private state.
func writePrivate(ctx context.Context, private privateWriter, key string, value any, diags *diag.Diagnostics) {
	text, err := json.Marshal(value)
	if err != nil {
		diags.AddError("Private state cannot be written", err.Error())
		return
	}
	diags.Append(private.SetKey(ctx, key, text)...)
}

// planNoteKeys are the keys under which a refresh and a plan leave notes for their apply.
var planNoteKeys = []string{plannedCreateKey, replacementKey, deletionKey, refreshedKey}

// forgetPlan removes what a refresh and a plan have stored for their apply. Private state outlives the run, so a
// later deletion would otherwise believe, for example, that a create follows it.
func forgetPlan(ctx context.Context, private privateWriter, diags *diag.Diagnostics) {
	for _, key := range planNoteKeys {
		diags.Append(private.SetKey(ctx, key, nil)...)
	}
}

// upgradePrivate converts private state that earlier versions compressed with zlib to the format of
// the framework. It returns anything else unchanged, so that the framework reads or rejects it.
func upgradePrivate(stored []byte) []byte {
	reader, err := zlib.NewReader(bytes.NewReader(stored))
	if err != nil {
		return stored
	}
	text, err := record.ReadUnpacked(reader)
	var entries map[string]json.RawMessage
	if err != nil || json.Unmarshal(text, &entries) != nil {
		return stored
	}

	// The old format has each value as JSON. The framework has it as bytes, which JSON encodes in base64.
	values := make(map[string][]byte, len(entries))
	for key, value := range entries {
		values[key] = value
	}
	upgraded, err := json.Marshal(values)
	if err != nil {
		return stored
	}
	return upgraded
}
