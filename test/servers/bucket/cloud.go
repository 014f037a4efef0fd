package bucket

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	signer "github.com/aws/aws-sdk-go-v2/aws/signer/v4"
)

// The logins that a [Cloud] accepts, and the region of its buckets.
const (
	AccessKey    = "the-access-key"
	SecretKey    = "s3cret-of-the-key"
	SessionToken = "s3cret-of-the-session"
	BearerToken  = "s3cret-of-google"
	Region       = "eu-north-1"
)

// Public is the bucket of a [Cloud] that needs no login. It still refuses a wrong one.
const Public = "public"

// A Cloud stands for Amazon S3 or Google Cloud Storage, for a user who may only get objects. Unlike a
// [Server], it verifies signatures.
type Cloud struct {
	// Folder has a subfolder for each bucket.
	Folder string
	Google bool
}

// ServeHTTP implements [http.Handler].
func (c Cloud) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// Amazon reads a plus sign as a space.
	path, _ := url.QueryUnescape(r.URL.EscapedPath())
	name, key, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	_, noBucket := os.Stat(filepath.Join(c.Folder, name))
	content, noFile := os.ReadFile(filepath.Join(c.Folder, name, key))
	login := r.Header.Get("Authorization")
	switch {
	case noBucket != nil:
		Fail(w, r, http.StatusNotFound, "NoSuchBucket")
	case key == "", r.URL.RawQuery != "", login == "" && name != Public:
		Fail(w, r, http.StatusForbidden, "AccessDenied")
	case login != "" && !c.Google && !strings.Contains(login, "/"+Region+"/"):
		w.Header().Set("X-Amz-Bucket-Region", Region)
		Fail(w, r, http.StatusMovedPermanently, "PermanentRedirect")
	case login != "" && !c.accepts(r):
		Fail(w, r, http.StatusForbidden, "InvalidSecurity")
	case noFile != nil:
		Fail(w, r, http.StatusNotFound, "NoSuchKey")
	default:
		w.Header().Set("ETag", fmt.Sprintf(`"%x"`, sha256.Sum256(content)))
		http.ServeContent(w, r, key, time.Time{}, bytes.NewReader(content))
	}
}

// Fail answers with an error whose message quotes the login.
func Fail(w http.ResponseWriter, r *http.Request, status int, code string) {
	w.WriteHeader(status)
	_, _ = fmt.Fprintf(w, "<Error><Code>%s</Code><Message>%s %s</Message></Error>", code,
		r.Header.Get("Authorization"), r.Header.Get("X-Amz-Security-Token"))
}

var signature = regexp.MustCompile(`Credential=` + AccessKey + `/\d+/([^/]+)/s3/aws4_request, ?SignedHeaders=([^,]+), ?(Signature=\w+)$`)

// accepts checks the token, or lets the AWS SDK sign the request again.
func (c Cloud) accepts(r *http.Request) bool {
	parts := signature.FindStringSubmatch(r.Header.Get("Authorization"))
	if parts == nil {
		return c.Google && r.Header.Get("Authorization") == "Bearer "+BearerToken
	}
	keys := aws.Credentials{AccessKeyID: AccessKey, SecretAccessKey: SecretKey}
	if !c.Google {
		keys.SessionToken = SessionToken
	}
	again := r.Clone(r.Context())
	again.Header = http.Header{}
	for name := range strings.SplitSeq(parts[2], ";") {
		if name != "host" {
			again.Header.Set(name, r.Header.Get(name))
		}
	}
	at, _ := time.Parse("20060102T150405Z", r.Header.Get("X-Amz-Date"))
	err := signer.NewSigner().SignHTTP(r.Context(), keys, again, r.Header.Get("X-Amz-Content-Sha256"), "s3", parts[1], at,
		func(options *signer.SignerOptions) { options.DisableURIPathEscaping = true })
	return err == nil && strings.HasSuffix(again.Header.Get("Authorization"), parts[3])
}

// Environment returns the variables of a machine without logins, whose buckets are at the given URLs. All
// other endpoints of both clouds lead to a server on loopback that has nothing.
func Environment(t *testing.T, amazon, google string) []string {
	t.Helper()
	nothing := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(nothing.Close)
	var all []string
	for _, name := range regexp.MustCompile(`(?m)^(AWS|GOOGLE|HELM_S3|HELM_GCS)_\w+`).FindAllString(strings.Join(os.Environ(), "\n"), -1) {
		all = append(all, name+"=")
	}
	home := t.TempDir()
	return append(all, "HOME="+home, "APPDATA="+home,
		"AWS_CONFIG_FILE="+filepath.Join(home, "config"), "AWS_SHARED_CREDENTIALS_FILE="+filepath.Join(home, "credentials"),
		"AWS_ENDPOINT_URL_S3="+amazon, "AWS_ENDPOINT_URL="+nothing.URL, "AWS_ENDPOINT_URL_STS="+nothing.URL,
		"AWS_EC2_METADATA_DISABLED=true", "AWS_EC2_METADATA_SERVICE_ENDPOINT="+nothing.URL,
		"STORAGE_EMULATOR_HOST="+google, "GCE_METADATA_HOST="+nothing.Listener.Addr().String())
}

// Logins returns the variables of a machine that is logged in to both clouds.
func Logins() []string {
	return []string{"AWS_ACCESS_KEY_ID=" + AccessKey, "AWS_SECRET_ACCESS_KEY=" + SecretKey, "AWS_SESSION_TOKEN=" + SessionToken,
		"GOOGLE_OAUTH_ACCESS_TOKEN=" + BearerToken}
}
