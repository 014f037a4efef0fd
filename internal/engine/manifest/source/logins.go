package source

import (
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/cli"
	repo "helm.sh/helm/v4/pkg/repo/v1"
)

func (r Registry) hasLogin() bool { return r.Username != "" || r.Password != "" || r.Token != "" }

// helmRepositories returns what `helm repo add` has stored on this machine. If Helm's file is missing or cannot be
// read, there are none.
func helmRepositories() []*repo.Entry {
	file, err := repo.LoadFile(cli.New().RepositoryConfig)
	if err != nil {
		return nil
	}
	return slices.DeleteFunc(file.Repositories, func(entry *repo.Entry) bool { return entry == nil })
}

// withHelmLogin adds the password that Helm has for exactly this repository, unless the provider has
// its own credentials for it. Helm's plugins for buckets ignore such a password.
func (a Downloader) withHelmLogin(repository string) Downloader {
	known := a.For(repository)
	if known.hasLogin() || IsBucketURL(repository) {
		return a
	}

	for _, entry := range helmRepositories() {
		sameURL := strings.TrimSuffix(normaliseURL(entry.URL), "/") == strings.TrimSuffix(normaliseURL(repository), "/")
		if entry.Password != "" && sameURL {
			known.URL = repository
			known.Username = entry.Username
			known.Password = entry.Password
			known.PassCredentials = known.PassCredentials || entry.PassCredentialsAll
			a.Registries = append(slices.Clip(a.Registries), known)
			break
		}
	}
	return a
}
