package source

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/test/servers/bucket"
)

// keysFor is a block with the keys for the bucket team.
func keysFor(scheme string) Registry {
	block := Registry{URL: scheme + "team/charts", Username: bucket.AccessKey, Password: bucket.SecretKey}
	if scheme == s3Scheme {
		block.Token = bucket.SessionToken
	}
	return block
}

func TestMissingAndWrongLoginsForBuckets(t *testing.T) {
	c := newClouds(t)
	c.want(c.page("s3://team/charts"), "no valid login for AWS", "registry block")
	c.want(c.page("gs://team/charts"), "no valid login for Google Cloud", "registry block")
	c.want(c.page("s3://public/charts"))
	c.want(c.page("gs://public/charts"))

	// Google would accept these keys if it got them.
	c.set("AWS_ACCESS_KEY_ID="+bucket.AccessKey, "AWS_SECRET_ACCESS_KEY="+bucket.SecretKey)
	c.want(c.page("gs://team/charts"), "no valid login for Google Cloud")

	c.set("AWS_SESSION_TOKEN=old-s3cret", "GOOGLE_OAUTH_ACCESS_TOKEN=old-s3cret")
	c.want(c.page("s3://team/charts"), "It refused the AWS login of this machine")
	c.want(c.page("gs://team/charts"), "It refused the token in GOOGLE_OAUTH_ACCESS_TOKEN")
	for _, scheme := range []string{s3Scheme, gsScheme} {
		c.want(c.page(scheme + "public/charts"))
		c.want(c.page(scheme+"team/charts", keysFor(scheme)))
	}
	c.want(c.page("gs://team/charts", Registry{URL: "gs://team", Token: bucket.BearerToken}))
	c.want(c.page("s3://team/charts", Registry{URL: "s3://team", Token: bucket.SessionToken}), "login is incomplete")
}

func TestADeniedFileAtAmazonMayNeedItsKey(t *testing.T) {
	c := newClouds(t)
	c.set("AWS_ENDPOINT_URL_S3=" + serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		bucket.Fail(w, r, http.StatusForbidden, "AccessDenied")
	})))
	c.want(c.page("s3://team/charts", keysFor(s3Scheme)), "s3:GetObject", "kms:Decrypt")
}

func TestChainOfAWSForCharts(t *testing.T) {
	c := newClouds(t)
	c.set("AWS_PROFILE=team", "AWS_CONFIG_FILE="+c.put("config", fmt.Appendf(nil, "[profile broken]\ncredential_process = echo s3cret\n"+
		"[profile team]\naws_access_key_id = %s\naws_secret_access_key = %s\naws_session_token = %s\n",
		bucket.AccessKey, bucket.SecretKey, bucket.SessionToken)))
	c.want(c.page("s3://team/charts"))
	// The plugin ignores a password of `helm repo add`.
	c.set("HELM_REPOSITORY_CONFIG=" + c.put("helm", []byte(`repositories: [{name: team, url: "s3://team/charts", username: a, password: b}]`)))
	c.want(c.page("team"))
	c.set("AWS_PROFILE=broken")
	c.want(c.page("s3://team/charts"), "no valid login for AWS: the credential_process of the profile has failed")

	sts := served(t, fmt.Appendf(nil, `<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
		<AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey><SessionToken>%s</SessionToken>
		<Expiration>2999-01-01T00:00:00Z</Expiration></Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`,
		bucket.AccessKey, bucket.SecretKey, bucket.SessionToken))
	c.set("AWS_PROFILE=", "AWS_ENDPOINT_URL_STS="+sts, "AWS_ROLE_ARN=arn:aws:iam::111122223333:role/runner",
		"AWS_WEB_IDENTITY_TOKEN_FILE="+c.put("identity", []byte("a-token")))
	c.want(c.page("s3://team/charts"))

	c.set("AWS_ENDPOINT_URL_STS=" + serve(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "<ErrorResponse><Error><Code>AccessDenied</Code><Message>Wrong audience in token=s3cret\ns3cret</Message></Error></ErrorResponse>",
			http.StatusForbidden)
	})))
	c.want(c.page("s3://team/charts"), "no valid login for AWS: ", "Wrong audience")
	c.want(c.page("s3://public/charts"))
}

func TestLoginsOfGoogle(t *testing.T) {
	c := newClouds(t)
	var issued, seconds atomic.Int32
	server := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/token") {
			http.Error(w, `{"error": "invalid_grant", "error_description": "s3cret"}`, http.StatusBadRequest)
			return
		}
		issued.Add(1)
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"access_token": %q, "token_type": "Bearer", "expires_in": %d}`, bucket.BearerToken, seconds.Load())
	}))
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	account := func(path string) string {
		return c.put(path, fmt.Appendf(nil, `{"type": "service_account", "client_email": "me@team.example", "private_key": %q, "token_uri": %q}`,
			pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}), server+"/"+path))
	}

	c.set("GCE_METADATA_HOST=" + strings.TrimPrefix(server, "http://"))
	for life, isReused := range map[int32]bool{3600: true, 1: false} {
		c.set()
		seconds.Store(life)
		c.want(c.page("gs://team/charts"))
		if count := issued.Swap(0); (count == 1) != isReused {
			t.Errorf("%d tokens for %d seconds", count, life)
		}
	}
	// Each variable takes precedence over those before it.
	c.set("GOOGLE_APPLICATION_CREDENTIALS=" + account("revoked"))
	c.want(c.page("gs://team/charts"), "no valid login for Google Cloud: Google answered invalid_grant")
	c.set("GOOGLE_APPLICATION_CREDENTIALS=" + account("token"))
	c.want(c.page("gs://team/charts"))
	c.set("HELM_GCS_SERVICE_ACCOUNT=" + account("token"))
	c.want(c.page("gs://team/charts"))
	c.set("HELM_GCS_SERVICE_ACCOUNT=" + account("revoked"))
	c.want(c.page("gs://team/charts"), "HELM_GCS_SERVICE_ACCOUNT failed: Google answered invalid_grant")
	c.set("GOOGLE_OAUTH_ACCESS_TOKEN=" + bucket.BearerToken + "\n")
	c.want(c.page("gs://team/charts"))

	// Reading the variable sends no request.
	for emulator, want := range map[string]string{"": bucket.BearerToken, "emulator.example": ""} {
		c.set("STORAGE_EMULATOR_HOST=" + emulator)
		if google, err := googleCloud(); err != nil || google.login(t.Context()).token != want {
			t.Errorf("with the emulator %q, want the token %q: %v", emulator, want, err)
		}
	}
}

func TestLoginsStayWithTheirBucket(t *testing.T) {
	inBothClouds(t, func(c clouds, scheme string) {
		web := serve(c.T, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Authorization") != "" || strings.Contains(fmt.Sprint(r.Header), "s3cret") {
				c.Errorf("the web server gets %v", r.Header)
			}
			_, _ = w.Write(c.archive)
		}))
		block := keysFor(scheme)
		block.PassCredentials, block.Headers = true, map[string]string{"X-Gate": "s3cret"}
		c.put("team/charts/index.yaml", c.index(web+"/page.tgz"))
		c.want(c.page(scheme+"team/charts", block))
		c.want(c.page(scheme + "team/charts"))

		c.put("other/page.tgz", c.archive)
		for _, other := range []string{"s3://other", "gs://other"} {
			c.put("team/charts/index.yaml", c.index(other+"/page.tgz"))
			for _, repository := range []string{scheme + "team/charts", served(c.T, c.index(other+"/page.tgz"))} {
				c.want(c.page(repository, block), "Only a downloaded file names this bucket", `url = "`+other+`"`)
				c.want(c.page(repository, block, Registry{URL: other}))
			}
		}

		c.intercept(scheme, func(w http.ResponseWriter, r *http.Request) bool {
			http.Redirect(w, r, web, http.StatusTemporaryRedirect)
			return true
		})
		c.want(c.page(scheme+"team/charts", block), "follows no redirect")
	})
}

func TestWhoMayNameABucket(t *testing.T) {
	inBothClouds(t, func(c clouds, scheme string) {
		files := Files{"Chart.yaml": `{apiVersion: v2, name: app, version: 1.0.0,
  dependencies: [{name: page, version: ^1, repository: "` + scheme + `team/charts"}]}`}
		_, app := packaged(c.T, files)
		c.put("team/app.tgz", app)
		c.put("public/app.tgz", app)
		digest, err := BlueprintDigest(c.Context(), files)
		c.want(err)
		indexes := new(Indexes)
		for _, needs := range []component.SourceNeeds{
			{Charts: []string{"."}},
			{Remote: []component.RemoteChart{{Folder: "charts/page", Repository: scheme + "team/charts", Name: "page"}}},
		} {
			fetch := func(from Source, blocks ...Registry) error {
				artifact, err := from.Load(c.Context())
				if err == nil {
					_, err = Select(c.Context(), artifact, needs, Downloader{Registries: blocks, Indexes: indexes})
				}
				return err
			}
			folder := write(c.T, files)
			for _, own := range []Source{HelmChart{Path: folder}, Directory{Path: folder}, files, HTTP{URL: scheme + "team/app.tgz", Chart: true}} {
				c.want(fetch(own))
			}
			// What the run has already read must not reach these charts.
			stranger := HTTP{URL: served(c.T, app), Chart: true}
			c.want(fetch(stranger), "Only a downloaded file names this bucket")
			c.want(fetch(HTTP{URL: scheme + "public/app.tgz", Chart: true}), "Only a downloaded file names this bucket")
			c.want(fetch(Blueprint{Files: files, Digest: digest}), "Only a downloaded file names this bucket")
			c.want(fetch(stranger, Registry{URL: scheme + "team"}))
		}
	})
}

func TestWhichLoginABucketGets(t *testing.T) {
	const incomplete = "The configured login is incomplete"
	for name, c := range map[string]struct {
		scheme  string
		block   Registry
		isNamed bool
		want    string
	}{
		"both keys":               {s3Scheme, Registry{Username: "a", Password: "b"}, true, "the access key"},
		"the secret key is empty": {s3Scheme, Registry{Username: "a"}, true, incomplete},
		"the access key is empty": {s3Scheme, Registry{Password: "b"}, true, incomplete},
		"only a token for Amazon": {s3Scheme, Registry{Token: "c"}, true, incomplete},
		"only a token for Google": {gsScheme, Registry{Token: "c"}, true, "the token"},
		"one key for Google":      {gsScheme, Registry{Username: "a"}, true, incomplete},
		"nothing is configured":   {gsScheme, Registry{}, true, "of this machine"},
		"a third party names it":  {s3Scheme, Registry{}, false, "Only a downloaded file"},
	} {
		machineLogins.values.Clear()
		t.Cleanup(machineLogins.values.Clear)
		file := bucketFile{scheme: c.scheme, block: c.block}
		file.cloud.login = func(context.Context) bucketLogin { return bucketLogin{name: "of this machine"} }
		if got := file.chooseLogin(t.Context(), c.isNamed); !strings.HasPrefix(got.name+got.whyMissing, c.want) {
			t.Errorf("%s: got %q", name, got.name+got.whyMissing)
		}
	}
}

func TestHowLongALoginOfTheMachineIsReused(t *testing.T) {
	for name, c := range map[string]struct {
		expires time.Time
		logins  int
	}{
		"its end is unknown": {time.Time{}, 1},
		"it lasts for a day": {time.Now().Add(24 * time.Hour), 1},
		"it is about to end": {time.Now().Add(loginMargin), 2},
	} {
		machineLogins.values.Clear()
		t.Cleanup(machineLogins.values.Clear)
		logins := 0
		file := bucketFile{scheme: s3Scheme}
		file.cloud.login = func(context.Context) bucketLogin {
			logins++
			return bucketLogin{expires: c.expires}
		}
		file.machineLogin(t.Context())
		if got := file.machineLogin(t.Context()); logins != c.logins || time.Until(got.expires) > loginReuse {
			t.Errorf("%s: %d logins, and the last one is reused until %s", name, logins, got.expires)
		}
	}
}
