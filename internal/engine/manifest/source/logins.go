package source

import (
	"context"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/cli"
	"helm.sh/helm/v3/pkg/repo"
	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/credentials"
)

func (r Registry) hasLogin() bool { return r.Username != "" || r.Password != "" || r.Token != "" }

// storedCredential returns what `docker login` or `helm registry login` has stored for a host. It is
// empty if neither has a login.
func storedCredential(ctx context.Context, host string) (auth.Credential, error) {
	if docker, err := credentials.NewStoreFromDocker(credentials.StoreOptions{}); err == nil {
		if found, err := credentials.Credential(docker)(ctx, host); err != nil || found != auth.EmptyCredential {
			return found, err
		}
	}
	// A broken configuration of Helm must not block public registries.
	if helm, err := credentials.NewStore(cli.New().RegistryConfig, credentials.StoreOptions{}); err == nil {
		if found, err := credentials.Credential(helm)(ctx, host); err == nil {
			return found, nil
		}
	}
	return auth.EmptyCredential, nil
}

// helmRepositories returns what `helm repo add` has stored on this machine.
func helmRepositories() []*repo.Entry {
	file, err := repo.LoadFile(cli.New().RepositoryConfig)
	if err != nil {
		return nil
	}
	return slices.DeleteFunc(file.Repositories, func(entry *repo.Entry) bool { return entry == nil })
}

// withHelmLogin adds the password that Helm has for exactly this repository, unless the provider has
// its own credentials for it.
func (a Downloader) withHelmLogin(repository string) Downloader {
	known := a.For(repository)
	if known.hasLogin() {
		return a
	}
	for _, entry := range helmRepositories() {
		if entry.Password != "" && strings.TrimSuffix(plain(entry.URL), "/") == strings.TrimSuffix(plain(repository), "/") {
			known.URL, known.Username, known.Password = repository, entry.Username, entry.Password
			known.PassCredentials = known.PassCredentials || entry.PassCredentialsAll
			a.Registries = append(slices.Clip(a.Registries), known)
			break
		}
	}
	return a
}
