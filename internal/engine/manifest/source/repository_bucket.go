package source

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7/pkg/s3utils"
)

// The schemes of the Helm plugins helm-s3 and helm-gcs.
const s3Scheme, gsScheme = "s3://", "gs://"

// IsBucketURL reports whether a URL names a chart or a Helm repository in a bucket.
func IsBucketURL(text string) bool {
	return strings.HasPrefix(text, s3Scheme) || strings.HasPrefix(text, gsScheme)
}

// cloud is what differs between s3:// and gs://.
type cloud struct {
	// bucketURL returns the URL of a bucket on its web server. It sends no request.
	bucketURL func(ctx context.Context, bucket, region string) (url.URL, error)
	// region is a guess, which the server can correct.
	region string
	// authorities are PEM certificates from the settings of the cloud; empty for those of the machine.
	authorities string
	// login returns the login of this machine.
	login func(ctx context.Context) bucketLogin
	// permission is the name of the right to read a file.
	permission string
	// encryption is a sentence about the further right that an encrypted file needs. It can be empty.
	encryption string
}

// bucketFile is a file of a Helm repository in a bucket.
//
// Unlike [Bucket], it only gets objects. Listing a bucket and asking for its location need further
// permissions, which users of the plugins do not have.
type bucketFile struct {
	cloud               cloud
	scheme, bucket, key string
	// block is the provider's registry block for the file. It is the zero value if there is none.
	block Registry
}

var bucketName = regexp.MustCompile(`^[A-Za-z0-9][\w.-]*$`)

// newBucketFile reads "s3://BUCKET/KEY" or "gs://BUCKET/KEY". The key is the decoded path, in which "+" is no space.
func newBucketFile(ctx context.Context, address string, block Registry) (*bucketFile, error) {
	at, err := url.Parse(address)
	// A server that cleans paths would let ".." lead to another bucket.
	if err != nil || !bucketName.MatchString(at.Host) || slices.Contains(strings.Split(at.Path, "/"), "..") {
		return nil, errors.New(`the URL is not valid. Write it as s3://BUCKET/PATH or gs://BUCKET/PATH, without a port and without ".."`)
	}

	file := &bucketFile{
		scheme: at.Scheme + "://",
		bucket: at.Host,
		key:    strings.TrimPrefix(at.Path, "/"),
		block:  block,
	}
	switch {
	case file.key == "":
		return nil, errors.New("the URL names no file. Add the path of the chart's archive, or use the URL as repository")
	case file.scheme == gsScheme:
		file.cloud, err = googleCloud()
	default:
		file.cloud, err = amazonCloud(ctx)
	}

	// A certificate in the registry block wins over that of the cloud's settings.
	if block.CACertificate == "" {
		file.block.CACertificate = file.cloud.authorities
	}
	return file, err
}

// askBucket requests a file in a bucket. A GET without success is an error. The response to HEAD can have
// any status, because it has no body that gives the reason.
func (a Downloader) askBucket(
	ctx context.Context, method, address, origin string, headers http.Header,
) (*http.Response, error) {
	// Within the bucket of a repository, the repository's registry block applies to all files, also outside its
	// folder.
	block := a.For(address)
	inOrigin := sameHost(address, origin)
	if ofOrigin := a.For(origin); inOrigin && ofOrigin.URL != "" {
		block = ofOrigin
	}
	file, err := newBucketFile(ctx, address, block)
	if err != nil {
		return nil, err
	}

	// Only a bucket that the user has named gets the cloud login of this machine. A registry block names it, and so
	// does an origin in the same bucket. But an origin from a third party, such as a downloaded chart, does not.
	namedByUser := block.URL != "" || (inOrigin && !a.namedByThirdParty)
	login := file.chooseLogin(ctx, namedByUser)
	answer, err := file.ask(ctx, method, headers, login)
	if err != nil {
		return nil, err
	}
	if answer.isRefusal() && login.ofMachine {
		// The role of a CI runner may have no permission for a public bucket, so try without a login.
		public, err := file.ask(ctx, method, headers, bucketLogin{})
		if err == nil && public.isSuccess() {
			answer = public
		}
	}

	if answer.isSuccess() || method == http.MethodHead {
		return answer.Response, nil
	}
	return nil, file.explain(answer, login)
}

// ask sends a request, and repeats it once if the server names another region.
func (f *bucketFile) ask(
	ctx context.Context, method string, headers http.Header, login bucketLogin,
) (bucketAnswer, error) {
	answer, err := f.send(ctx, method, headers, login)
	if err != nil || answer.region == "" || answer.region == f.cloud.region {
		return answer, err
	}

	f.cloud.region = answer.region
	return f.send(ctx, method, headers, login)
}

// send sends one request to the server of the current region. The answer can have any status.
func (f *bucketFile) send(
	ctx context.Context, method string, headers http.Header, login bucketLogin,
) (bucketAnswer, error) {
	address, err := f.webURL(ctx)
	if err != nil {
		return bucketAnswer{}, err
	}
	req, err := http.NewRequestWithContext(ctx, method, address, nil)
	if err != nil {
		return bucketAnswer{}, withoutURL(err)
	}
	req.Header = headers.Clone()
	for name, value := range f.block.Headers {
		req.Header.Set(name, value)
	}

	transport, err := f.block.transport()
	if err != nil {
		return bucketAnswer{}, err
	}
	client := http.Client{
		Transport: retrying(transport),
		Timeout:   fetchTimeout,
		// A redirect would take the session token to another host.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}

	resp, err := client.Do(login.authorize(req, f.cloud.region))
	if err != nil {
		return bucketAnswer{}, fmt.Errorf("asking %s: %w", req.URL.Host, withoutURL(err))
	}
	return readBucketAnswer(resp), nil
}

// webURL returns the URL of the file on the server of the current region.
func (f *bucketFile) webURL(ctx context.Context) (string, error) {
	at, err := f.cloud.bucketURL(ctx, f.bucket, f.cloud.region)
	if err != nil {
		return "", fmt.Errorf("the server of the bucket cannot be determined: %w", err)
	}
	return strings.TrimSuffix(at.String(), "/") + "/" + s3utils.EncodePath(f.key), nil
}

// endpointIn parses a setting that names a server, with or without a scheme. It refuses a URL with more than an
// address, such as "me:password@host" or one with a query. The error does not quote the value, which can contain a
// password.
func endpointIn(setting, value, defaultScheme string) (*url.URL, error) {
	if !strings.Contains(value, "://") {
		value = defaultScheme + "://" + value
	}

	at, err := url.Parse(value)
	hasServer := err == nil && isWebURL(value) && at.Host != ""
	if !hasServer || at.User != nil || at.RawQuery != "" {
		return nil, fmt.Errorf("%s is not the address of a server. Set it to a URL such as https://storage.example.com:9000", setting)
	}
	return at, nil
}
