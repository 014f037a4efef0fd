package source

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"

	"golang.org/x/oauth2"
	"golang.org/x/oauth2/google"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/login"
)

const (
	googleStorage = "https://storage.googleapis.com"
	// googleScope is not limited to storage, because a login may have to impersonate a service account.
	googleScope = "https://www.googleapis.com/auth/cloud-platform"
)

// googleCloud reads the settings for gs://. Google's XML API serves files and errors like S3.
func googleCloud() (cloud, error) {
	const emulator = "STORAGE_EMULATOR_HOST"
	server, err := endpointIn(emulator, cmp.Or(os.Getenv(emulator), googleStorage), "http")
	if err != nil {
		return cloud{}, err
	}

	logIn := googleLogin
	host := server.Hostname()
	isThisMachine := host == "localhost" || net.ParseIP(host).IsLoopback()
	if server.String() != googleStorage && !isThisMachine {
		logIn = func(context.Context) bucketLogin {
			return bucketLogin{whyMissing: emulator + " names another machine, which does not get the Google login of this one. " +
				"Unset the variable, or set token in a registry block of the provider"}
		}
	}

	return cloud{
		region:     "auto",
		permission: "storage.objects.get",
		login:      logIn,
		bucketURL: func(_ context.Context, bucket, _ string) (url.URL, error) {
			return url.URL{Scheme: server.Scheme, Host: server.Host, Path: "/" + bucket}, nil
		},
	}, nil
}

// googleLogin logs in like helm-gcs: with a token from the environment, with the key of a service account, or with
// the default credentials.
func googleLogin(ctx context.Context) bucketLogin {
	if token := strings.TrimSpace(os.Getenv("GOOGLE_OAUTH_ACCESS_TOKEN")); token != "" {
		return bucketLogin{token: token, name: "the token in GOOGLE_OAUTH_ACCESS_TOKEN"}
	}

	keyFile := os.Getenv("HELM_GCS_SERVICE_ACCOUNT")
	token, err := googleToken(ctx, keyFile)
	if err == nil {
		return bucketLogin{token: token.AccessToken, expires: token.Expiry, name: "the Google login of this machine"}
	}

	// The message only gets Google's error code, because the error itself may quote a secret.
	var cause string
	if code := login.GoogleCode(err); code != "" {
		cause = ": Google answered " + code
	}
	if keyFile != "" {
		return bucketLogin{whyMissing: "The login with HELM_GCS_SERVICE_ACCOUNT failed" + cause + ". Set it to the path of a valid key of a service account"}
	}
	return bucketLogin{whyMissing: "This machine has no valid login for Google Cloud" + cause + ". Run `gcloud auth application-default login`, " +
		"check GOOGLE_APPLICATION_CREDENTIALS, or set token in a registry block of the provider"}
}

// googleToken gets a token with the key of a service account or, without one, with the default credentials.
func googleToken(ctx context.Context, keyFile string) (*oauth2.Token, error) {
	// For a service account, the library ignores the deadline of the context.
	client := &http.Client{Transport: retrying(http.DefaultTransport), Timeout: fetchTimeout}
	ctx = context.WithValue(ctx, oauth2.HTTPClient, client)

	if keyFile == "" {
		found, err := google.DefaultTokenSource(ctx, googleScope)
		if err != nil {
			return nil, err
		}
		return found.Token()
	}

	key, err := os.ReadFile(keyFile)
	if err != nil {
		return nil, err
	}
	account, err := google.JWTConfigFromJSON(key, googleScope)
	if err != nil {
		return nil, err
	}
	return account.TokenSource(ctx).Token()
}
