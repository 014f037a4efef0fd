package cluster

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// withoutRefusedNulls returns a copy of an object without the nulls that the API server rejected in
// an apply, or nil if the error is about something else. In creates and updates, the API server
// itself drops nulls of fields that are not nullable; in an apply it does not (Kubernetes
// documentation, "Defaulting and Nullable").
func withoutRefusedNulls(obj *unstructured.Unstructured, err error) *unstructured.Unstructured {
	var status apierrors.APIStatus
	if !errors.As(err, &status) || status.Status().Reason != metav1.StatusReasonInvalid || status.Status().Details == nil {
		return nil
	}

	copied := obj.DeepCopy()
	dropped := false
	for _, cause := range status.Status().Details.Causes {
		// For example: spec.size in body must be of type integer: "null".
		if strings.Contains(cause.Message, `"null"`) {
			droppedThis := dropNull(copied.Object, fieldTokens(cause.Field))
			dropped = dropped || droppedThis
		}
	}
	if !dropped {
		return nil
	}
	return copied
}

var fieldToken = regexp.MustCompile(`[^.\[\]]+`)

// fieldTokens splits the field of an error, such as "spec.rules[0].host".
func fieldTokens(field string) []string { return fieldToken.FindAllString(field, -1) }

// dropNull removes the key with a null at the path that tokens give, and reports whether there was one. It leaves a
// null that is an item of a list.
func dropNull(value any, tokens []string) bool {
	if len(tokens) == 0 {
		return false
	}

	switch v := value.(type) {
	case map[string]any:
		// A key can contain dots, as that of a label does. So try the first token, then the first two, and so on.
		for n := 1; n <= len(tokens); n++ {
			key := strings.Join(tokens[:n], ".")
			item, has := v[key]
			if n == len(tokens) && has && item == nil {
				delete(v, key)
				return true
			}
			if dropNull(item, tokens[n:]) {
				return true
			}
		}
	case []any:
		if i, err := strconv.Atoi(tokens[0]); err == nil && i < len(v) {
			return dropNull(v[i], tokens[1:])
		}
	}
	return false
}
