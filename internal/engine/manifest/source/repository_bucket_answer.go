package source

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"io"
	"net/http"
	"path"
	"regexp"

	"github.com/minio/minio-go/v7"
)

// bucketAnswer is the response to the request for a file in a bucket. Without success, its body is closed.
type bucketAnswer struct {
	*http.Response
	// code is the reason of a failure, and region is where the server expects the request. Both can be empty.
	code, region string
}

var (
	errorCode  = regexp.MustCompile(`^[A-Za-z]{1,40}$`)
	regionName = regexp.MustCompile(`^[A-Za-z0-9-]{1,40}$`)
)

// readBucketAnswer reads the reason of a failure. It ignores the server's message, which can quote the login.
func readBucketAnswer(resp *http.Response) bucketAnswer {
	answer := bucketAnswer{Response: resp}
	if answer.isSuccess() {
		return answer
	}
	defer resp.Body.Close()

	var reason struct {
		Code   string `xml:"Code"`
		Region string `xml:"Region"`
	}
	// A proxy may answer with something else, and the status is enough then.
	_ = xml.NewDecoder(io.LimitReader(resp.Body, maxPage)).Decode(&reason)
	// Both values reach a message or a host name, so anything but a short word is dropped.
	answer.code = errorCode.FindString(reason.Code)
	answer.region = regionName.FindString(cmp.Or(resp.Header.Get("X-Amz-Bucket-Region"), reason.Region))
	return answer
}

// isSuccess reports whether the server has sent the file, or has confirmed that the cached one is current.
func (a bucketAnswer) isSuccess() bool {
	isUnchanged := a.StatusCode == http.StatusNotModified && a.Request.Header.Get("If-None-Match") != ""
	return a.StatusCode == http.StatusOK || isUnchanged
}

// isRefusal reports whether the server wants another login. Amazon refuses a session token with the status 400.
func (a bucketAnswer) isRefusal() bool {
	return loginRefusalIn(a.Response, nil) != 0 || a.code == "ExpiredToken" || a.code == "InvalidToken"
}

// explain returns the error for an answer without success. It is [fs.ErrNotExist] if the server says that the file
// is missing.
//
// The order matters: a missing bucket has the status 404, too, and the last cases only explain refused logins.
func (f *bucketFile) explain(answer bucketAnswer, login bucketLogin) error {
	var status error = statusError(answer.StatusCode)
	if answer.code != "" {
		status = fmt.Errorf("%w (%s)", status, answer.code)
	}

	isMissing := answer.StatusCode == http.StatusNotFound
	switch {
	case answer.code == minio.NoSuchBucket:
		return fmt.Errorf("the server %s has no bucket %s. Check the name of the bucket, and that this is the right server",
			answer.Request.URL.Host, f.bucket)
	case isMissing && path.Base(f.key) == "index.yaml":
		return fmt.Errorf("%w. The bucket %s has no index %s. Set repository to the folder that contains index.yaml",
			status, f.bucket, f.key)
	case isMissing:
		return fmt.Errorf("%w. The bucket %s has no file %s. Check the URL, or publish the chart again",
			status, f.bucket, f.key)
	case answer.StatusCode < http.StatusBadRequest:
		return fmt.Errorf("%w. The provider follows no redirect of a bucket. Check that %s is the right server",
			status, answer.Request.URL.Host)
	case !answer.isRefusal():
		// For example, the server has an internal error.
		return status
	case login.whyMissing != "":
		// The request was anonymous.
		return fmt.Errorf("%w. %s", status, login.whyMissing)
	case answer.code == minio.AccessDenied:
		return fmt.Errorf("%w. Usually, %s lacks the permission %s, or the file %s does not exist. "+
			"%sA server may report missing files only to users who can list the bucket",
			status, login.name, f.cloud.permission, f.key, f.cloud.encryption)
	}
	return fmt.Errorf("%w. It refused %s. Check that this login is correct, and has not expired", status, login.name)
}
