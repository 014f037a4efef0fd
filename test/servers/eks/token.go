package eks

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"strings"
	"time"
)

// parameters are the only ones that aws-iam-authenticator accepts, with patterns for their values.
var parameters = map[string]string{
	"Action": "GetCallerIdentity", "Version": "2011-06-15", "X-Amz-Algorithm": "AWS4-HMAC-SHA256",
	"X-Amz-Credential": `\w+/\d{8}/[a-z0-9-]+/sts/aws4_request`, "X-Amz-Date": `\d{8}T\d{6}Z`, "X-Amz-Expires": `[1-8]?\d?\d|900`,
	"X-Amz-SignedHeaders": "host;x-k8s-aws-id", "X-Amz-Security-Token": ".*", "X-Amz-Signature": "[0-9a-f]{64}",
}

// verify checks a token as the cluster and STS do together.
func verify(token string, keys map[string]key, now time.Time) (Login, error) {
	request, err := decode(token)
	if err != nil {
		return Login{}, err
	}
	query := request.Query()
	id, scope, _ := strings.Cut(query.Get("X-Amz-Credential"), "/")
	signer, known := keys[id]
	signed, err := time.Parse("20060102T150405Z", query.Get("X-Amz-Date"))
	if err != nil {
		return Login{}, err
	}
	login := Login{Key: id, STS: request.Host, At: now, Expires: signed.Add(15 * time.Minute)}
	if !signer.expires.IsZero() && signer.expires.Before(login.Expires) {
		login.Expires = signer.expires
	}
	switch {
	case !known || signer.session != query.Get("X-Amz-Security-Token"):
		return login, errors.New("the key is unknown")
	case !strings.HasPrefix(request.Host, "sts."+strings.Split(scope, "/")[1]+".amazonaws.com"):
		return login, fmt.Errorf("%s is not the STS of %s", request.Host, scope)
	case query.Get("X-Amz-Signature") != signature(request.Host, query, scope, signer.secret):
		return login, errors.New("the signature does not match")
	case now.After(login.Expires):
		return login, errors.New("the token has expired")
	}
	return login, nil
}

// decode returns the request in a token, if it has the right form.
func decode(token string) (*url.URL, error) {
	encoded, ok := strings.CutPrefix(token, "k8s-aws-v1.")
	text, err := base64.RawURLEncoding.DecodeString(encoded)
	if !ok || err != nil || len(token) > 4096 {
		return nil, errors.New("it is not the prefix and base64 without padding, in at most 4096 bytes")
	}
	request, err := url.Parse(string(text))
	if err != nil || request.Scheme != "https" || request.Path != "/" {
		return nil, errors.New("it is not a URL with https and the path /")
	}
	query := request.Query()
	for name, values := range query {
		if parameters[name] == "" || len(values) != 1 {
			return nil, fmt.Errorf("the parameter %s is unknown or repeated", name)
		}
	}
	for name, pattern := range parameters {
		if !regexp.MustCompile("^(" + pattern + ")$").MatchString(query.Get(name)) {
			return nil, fmt.Errorf("the parameter %s is %q", name, query.Get(name))
		}
	}
	return request, nil
}

// signature computes the Signature Version 4 of the request that the cluster sends to STS.
func signature(host string, query url.Values, scope, secret string) string {
	digest := func(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }
	query = maps.Clone(query)
	query.Del("X-Amz-Signature")
	request := strings.Join([]string{
		"GET", "/", query.Encode(), "host:" + host, "x-k8s-aws-id:" + ClusterName, "", query.Get("X-Amz-SignedHeaders"), digest(""),
	}, "\n")
	message := strings.Join([]string{query.Get("X-Amz-Algorithm"), query.Get("X-Amz-Date"), scope, digest(request)}, "\n")
	sum := []byte("AWS4" + secret)
	for _, part := range append(strings.Split(scope, "/"), message) {
		mac := hmac.New(sha256.New, sum)
		mac.Write([]byte(part))
		sum = mac.Sum(nil)
	}
	return hex.EncodeToString(sum)
}
