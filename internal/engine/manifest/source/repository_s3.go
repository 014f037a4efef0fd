package source

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"os"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/service/s3"
)

// amazonCloud reads the settings for s3://: those of helm-s3, and then those of the AWS SDK.
//
// Settings that cannot be read are an error, because they may name another server. At Amazon, a stranger
// may own a bucket with the same name.
func amazonCloud(ctx context.Context) (cloud, error) {
	settings, err := config.LoadDefaultConfig(ctx, config.WithCredentialsProvider(aws.AnonymousCredentials{}))
	if err != nil {
		return cloud{}, fmt.Errorf("the AWS settings of this machine cannot be read: %w. Check them with `aws configure list`", err)
	}
	server, err := amazonServer(s3.NewFromConfig(settings).Options())
	if err != nil {
		return cloud{}, err
	}
	authorities, err := amazonAuthorities(settings)
	// The region also selects the servers of GovCloud and China.
	region := cmp.Or(os.Getenv("HELM_S3_REGION"), settings.Region, "us-east-1")
	return cloud{
		region: region, authorities: authorities, permission: "s3:GetObject",
		login: func(ctx context.Context) bucketLogin { return amazonLogin(ctx, region) },
		bucketURL: func(ctx context.Context, bucket, region string) (url.URL, error) {
			wanted := server
			wanted.Bucket, wanted.Region = &bucket, &region
			endpoint, err := s3.NewDefaultEndpointResolverV2().ResolveEndpoint(ctx, wanted)
			return endpoint.URI, err
		},
	}, err
}

// amazonServer chooses between Amazon and another server, such as MinIO.
func amazonServer(options s3.Options) (s3.EndpointParameters, error) {
	setting, value := "AWS_ENDPOINT", os.Getenv("AWS_ENDPOINT")
	if value == "" {
		setting, value = "the endpoint URL in the AWS settings", aws.ToString(options.BaseEndpoint)
	}
	if value == "" {
		return s3.EndpointParameters{
			UseFIPS:      aws.Bool(options.EndpointOptions.UseFIPSEndpoint == aws.FIPSEndpointStateEnabled),
			UseDualStack: aws.Bool(options.EndpointOptions.UseDualStackEndpoint == aws.DualStackEndpointStateEnabled),
		}, nil
	}
	scheme := "https"
	if os.Getenv("AWS_DISABLE_SSL") == "true" {
		scheme = "http"
	}
	at, err := endpointIn(setting, value, scheme)
	if err != nil {
		return s3.EndpointParameters{}, err
	}
	return s3.EndpointParameters{Endpoint: aws.String(at.String()), ForcePathStyle: aws.Bool(true)}, nil
}

// amazonAuthorities returns the certificates of AWS_CA_BUNDLE, or of ca_bundle in the profile.
func amazonAuthorities(settings aws.Config) (string, error) {
	name := os.Getenv("AWS_CA_BUNDLE")
	for _, from := range settings.ConfigSources {
		if profile, ok := from.(config.SharedConfig); ok {
			name = cmp.Or(name, profile.CustomCABundle)
		}
	}
	if name == "" {
		return "", nil
	}
	text, err := os.ReadFile(name)
	return string(text), err
}

func amazonLogin(ctx context.Context, region string) bucketLogin {
	keys, found := awsKeys(ctx, region)
	if !found {
		return bucketLogin{missing: "This machine has no valid login for AWS. Check it with `aws sts get-caller-identity`, " +
			"or set username (access key) and password (secret key) in a registry block of the provider"}
	}
	return bucketLogin{
		accessKey: keys.AccessKeyID, secretKey: keys.SecretAccessKey, token: keys.SessionToken, expires: keys.Expires,
		name: "the AWS login of this machine",
	}
}
