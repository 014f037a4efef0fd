package login

import (
	"errors"
	"strings"

	"github.com/aws/aws-sdk-go-v2/credentials/processcreds"
)

// AWSFailure returns the text of an error of the AWS SDK, without credentials.
func AWSFailure(err error) string {
	if _, failed := errors.AsType[*processcreds.ProviderError](err); failed {
		// The SDK quotes the output of the program.
		return "the credential_process of the profile has failed, or its output is invalid"
	}

	// Further lines can quote the signed request, with its session token.
	text, _, _ := strings.Cut(err.Error(), "\n")
	return strings.TrimSuffix(Mask(text), ".")
}
