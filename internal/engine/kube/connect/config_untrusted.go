package connect

import (
	"errors"
	"fmt"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
)

// Untrusted returns the configuration for a kubeconfig that comes from a value or a Secret, and not from the user
// of this machine. So it may neither run programs nor refer to files.
func Untrusted(text string) (*rest.Config, error) {
	config, err := clientcmd.Load([]byte(text))
	if err != nil {
		// The parser quotes the text, which contains credentials.
		return nil, errors.New("the kubeconfig is not valid")
	}
	if err := checkSelfContained(config); err != nil {
		return nil, err
	}

	tuned, err := clientcmd.NewDefaultClientConfig(*config, &clientcmd.ConfigOverrides{}).ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("the kubeconfig is incomplete: %w", err)
	}
	Tune(tuned)
	return tuned, nil
}

// KubeconfigSecrets returns the credentials in the text of a kubeconfig, so that messages can mask them. It returns
// nil for an invalid text, which [Untrusted] refuses without quoting it.
func KubeconfigSecrets(text string) []any {
	config, err := clientcmd.Load([]byte(text))
	if err != nil {
		return nil
	}
	var all []any
	for _, secret := range secretsIn(config) {
		all = append(all, secret)
	}
	return all
}

// checkSelfContained returns an error if a kubeconfig runs programs or refers to files. With these, its author could
// run code on this machine, or have its files sent to a server.
func checkSelfContained(config *api.Config) error {
	var problems []error
	for name, user := range config.AuthInfos {
		switch {
		case user.Exec != nil, user.AuthProvider != nil:
			problems = append(problems, fmt.Errorf("the kubeconfig gets the credentials of user %q from a program, which is not allowed here: use a token or a certificate", name))
		case user.TokenFile != "", user.ClientCertificate != "", user.ClientKey != "":
			problems = append(problems, fmt.Errorf("the kubeconfig refers to files for user %q: embed their content instead", name))
		}
	}

	for name, cluster := range config.Clusters {
		if cluster.CertificateAuthority != "" {
			problems = append(problems, fmt.Errorf("the kubeconfig refers to a file for cluster %q: embed its content instead", name))
		}
	}
	return errors.Join(problems...)
}
