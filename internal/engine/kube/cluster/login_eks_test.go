package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/test/servers/eks"
)

// These tests are about the credentials of requests, so the API server is a fake.
func answerWithID(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	_, _ = fmt.Fprint(w, `{"apiVersion": "meta.k8s.io/v1", "kind": "PartialObjectMetadata", "metadata": {"uid": "1"}}`)
}

// connectToEKS returns a connection to a new cloud. variables override its environment.
func connectToEKS(t *testing.T, login connect.EKS, variables ...string) (*Cluster, *eks.Cloud) {
	t.Helper()
	cloud := eks.Start(t, time.Hour, http.HandlerFunc(answerWithID))
	profiles := filepath.Join(t.TempDir(), "config")
	text := "[profile china]\nregion = cn-north-1\naws_access_key_id = " + eks.UserKey + "\naws_secret_access_key = " + eks.UserSecret +
		"\n[profile broken]\ncredential_process = echo " + eks.UserSecret + "\n"
	if err := os.WriteFile(profiles, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, variable := range append(append(cloud.Environment(), "AWS_CONFIG_FILE="+profiles, "AWS_REGION="+eks.Region), variables...) {
		name, value, _ := strings.Cut(variable, "=")
		t.Setenv(name, value)
	}
	login.ClusterName = cmp.Or(login.ClusterName, eks.ClusterName)
	config, err := connect.Config{Connection: connect.Connection{Host: cloud.Host, ClusterCACertificate: cloud.CA, EKS: &login}}.REST()
	if err != nil {
		t.Fatal(err)
	}
	return connectTo(t, config), cloud
}

func TestEKSAcceptsTheToken(t *testing.T) {
	for name, c := range map[string]struct {
		login     connect.EKS
		variables []string
		key, sts  string
	}{
		"static keys sign it":              {connect.EKS{}, nil, eks.UserKey, "sts.eu-west-1.amazonaws.com"},
		"the region of the block wins":     {connect.EKS{Region: "us-east-1"}, nil, eks.UserKey, "sts.us-east-1.amazonaws.com"},
		"the role is assumed once for all": {connect.EKS{RoleARN: eks.Role}, nil, "ASIAROLE1", "sts.eu-west-1.amazonaws.com"},
		"a profile wins over keys in the environment": {
			connect.EKS{Profile: "china"}, []string{"AWS_REGION=", "AWS_ACCESS_KEY_ID=OTHER"}, eks.UserKey, "sts.cn-north-1.amazonaws.com.cn",
		},
	} {
		t.Run(name, func(t *testing.T) {
			own, cloud := connectToEKS(t, c.login, c.variables...)
			actor, err := own.Impersonate("somebody")
			if err != nil {
				t.Fatal(err)
			}
			for _, user := range []*Cluster{own, actor} {
				if _, err := user.readID(t.Context()); err != nil {
					t.Fatal(err)
				}
			}
			if logins := cloud.Logins(); len(logins) != 2 || logins[1].Key != c.key || logins[1].STS != c.sts {
				t.Errorf("got %v, want two logins with %s at %s", logins, c.key, c.sts)
			}
		})
	}
}

func TestAFailedLoginToEKSIsNoUnreachableCluster(t *testing.T) {
	for name, c := range map[string]struct {
		login     connect.EKS
		variables []string
		// says is empty if the cluster rejects the token.
		says string
	}{
		"the token is for another cluster": {connect.EKS{ClusterName: "other"}, nil, ""},
		"the secret key is wrong":          {connect.EKS{}, []string{"AWS_SECRET_ACCESS_KEY=wrong"}, ""},
		"there are no keys":                {connect.EKS{}, []string{"AWS_ACCESS_KEY_ID=", "AWS_SECRET_ACCESS_KEY="}, "the login to AWS failed"},
		"there is no region":               {connect.EKS{}, []string{"AWS_REGION="}, "Set region in the eks block"},
		"the profile does not exist":       {connect.EKS{Profile: "typo"}, nil, "typo"},
		"the role is denied":               {connect.EKS{RoleARN: eks.Role + "2"}, nil, "AccessDenied: Not this role"},
		"a program prints nonsense":        {connect.EKS{Profile: "broken"}, nil, "credential_process"},
		"STS does not answer": {
			connect.EKS{RoleARN: eks.Role}, []string{"AWS_ENDPOINT_URL_STS=http://" + closedPort(t), "AWS_MAX_ATTEMPTS=1"}, "AssumeRole",
		},
	} {
		t.Run(name, func(t *testing.T) {
			own, _ := connectToEKS(t, c.login, c.variables...)
			_, err := own.ID(t.Context())
			_, unsent := errors.AsType[*connect.LoginError](err)
			if ReasonOf(err) != Unauthorized || unsent != (c.says != "") || !strings.Contains(err.Error(), c.says) ||
				strings.Contains(err.Error(), eks.UserSecret) {
				t.Errorf("got %v (%s)", err, ReasonOf(err))
			}
		})
	}
}
