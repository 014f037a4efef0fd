package fault

import (
	"errors"

	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// BugTitle is the title of the error for a panic.
const BugTitle = "The provider has a bug"

// Bug returns the error for the result of recover. Call it in the deferred function. It wraps no other error, so nobody
// takes it for an outage or an unready object, which a retry or a setting could excuse.
func Bug(reason any) error {
	return ComponentErrorf(BugTitle, "The provider could not finish this operation. "+
		"Report this message at https://github.com/kubewave/terraform-provider-component/issues.\n\n  %w",
		parallel.PanicOf(reason))
}

// CatchBug calls a function, and returns its panic as the error of [Bug].
func CatchBug(call func() error) (err error) {
	defer func() {
		if reason := recover(); reason != nil {
			err = Bug(reason)
		}
	}()
	return call()
}

// IsBug reports whether an error has a panic among its problems.
func IsBug(err error) bool {
	_, found := errors.AsType[*parallel.Panic](err)
	return found
}
