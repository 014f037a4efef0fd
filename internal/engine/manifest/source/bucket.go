package source

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// Bucket is a bucket, or a folder in one, on a server with the API of Amazon S3.
//
// A bucket has no versions. A digest over the names and ETags of one LIST identifies its content,
// and the provider keeps that content on disk as one entry. All servers are accessed with the S3
// protocol.
type Bucket struct {
	// Endpoint is the URL of the server, without a path.
	Endpoint string
	Name     string
	// Prefix is the folder; empty for the whole bucket.
	Prefix string
	// Region is the region of the bucket; empty to ask the server.
	Region string
	Access Downloader
	pin    Pin
}

const (
	// bucketWorkers is the number of files that are downloaded at the same time.
	bucketWorkers = 16
	// bucketTries is the maximum number of attempts for a request that fails temporarily.
	bucketTries = 3
)

// String returns the URL of the folder, for messages.
func (b Bucket) String() string {
	return strings.TrimSuffix(strings.TrimSuffix(b.Endpoint, "/")+"/"+b.Name+"/"+b.keyPrefix(), "/")
}

// keyPrefix returns the common prefix of the keys: the folder with a final slash, or nothing for the whole bucket.
func (b Bucket) keyPrefix() string {
	if folder := strings.Trim(b.Prefix, "/"); folder != "" {
		return folder + "/"
	}
	return ""
}

// With returns the bucket with settings for servers.
func (b Bucket) With(access Downloader) Source {
	b.Access = access
	return b
}

// Reference returns the folder, whose files can be replaced.
func (b Bucket) Reference() Reference { return Reference{Name: b.String(), Loose: true} }

// At returns the bucket at a pin.
func (b Bucket) At(pin Pin) Source {
	b.pin = pin
	return b
}

// Resolve lists the files. The digest of the pin derives from their names and ETags.
func (b Bucket) Resolve(ctx context.Context) (Pin, error) {
	_, listed, err := b.logInAndList(ctx, amazonS3.MatchString(b.Endpoint))
	if err != nil {
		return Pin{}, fmt.Errorf("%s: %w", b, err)
	}
	digest := digestOfList(listed)
	return Pin{Reference: b.Reference().Name, Revision: digest, Digest: digest}, nil
}

// Load downloads the files of the pin.
func (b Bucket) Load(ctx context.Context) (*Artifact, error) {
	if b.pin.Digest == "" {
		// No plan has fixed the content, so use the current files.
		pin, err := b.Resolve(ctx)
		if err != nil {
			return nil, err
		}
		return b.At(pin).Load(ctx)
	}

	key := b.String() + "@" + b.pin.Digest
	return loadOnce(ctx, key, func() (*Artifact, error) {
		files, err := b.Access.cachedFiles(key, func() (map[string][]byte, error) { return b.fetch(ctx) })
		if err != nil {
			return nil, fmt.Errorf("%s: %w", b, err)
		}
		return &Artifact{FS: newTree(files), URL: b.String(), Revision: b.pin.Revision}, nil
	})
}

// newClient returns a client for the server.
func (b Bucket) newClient(login *credentials.Credentials) (*minio.Client, error) {
	endpoint, err := url.Parse(b.Endpoint)
	if err != nil {
		return nil, errors.New("the endpoint is not a valid URL")
	}
	transport, err := b.Access.For(b.String()).transport()
	if err != nil {
		return nil, err
	}

	client, err := minio.New(endpoint.Host, &minio.Options{
		Creds:      login,
		Secure:     endpoint.Scheme == "https",
		Region:     b.Region,
		MaxRetries: bucketTries,
		Transport:  boundedAnswers{uncompressed{transport}},
	})
	if err != nil {
		return nil, fmt.Errorf("the endpoint cannot be used: %w", err)
	}
	return client, nil
}

// uncompressed asks for files as they are stored. A server that compresses a file also changes its ETag, and
// Go would unpack a file that is stored with Content-Encoding: gzip.
type uncompressed struct{ next http.RoundTripper }

// RoundTrip implements [http.RoundTripper].
func (u uncompressed) RoundTrip(req *http.Request) (*http.Response, error) {
	req = req.Clone(req.Context())
	req.Header.Set("Accept-Encoding", "identity")
	return u.next.RoundTrip(req)
}

// maxPage is the maximum size of a page of a list, which has a thousand names.
const maxPage = 4 << 20

var errResponseTooLarge = fmt.Errorf("the response of the server is larger than %d MiB", maxPage>>20)

// boundedAnswers limits the size of all responses except files, which are read up to their size.
// Without it, the client would read responses of any size into memory.
type boundedAnswers struct{ next http.RoundTripper }

// RoundTrip implements [http.RoundTripper].
func (b boundedAnswers) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := b.next.RoundTrip(req)
	// The request for a file has no query, unlike those for a list or for the region of the bucket.
	if err == nil && (resp.StatusCode != http.StatusOK || req.URL.RawQuery != "") {
		resp.Body = boundedBody{&bounded{Reader: resp.Body, remaining: maxPage, errExceeded: errResponseTooLarge}, resp.Body}
	}
	return resp, err
}

type boundedBody struct {
	io.Reader
	io.Closer
}

// list returns the files of the folder. It checks their names and the limits before anything is downloaded.
func (b Bucket) list(ctx context.Context, client *minio.Client) ([]minio.ObjectInfo, error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()

	var files []minio.ObjectInfo
	var names []string
	size := int64(0)
	count := 0
	for object := range client.ListObjects(ctx, b.Name, minio.ListObjectsOptions{Prefix: b.keyPrefix(), Recursive: true}) {
		if object.Err != nil {
			return nil, b.explain(object.Err)
		}

		count++
		if count > maxFiles {
			return nil, tooMany("the bucket", maxFiles)
		}
		size += object.Size
		if size > maxBytes {
			return nil, tooLarge("the bucket", maxBytes)
		}

		if strings.HasSuffix(object.Key, "/") {
			// Some tools keep a folder as an object without content.
			continue
		}
		files = append(files, object)
		names = append(names, strings.TrimPrefix(object.Key, b.keyPrefix()))
	}
	if len(files) == 0 {
		return nil, errors.New("the bucket or folder contains no files")
	}

	slices.Sort(names)
	var problems []error
	for _, problem := range NameProblems(names) {
		problems = append(problems, fmt.Errorf("%q in the bucket: %s", problem.Name, problem.Text))
	}
	return files, errors.Join(problems...)
}

// digestOfList returns a digest for the content of a bucket. The ETag of an object changes with its
// content.
func digestOfList(files []minio.ObjectInfo) string {
	tags := make(map[string][]byte, len(files))
	for _, file := range files {
		tags[file.Key] = []byte(file.ETag)
	}
	return digestOfFiles(tags)
}

// fetch downloads all files of the pin.
func (b Bucket) fetch(ctx context.Context) (map[string][]byte, error) {
	client, listed, err := b.logInAndList(ctx, amazonS3.MatchString(b.Endpoint))
	if err != nil {
		return nil, err
	}
	if digestOfList(listed) != b.pin.Digest {
		// Somebody has changed the bucket since the plan listed it.
		return nil, errMoved
	}

	download := func(ctx context.Context, file minio.ObjectInfo) ([]byte, error) {
		content, err := b.downloadFile(ctx, client, file)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file.Key, err)
		}
		return content, nil
	}
	contents, err := parallel.Map(ctx, bucketWorkers, listed, download)

	files := make(map[string][]byte, len(listed))
	for i, file := range listed {
		files[strings.TrimPrefix(file.Key, b.keyPrefix())] = contents[i]
	}
	return files, err
}

// errMoved means that the files of a bucket have changed since they were listed.
var errMoved = errors.New("its files have changed in the meantime, and the previous ones are no longer available. Run terraform plan again")

// downloadFile downloads one file, if it has not changed since it was listed.
func (b Bucket) downloadFile(ctx context.Context, client *minio.Client, listed minio.ObjectInfo) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()

	body, now, _, err := minio.Core{Client: client}.GetObject(ctx, b.Name, listed.Key, minio.GetObjectOptions{})
	if err != nil {
		return nil, b.explain(err)
	}
	defer body.Close()
	if now.ETag != listed.ETag {
		return nil, errMoved
	}

	// One more byte is allowed, to notice a body that is longer than the list has said.
	content, err := io.ReadAll(io.LimitReader(body, listed.Size+1))
	if err == nil && int64(len(content)) != listed.Size {
		err = fmt.Errorf("expected %d bytes", listed.Size)
	}
	if err != nil {
		return nil, fmt.Errorf("the download ended after %d bytes: %w", len(content), err)
	}
	return content, nil
}

// explain turns the response of the server into an error for users.
func (b Bucket) explain(err error) error {
	answer := minio.ToErrorResponse(err)
	switch {
	case answer.Code == minio.NoSuchBucket:
		return fmt.Errorf("the server has no bucket %s", b.Name)
	case answer.Code == minio.NoSuchKey:
		// The file was in the list, so it has been deleted since.
		return errMoved
	case answer.StatusCode == http.StatusUnauthorized, answer.StatusCode == http.StatusForbidden:
		return deniedError{status: answer.StatusCode, code: answer.Code}
	case answer.StatusCode != 0:
		return fmt.Errorf("the server returned %d %s: %s", answer.StatusCode, answer.Code, answer.Message)
	}
	// Without a status, the error is not the server's. For example, the connection has failed.
	return withoutURL(err)
}
