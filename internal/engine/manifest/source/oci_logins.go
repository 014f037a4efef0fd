package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os/exec"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/cli"
	"oras.land/oras-go/v2/registry/remote/auth"
	"oras.land/oras-go/v2/registry/remote/credentials"
	"oras.land/oras-go/v2/registry/remote/credentials/trace"
)

// loginStore is where a program keeps its logins for OCI registries.
type loginStore struct {
	// command is what stores a login there.
	command string
	open    func() (*credentials.DynamicStore, error)
}

// loginStores are in the order in which Helm asks them.
var loginStores = []loginStore{
	{"helm registry login", func() (*credentials.DynamicStore, error) {
		return credentials.NewStore(cli.New().RegistryConfig, credentials.StoreOptions{})
	}},
	{"docker login", func() (*credentials.DynamicStore, error) {
		return credentials.NewStoreFromDocker(credentials.StoreOptions{})
	}},
}

// login returns the login for a host, which is empty if there is none. remark is for the error in case the
// registry refuses everything. It says where the login is from, or why the store has failed. It never quotes an
// error, which can contain the output of a credential helper.
func (s loginStore) login(ctx context.Context, host string) (login auth.Credential, remark string) {
	store, err := s.open()
	if err != nil {
		return auth.EmptyCredential, fmt.Sprintf("The file with the logins of `%s` cannot be read", s.command)
	}

	// Only the trace tells which credential helper the library has run, if any.
	helper := ""
	ctx = trace.WithExecutableTrace(ctx,
		&trace.ExecutableTrace{ExecuteStart: func(name, _ string) { helper = name }})
	login, err = credentials.Credential(store)(ctx, host)

	switch {
	case errors.Is(err, exec.ErrNotFound):
		return auth.EmptyCredential, fmt.Sprintf("The credential helper %s, which %s names, is not installed",
			helper, store.ConfigPath())
	case err != nil && helper != "":
		return auth.EmptyCredential, fmt.Sprintf("The credential helper %s, which %s names, has failed",
			helper, store.ConfigPath())
	case err != nil:
		return auth.EmptyCredential, fmt.Sprintf("The login in %s cannot be read", store.ConfigPath())
	case login == auth.EmptyCredential:
		return login, ""
	}
	return login, fmt.Sprintf("The registry refused the login of `%s` (%s)",
		s.command, cmp.Or(helper, store.ConfigPath()))
}

// loginSearch goes through the stored logins for one request.
type loginSearch struct {
	// stores have not been asked yet.
	stores []loginStore
	sent   []auth.Credential
	// remarks explain the logins that were sent, and the stores that have failed.
	remarks []string
	// asked means that the registry has asked for a login in the current attempt. ended means that no login was
	// left, so that the attempt was anonymous.
	asked, ended bool
}

// next returns a login that was not sent yet; an empty one if there is none.
func (l *loginSearch) next(ctx context.Context, host string) (auth.Credential, error) {
	l.asked = true
	for len(l.stores) > 0 {
		login, remark := l.stores[0].login(ctx, host)
		l.stores = l.stores[1:]
		if remark != "" {
			l.remarks = append(l.remarks, remark)
		}
		// Helm and Docker often have the same login, which is only tried once.
		if login != auth.EmptyCredential && !slices.Contains(l.sent, login) {
			l.sent = append(l.sent, login)
			return login, nil
		}
	}

	l.ended = true
	return auth.EmptyCredential, nil
}

// failure returns the error after the registry has refused everything.
func (l *loginSearch) failure(status statusError, known Registry) error {
	if len(l.remarks) == 0 {
		// This machine has no login for the registry.
		return fmt.Errorf("%w. %s. %s", status, known.whyNoLogin(), loginAdvice)
	}
	return fmt.Errorf("%w. %s. Log in again, or set username and password, or token, in a registry block of the provider",
		status, strings.Join(l.remarks, ". "))
}

// storedLogins reads from a repository with the logins of this machine. It only opens a store when the
// registry asks for a login.
type storedLogins struct {
	client *http.Client
	key    tokenKey
	known  Registry
}

// Do sends a request without a body. While the registry refuses it, Do tries the next login, and finally none.
func (s storedLogins) Do(req *http.Request) (*http.Response, error) {
	search := &loginSearch{stores: loginStores}
	cache := s.key.cache()
	// The error reports the first refusal, which is that of the preferred login. It is zero in the first attempt.
	var firstRefusal statusError
	for {
		search.asked = false
		client := &auth.Client{Client: s.client, Credential: search.next, Cache: cache}
		resp, err := client.Do(req)

		refusal := loginRefusalIn(resp, err)
		// Some registries tell anonymous users that a private repository does not exist. After refused logins,
		// that is one more refusal.
		anonymousAfterLogins := search.ended && len(search.sent) > 0
		hidden := anonymousAfterLogins && resp != nil && resp.StatusCode == http.StatusNotFound
		if refusal == 0 && !hidden {
			if firstRefusal != 0 && err == nil {
				// A later login has worked. The following requests use its token.
				tokens.Store(s.key, cache)
			}
			return resp, err
		}

		if resp != nil {
			_ = resp.Body.Close()
		}
		// The first attempt may have sent a cached token, so that the client has not asked for a login. Later
		// attempts have no cached token. If the registry refuses one of them without asking for a login, no login can
		// help.
		refusedAgainUnasked := !search.asked && firstRefusal != 0
		if search.ended || refusedAgainUnasked {
			return nil, search.failure(cmp.Or(firstRefusal, refusal), s.known)
		}

		firstRefusal = cmp.Or(firstRefusal, refusal)
		// With the cached token of the refused login, the client might not ask for the next one.
		cache = auth.NewCache()
	}
}
