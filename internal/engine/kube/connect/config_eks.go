package connect

import (
	"errors"
	"regexp"
	"strings"
)

// roleARN matches the ARN of an IAM role in any partition of AWS, such as aws or aws-cn.
var roleARN = regexp.MustCompile(`^arn:[a-z-]+:iam::\d{12}:role/\S+$`)

// checkEKS returns the problems of the block eks, if there is one.
func (c Config) checkEKS(conn Connection) error {
	if conn.EKS == nil {
		return nil
	}

	var errs []error
	for _, other := range []struct {
		option string
		set    bool
	}{
		{"token", conn.Token != ""},
		{"username", conn.Username != ""},
		{"client_certificate", conn.ClientCertificate != ""},
		{"exec", conn.Exec != nil},
	} {
		if other.set {
			errs = append(errs, c.contradiction(other.option, "eks", "set only one kind of credentials"))
		}
	}

	switch name := conn.EKS.ClusterName; {
	case name == "":
		errs = append(errs, c.optionError("eks.cluster_name", "it is required"))
	case strings.ContainsAny(name, ":/ \t\r\n"):
		errs = append(errs, c.optionError("eks.cluster_name",
			"it must be the name of the cluster, not its ARN or URL, got %q", name))
	}

	if role := conn.EKS.RoleARN; role != "" && !roleARN.MatchString(role) {
		errs = append(errs, c.optionError("eks.role_arn",
			"it must have the form arn:aws:iam::ACCOUNT:role/NAME, got %q", role))
	}
	return errors.Join(errs...)
}
