package source

import (
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"time"

	"github.com/minio/minio-go/v7/pkg/signer"
)

// bucketLogin is a login for s3:// or gs://. Without keys and token, requests are anonymous.
type bucketLogin struct {
	// token is the session token of the keys or, without keys, a bearer token.
	accessKey, secretKey, token string
	// expires is zero if the end is unknown.
	expires time.Time
	// ofMachine means that this is the cloud login of this machine, and not one from the configuration.
	ofMachine bool
	// name is for messages. If there is no login, whyMissing says why, and what to do.
	name, whyMissing string
}

// authorize returns the request with the login.
func (l bucketLogin) authorize(req *http.Request, region string) *http.Request {
	switch {
	case l.accessKey != "":
		// The signature of S3 covers the hash of the body, which is empty.
		req.Header.Set("X-Amz-Content-Sha256", fmt.Sprintf("%x", sha256.Sum256(nil)))
		return signer.SignV4(*req, l.accessKey, l.secretKey, l.token, region)
	case l.token != "":
		req.Header.Set("Authorization", "Bearer "+l.token)
	}
	return req
}

// chooseLogin returns the login for a file. Configured credentials come first, even incomplete ones, and then the
// cloud login of this machine.
//
// The author of a downloaded chart or index must not read buckets with the rights of this machine. So isNamed says
// whether the user has named the bucket.
func (f *bucketFile) chooseLogin(ctx context.Context, isNamed bool) bucketLogin {
	switch block := f.block; {
	case block.Username != "" && block.Password != "":
		return bucketLogin{
			accessKey: block.Username,
			secretKey: block.Password,
			token:     block.Token,
			name:      "the access key from the registry block or repository_username",
		}
	case block.Token != "" && f.scheme == gsScheme:
		// Only Google accepts a token without keys.
		return bucketLogin{token: block.Token, name: "the token from the registry block"}
	case block.hasLogin():
		return bucketLogin{whyMissing: "The configured login is incomplete. Set both the user name (access key) and the password (secret key)"}
	case !isNamed:
		return bucketLogin{whyMissing: fmt.Sprintf("Only a downloaded file names this bucket, so the provider did not use the login of this machine. "+
			"To allow that, add a registry block with url = %q to the provider", f.scheme+f.bucket)}
	}
	return f.machineLogin(ctx)
}

// machineLogins contains the last result for each scheme. Getting a login can take seconds, and so can
// finding out that there is none.
var machineLogins shared[*bucketLogin]

const (
	// loginReuse is short, because another program can renew a login during a long apply.
	loginReuse = time.Minute
	// loginMargin is the time that a reused login must have left.
	loginMargin = 10 * time.Second
)

// machineLogin returns the cloud login of this machine, or the reason why there is none. Both are reused for a
// short time.
func (f *bucketFile) machineLogin(ctx context.Context) bucketLogin {
	if known, ok := machineLogins.lookup(f.scheme); ok && time.Until(known.expires) < loginMargin {
		machineLogins.forget(f.scheme, known)
	}

	login, err := machineLogins.get(ctx, f.scheme, func() (*bucketLogin, error) {
		limited, cancel := context.WithTimeout(ctx, fetchTimeout)
		defer cancel()

		login := f.cloud.login(limited)
		login.ofMachine = login.whyMissing == ""
		if end := time.Now().Add(loginReuse); login.expires.IsZero() || login.expires.After(end) {
			login.expires = end
		}
		// The result of an interrupted search is not remembered.
		return &login, ctx.Err()
	})
	if err != nil {
		return bucketLogin{whyMissing: "The login was interrupted. Try again"}
	}
	return *login
}
