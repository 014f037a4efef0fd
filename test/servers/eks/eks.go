// Package eks simulates the login of Amazon EKS on loopback: an STS that issues keys for one role, and
// a server that verifies tokens. It shares no code with the AWS SDK.
package eks

import (
	"context"
	"crypto/rand"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

// The cluster, its role, and the static keys of the only user.
const (
	ClusterName = "shop"
	Region      = "eu-west-1"
	Role        = "arn:aws:iam::111122223333:role/deployer"
	UserKey     = "AKIAUSER"
	UserSecret  = "secret-of-the-user"
)

// Cloud is an account with one cluster.
type Cloud struct {
	// Host and CA are the address of the cluster and its certificate in PEM.
	Host, CA string
	sts      string
	// sessionLife is how long the keys of the role last.
	sessionLife time.Duration

	mu     sync.Mutex
	keys   map[string]key
	logins []Login
}

type key struct {
	secret, session string
	// expires is zero for static keys.
	expires time.Time
}

// Login is an accepted request.
type Login struct {
	// Key is the ID of the access key, and STS the host in the token.
	Key, STS    string
	At, Expires time.Time
}

// Start serves the cloud until the test ends. api gets the requests with a valid token. Watches end
// with their token, so that a client has to log in again.
func Start(t *testing.T, sessionLife time.Duration, api http.Handler) *Cloud {
	t.Helper()
	c := &Cloud{sessionLife: sessionLife, keys: map[string]key{UserKey: {secret: UserSecret}}}
	sts := httptest.NewServer(http.HandlerFunc(c.assumeRole))
	t.Cleanup(sts.Close)
	cluster := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		login, err := c.login(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "))
		if err != nil {
			t.Logf("the cluster rejects a token: %v", err)
			http.Error(w, "Unauthorized", http.StatusUnauthorized)
			return
		}
		if r.URL.Query().Get("watch") == "true" {
			ctx, cancel := context.WithDeadline(r.Context(), login.Expires)
			defer cancel()
			r = r.WithContext(ctx)
		}
		r.Header.Del("Authorization")
		api.ServeHTTP(w, r)
	}))
	t.Cleanup(cluster.Close)
	c.sts = sts.URL
	c.Host = cluster.URL
	c.CA = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cluster.Certificate().Raw}))
	return c
}

// Environment returns variables that log in the user, and keep the AWS SDK away from the settings of
// the machine and from its instance metadata service. Later entries override earlier ones.
func (c *Cloud) Environment() []string {
	var all []string
	for _, entry := range os.Environ() {
		if name, _, _ := strings.Cut(entry, "="); strings.HasPrefix(name, "AWS_") {
			all = append(all, name+"=")
		}
	}
	return append(all, "AWS_EC2_METADATA_DISABLED=true", "AWS_ENDPOINT_URL="+c.sts, "AWS_ENDPOINT_URL_STS="+c.sts,
		"AWS_CONFIG_FILE="+os.DevNull, "AWS_SHARED_CREDENTIALS_FILE="+os.DevNull, "AWS_ACCESS_KEY_ID="+UserKey, "AWS_SECRET_ACCESS_KEY="+UserSecret)
}

// Logins returns the accepted requests in their order.
func (c *Cloud) Logins() []Login {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.logins)
}

func (c *Cloud) login(token string) (Login, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	login, err := verify(token, c.keys, time.Now())
	if err == nil {
		c.logins = append(c.logins, login)
	}
	return login, err
}

// assumeRole issues new keys for each request of the user.
func (c *Cloud) assumeRole(w http.ResponseWriter, r *http.Request) {
	if r.FormValue("Action") != "AssumeRole" || r.FormValue("RoleArn") != Role ||
		!strings.Contains(r.Header.Get("Authorization"), "Credential="+UserKey+"/") {
		w.WriteHeader(http.StatusForbidden)
		_, _ = fmt.Fprint(w, `<ErrorResponse><Error><Code>AccessDenied</Code><Message>Not this role.</Message></Error></ErrorResponse>`)
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	id := fmt.Sprint("ASIAROLE", len(c.keys))
	// Real session tokens are base64, so they contain characters that a URL must escape.
	issued := key{secret: rand.Text(), session: rand.Text() + "+/=", expires: time.Now().Add(c.sessionLife)}
	c.keys[id] = issued
	_, _ = fmt.Fprintf(w, `<AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>%s</AccessKeyId>
<SecretAccessKey>%s</SecretAccessKey><SessionToken>%s</SessionToken><Expiration>%s</Expiration>
</Credentials></AssumeRoleResult></AssumeRoleResponse>`, id, issued.secret, issued.session, issued.expires.UTC().Format(time.RFC3339Nano))
}
