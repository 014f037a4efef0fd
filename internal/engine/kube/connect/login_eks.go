package connect

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	signer "github.com/aws/aws-sdk-go-v2/aws/signer/v4"
	awsconfig "github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/credentials/stscreds"
	"github.com/aws/aws-sdk-go-v2/service/sts"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/login"
)

// EKS is a login to Amazon EKS with the AWS credentials of the machine. Only ClusterName is required.
type EKS struct {
	ClusterName string
	Region      string
	RoleARN     string
	Profile     string
}

// A token is the URL of a signed request for the caller's identity. The cluster sends this request to
// STS, with its own name in a signed header. So the token is of no use in another cluster.
const (
	eksTokenPrefix   = "k8s-aws-v1."
	eksClusterHeader = "x-k8s-aws-id"
	// eksQuery contains X-Amz-Expires only because the cluster requires it. STS ignores the value.
	eksQuery = "Action=GetCallerIdentity&Version=2011-06-15&X-Amz-Expires=60"
	// eksTokenLife is how long the cluster accepts a token, unless its keys expire earlier.
	eksTokenLife = 15 * time.Minute
)

// token returns a token that is signed at the given time, and the time at which it expires.
func (e EKS) token(ctx context.Context, now time.Time) (string, time.Time, error) {
	keys, region, err := e.loadCredentials(ctx)
	if err != nil {
		return "", now, &LoginError{Cause: "the login to AWS failed: " + login.AWSFailure(err)}
	}

	signed, err := e.presign(ctx, keys, region, now)
	if err != nil {
		return "", now, &LoginError{Cause: fmt.Sprintf("no token can be signed for the region %q: %s", region, login.AWSFailure(err))}
	}

	// Temporary keys, such as those of an assumed role, can expire before the token would.
	expires := now.Add(eksTokenLife)
	if keys.CanExpire && keys.Expires.Before(expires) {
		expires = keys.Expires
	}
	return eksTokenPrefix + base64.RawURLEncoding.EncodeToString([]byte(signed)), expires, nil
}

// loadCredentials returns the AWS keys and the region. With a RoleARN, the keys are those of that role. It reads the
// settings of AWS each time, because another program may have renewed the keys in a file.
func (e EKS) loadCredentials(ctx context.Context) (keys aws.Credentials, region string, err error) {
	settings, err := awsconfig.LoadDefaultConfig(ctx,
		awsconfig.WithRegion(e.Region),
		awsconfig.WithSharedConfigProfile(e.Profile),
	)
	if err != nil {
		return keys, "", err
	}
	if settings.Region == "" {
		return keys, "", errors.New("no region is set. Set region in the eks block, or the environment variable AWS_REGION")
	}

	source := settings.Credentials
	if e.RoleARN != "" {
		source = stscreds.NewAssumeRoleProvider(sts.NewFromConfig(settings), e.RoleARN, func(role *stscreds.AssumeRoleOptions) {
			// The user name in the cluster can contain this name, so it must not change during a run.
			role.RoleSessionName = UserAgent
		})
	}
	keys, err = source.Retrieve(ctx)
	return keys, settings.Region, err
}

// presign returns the signed URL of a GetCallerIdentity request to STS, without sending it. It ignores a custom
// endpoint, because the cluster accepts only the public hosts of STS.
func (e EKS) presign(ctx context.Context, keys aws.Credentials, region string, now time.Time) (string, error) {
	endpoint, err := sts.NewDefaultEndpointResolverV2().ResolveEndpoint(ctx, sts.EndpointParameters{Region: &region})
	if err != nil {
		return "", err
	}

	endpoint.URI.Path = "/"
	endpoint.URI.RawQuery = eksQuery
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, endpoint.URI.String(), nil)
	if err != nil {
		return "", err
	}
	request.Header.Set(eksClusterHeader, e.ClusterName)

	noBody := sha256.Sum256(nil)
	signed, _, err := signer.NewSigner().PresignHTTP(ctx, keys, request, hex.EncodeToString(noBody[:]), "sts", region, now)
	return signed, err
}
