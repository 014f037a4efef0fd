package source

import (
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/kubewave/terraform-provider-component/test/servers/bucket"
)

// clouds are both clouds with the same buckets. The chart page is in team/charts and public/charts.
type clouds struct {
	*testing.T
	folder  string
	archive []byte
}

// newClouds points all endpoints at loopback, and hides the logins of this machine.
func newClouds(t *testing.T) clouds {
	t.Helper()
	withoutLogins(t)
	c := clouds{T: t, folder: t.TempDir()}
	c.set(bucket.Environment(t, serve(t, bucket.Cloud{Folder: c.folder}), serve(t, bucket.Cloud{Folder: c.folder, Google: true}))...)
	_, c.archive = packaged(t, page("1.0.0+b"))
	for _, name := range []string{"team", bucket.Public} {
		c.put(name+"/charts/page.tgz", c.archive)
		c.put(name+"/charts/index.yaml", c.index("page.tgz"))
	}
	return c
}

func inBothClouds(t *testing.T, test func(c clouds, scheme string)) {
	for _, scheme := range []string{s3Scheme, gsScheme} {
		t.Run(scheme[:2], func(t *testing.T) {
			c := newClouds(t)
			c.set(bucket.Logins()...)
			test(c, scheme)
		})
	}
}

// set changes the environment, as for a new run.
func (c clouds) set(variables ...string) {
	for _, variable := range variables {
		name, value, _ := strings.Cut(variable, "=")
		c.Setenv(name, value)
	}
	machineLogins.values.Clear()
	forget()
}

// intercept puts a handler in front of a cloud. It reports whether it has answered.
func (c clouds) intercept(scheme string, handle func(http.ResponseWriter, *http.Request) bool) {
	at := serve(c.T, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !handle(w, r) {
			bucket.Cloud{Folder: c.folder, Google: scheme == gsScheme}.ServeHTTP(w, r)
		}
	}))
	c.set("AWS_ENDPOINT_URL_S3="+at, "STORAGE_EMULATOR_HOST="+at)
}

func (c clouds) put(name string, content []byte) string {
	c.Helper()
	name = filepath.Join(c.folder, name)
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		c.Fatal(err)
	}
	if err := os.WriteFile(name, content, 0o600); err != nil {
		c.Fatal(err)
	}
	return name
}

func (c clouds) index(url string) []byte {
	return fmt.Appendf(nil, `{apiVersion: v1, entries: {page: [{version: 1.0.0+b, digest: %q, urls: [%q]}]}}`, digestOf(c.archive), url)
}

func (c clouds) load(chart ChartReference, access Downloader) error {
	c.Helper()
	forget()
	artifact, err := chart.Source().(Fetched).With(access).Load(c.Context())
	if err == nil && !strings.HasPrefix(read(c.T, artifact)["templates/page.yaml"], "version: 1.0.0") {
		c.Errorf("%+v has the wrong files", chart)
	}
	return err
}

func (c clouds) page(repository string, blocks ...Registry) error {
	c.Helper()
	return c.load(ChartReference{Repository: repository, Name: "page", Version: "^1"}, Downloader{Registries: blocks})
}

// want expects an error with the given parts and without secrets, or else success.
func (c clouds) want(err error, parts ...string) {
	c.Helper()
	if len(parts) > 0 {
		wantError(c.T, err, parts...)
	}
	if err != nil && (len(parts) == 0 || strings.Contains(err.Error(), "s3cret") || strings.Contains(err.Error(), bucket.AccessKey)) {
		c.Errorf("unexpected error: %v", err)
	}
}

func TestURLsInTheIndexOfABucket(t *testing.T) {
	inBothClouds(t, func(c clouds, scheme string) {
		c.put("team/charts/page+b.tgz", c.archive)
		c.put("team/für alle/page.tgz", c.archive)
		for _, url := range []string{"page+b.tgz", "page%2Bb.tgz", "../f%C3%BCr%20alle/page.tgz", scheme + "team/charts/page+b.tgz",
			scheme + "team/für alle/page.tgz", scheme + "public/charts/page.tgz"} {
			c.put("team/charts/index.yaml", c.index(url))
			c.want(c.page(scheme + "team/charts/"))
		}
		c.put("team/index.yaml", c.index("charts/page.tgz"))
		c.want(c.page(scheme + "team"))
		c.want(c.load(ChartReference{Name: scheme + "team/charts/page+b.tgz"}, Downloader{}))
	})
}

func TestWhatABucketLacks(t *testing.T) {
	inBothClouds(t, func(c clouds, scheme string) {
		c.want(c.page(scheme+"taem/charts"), "has no bucket taem")
		c.want(c.page(scheme+"team/chrats"), "has no index chrats/index.yaml", "Set repository")
		c.want(c.load(ChartReference{Repository: scheme + "team/charts", Name: "page", Version: "2.0.0"}, Downloader{}),
			"does not have this version; it has: 1.0.0+b")
		for name, want := range map[string]string{
			"team/gone.tgz": "has no file gone.tgz", "taem/a.tgz": "has no bucket taem", "team": "names no file",
			"team:9000/a.tgz": "without a port", "public/%2E%2E/team/charts/page.tgz": "is not valid",
		} {
			c.want(c.load(ChartReference{Name: scheme + name}, Downloader{}), want)
		}
		c.put("team/charts/page.tgz", changed(c.T))
		c.want(c.page(scheme+"team/charts"), "does not match the index")
		for code, test := range map[string]struct {
			status int
			want   string
		}{
			"AccessDenied":      {403, "or the file charts/index.yaml does not exist"},
			"ExpiredToken":      {400, "has not expired"},
			bucket.SessionToken: {400, "400 Bad Request"},
		} {
			c.intercept(scheme, func(w http.ResponseWriter, r *http.Request) bool {
				bucket.Fail(w, r, test.status, code)
				return true
			})
			c.want(c.page(scheme+"team/charts"), test.want)
		}
	})
}

func TestProvenanceInABucket(t *testing.T) {
	signer, public := pgpSigner(t)
	_, archive, signature := signedChart(t, signer)
	inBothClouds(t, func(c clouds, scheme string) {
		c.put("team/index.yaml", []byte(`{apiVersion: v1, entries: {page: [{version: 1.0.0, urls: [page.tgz]}]}}`))
		c.put("team/page.tgz", archive)
		c.want(c.page(scheme+"team", Registry{URL: scheme + "team", RequireSignature: true}), "require_signature")
		chart := ChartReference{Repository: scheme + "team", Name: "page", Verify: Verify{Keyring: public}}
		c.want(c.load(chart, Downloader{}), "the chart is not signed")
		c.put("team/page.tgz.prov", make([]byte, maxProvenance+1))
		c.want(c.load(chart, Downloader{}), "larger than 1 MiB")
		c.put("team/page.tgz.prov", signature)
		c.want(c.load(chart, Downloader{}))
	})
}

func TestBucketsAreRetriedAndCached(t *testing.T) {
	inBothClouds(t, func(c clouds, scheme string) {
		var requests, downloads atomic.Int32
		c.intercept(scheme, func(w http.ResponseWriter, r *http.Request) bool {
			if requests.Add(1) == 1 {
				w.Header().Set("Retry-After", "0")
				bucket.Fail(w, r, http.StatusServiceUnavailable, "SlowDown")
				return true
			}
			if r.Method == http.MethodGet && r.Header.Get("If-None-Match") == "" {
				downloads.Add(1)
			}
			return false
		})
		for _, chart := range []ChartReference{{Repository: scheme + "team/charts", Name: "page"}, {Name: scheme + "team/charts/page.tgz"}} {
			access := Downloader{Cache: NewCache(c.TempDir())}
			c.want(c.load(chart, access))
			downloads.Store(0)
			c.want(c.load(chart, access))
			if downloads.Load() != 0 {
				c.Errorf("%+v is downloaded again", chart)
			}
			access.Registries = Registries{{URL: scheme + "team", Username: bucket.AccessKey, Password: "wrong-s3cret"}}
			c.want(c.load(chart, access), "It refused the access key")
		}
	})
}

// This test only computes URLs, and sends no request.
func TestServerOfABucket(t *testing.T) {
	for _, test := range []struct{ bucket, variables, want string }{
		{"s3://team", "", "https://team.s3.us-east-1.amazonaws.com"},
		{"s3://a.team", "AWS_DEFAULT_REGION=eu-west-1", "https://s3.eu-west-1.amazonaws.com/a.team"},
		{"s3://team", "AWS_REGION=eu-west-1 HELM_S3_REGION=cn-north-1", "https://team.s3.cn-north-1.amazonaws.com.cn"},
		{"s3://team", "AWS_REGION=us-gov-west-1 AWS_USE_FIPS_ENDPOINT=true", "https://team.s3-fips.us-gov-west-1.amazonaws.com"},
		{"s3://team", "AWS_USE_DUALSTACK_ENDPOINT=true", "https://team.s3.dualstack.us-east-1.amazonaws.com"},
		{"s3://team", "AWS_ENDPOINT=minio.example:9000 AWS_ENDPOINT_URL=https://other.example", "https://minio.example:9000/team"},
		{"s3://team", "AWS_ENDPOINT=minio.example AWS_DISABLE_SSL=true", "http://minio.example/team"},
		{"s3://team", "AWS_ENDPOINT=https://minio.example/s3/ AWS_DISABLE_SSL=true", "https://minio.example/s3/team"},
		{"s3://team", "AWS_ENDPOINT_URL=http://minio.example", "http://minio.example/team"},
		{"s3://team", "AWS_PROFILE=minio", "https://profile.example/team"},
		{"s3://team", "AWS_PROFILE=minio AWS_ENDPOINT_URL=http://a.example AWS_ENDPOINT_URL_S3=http://b.example", "http://b.example/team"},
		{"s3://team", "AWS_PROFILE=minio AWS_IGNORE_CONFIGURED_ENDPOINT_URLS=true", "https://team.s3.us-east-1.amazonaws.com"},
		{"gs://a_team", "AWS_ENDPOINT=minio.example", "https://storage.googleapis.com/a_team"},
		{"gs://team", "STORAGE_EMULATOR_HOST=localhost:4443", "http://localhost:4443/team"},
	} {
		t.Run(test.want, func(t *testing.T) {
			c := newClouds(t)
			c.set("AWS_ENDPOINT_URL=", "AWS_ENDPOINT_URL_S3=", "STORAGE_EMULATOR_HOST=",
				"AWS_CONFIG_FILE="+c.put("config", []byte("[profile minio]\nendpoint_url = https://profile.example\n")))
			c.set(strings.Fields(test.variables)...)
			file, err := newBucketFile(t.Context(), test.bucket+"/a+b.tgz", Registry{})
			if err != nil {
				t.Fatal(err)
			}
			if got, err := file.webURL(t.Context()); got != test.want+"/a%2Bb.tgz" {
				t.Errorf("got %s, %v", got, err)
			}
		})
	}
}

func TestSettingsOfAnotherS3Server(t *testing.T) {
	c := newClouds(t)
	c.set(bucket.Logins()...)
	// A server may name its region only in the body.
	c.intercept(s3Scheme, func(w http.ResponseWriter, r *http.Request) bool {
		if strings.Contains(r.Header.Get("Authorization"), bucket.Region) {
			return false
		}
		http.Error(w, "<Error><Code>AuthorizationHeaderMalformed</Code><Region>"+bucket.Region+"</Region></Error>", http.StatusBadRequest)
		return true
	})
	c.set("AWS_REGION=us-west-2")
	c.want(c.page("s3://team/charts"))

	server := serving(t, httptest.NewTLSServer, bucket.Cloud{Folder: c.folder})
	authority := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	c.set("AWS_ENDPOINT=" + server.Listener.Addr().String())
	c.want(c.page("s3://team/charts"), "certificate")
	c.want(c.page("s3://team/charts", Registry{URL: "s3://team", CACertificate: string(authority)}))
	c.set("AWS_CA_BUNDLE=" + c.put("ca.pem", authority))
	c.want(c.page("s3://team/charts"))

	c.set("AWS_ENDPOINT=me:s3cret@" + server.Listener.Addr().String())
	c.want(c.page("s3://public/charts"), "AWS_ENDPOINT is not the address of a server")
	c.set("AWS_ENDPOINT=", "AWS_PROFILE=misspelt")
	c.want(c.page("s3://public/charts"), "settings of this machine cannot be read", "misspelt")
}

func TestWhichSettingsNameAServer(t *testing.T) {
	for value, isServer := range map[string]bool{
		"minio.example:9000":         true,
		"http://minio.example/s3":    true,
		"ftp://minio.example":        false,
		"https:///s3":                false,
		"https://minio.example:port": false,
		"me@minio.example":           false,
		"minio.example?key=a":        false,
	} {
		if _, err := endpointIn("AWS_ENDPOINT", value, "https"); (err == nil) != isServer {
			t.Errorf("%s: got %v", value, err)
		}
	}
}

func TestWhatTheAnswerOfABucketMeans(t *testing.T) {
	for name, c := range map[string]struct {
		status               int
		code, cachedTag      string
		isSuccess, isRefusal bool
	}{
		"the file":                   {status: 200, isSuccess: true},
		"the cached file is current": {status: 304, cachedTag: "a", isSuccess: true},
		"no file is cached":          {status: 304},
		"the cached file is gone":    {status: 404, cachedTag: "a"},
		"access is denied":           {status: 403, isRefusal: true},
		"the session has ended":      {status: 400, code: "ExpiredToken", isRefusal: true},
		"the token is malformed":     {status: 400, code: "InvalidToken", isRefusal: true},
		"the request is malformed":   {status: 400, code: "InvalidRequest"},
	} {
		request := &http.Request{Header: http.Header{"If-None-Match": {c.cachedTag}}}
		answer := bucketAnswer{Response: &http.Response{StatusCode: c.status, Request: request}, code: c.code}
		if answer.isSuccess() != c.isSuccess || answer.isRefusal() != c.isRefusal {
			t.Errorf("%s: it is a success: %t, and a refusal: %t", name, answer.isSuccess(), answer.isRefusal())
		}
	}
}

func TestAnEmulatorThatIsNoServer(t *testing.T) {
	t.Setenv("STORAGE_EMULATOR_HOST", "ftp://localhost")
	_, err := googleCloud()
	wantError(t, err, "STORAGE_EMULATOR_HOST is not the address of a server")
}

func TestWhichBlockAFileInABucketGets(t *testing.T) {
	marked := func(url string) Registry {
		return Registry{URL: url, Headers: map[string]string{"X-Block": url}}
	}
	for name, c := range map[string]struct {
		blocks Registries
		want   string
	}{
		"that of the repository wins": {Registries{marked("s3://public/charts"), marked("s3://public/files")}, "s3://public/charts"},
		"the repository has none":     {Registries{marked("s3://public/files")}, "s3://public/files"},
	} {
		t.Run(name, func(t *testing.T) {
			cloud := newClouds(t)
			cloud.intercept(s3Scheme, func(w http.ResponseWriter, r *http.Request) bool {
				_, _ = w.Write([]byte(r.Header.Get("X-Block")))
				return true
			})
			cloud.set(bucket.Logins()...)
			got, err := Downloader{Registries: c.blocks}.fetch(t.Context(), "s3://public/files/page.tgz", "s3://public/charts", maxPage)
			if string(got) != c.want || err != nil {
				t.Errorf("got %q, %v", got, err)
			}
		})
	}
}
