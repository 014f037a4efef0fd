package source

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/test/servers/gitserver"
)

func TestGitOverSSH(t *testing.T) {
	server, _, _ := shop(t)
	key, public := gitserver.Key(t, "")
	locked, lockedPublic := gitserver.Key(t, "a-passphrase")
	address, known := server.SSH(public)
	other, otherKnown := server.SSH(lockedPublic)
	url := "ssh://git@" + address + "/" + shopRepository
	branch := Git{URL: url, Branch: "main"}
	silent := strings.TrimPrefix(silence(t), "http://")
	at := func(registry Registry) Registries {
		if registry.URL == "" {
			registry.URL = "ssh://" + address
		}
		return Registries{registry}
	}
	for name, test := range map[string]struct {
		source     Git
		registries Registries
		want       string
	}{
		"a branch":             {branch, at(Registry{SSHPrivateKey: key, SSHKnownHosts: known}), ""},
		"with a passphrase":    {Git{URL: "ssh://" + other + "/" + shopRepository, Branch: "main"}, at(Registry{URL: "ssh://git@" + other + "/team", SSHPrivateKey: locked, SSHPassphrase: "a-passphrase", SSHKnownHosts: "# comment\n" + otherKnown + "\n"}), ""},
		"an unknown commit":    {Git{URL: url, Commit: strings.Repeat("a", 40)}, at(Registry{SSHPrivateKey: key, SSHKnownHosts: known}), "no branch or tag"},
		"an unknown branch":    {Git{URL: url, Branch: "x"}, at(Registry{SSHPrivateKey: key, SSHKnownHosts: known}), "it has: main"},
		"without a block":      {branch, nil, "set ssh_private_key and ssh_known_hosts in a registry block of the provider"},
		"without known hosts":  {branch, at(Registry{SSHPrivateKey: key}), "set ssh_known_hosts in a registry block"},
		"another host":         {branch, at(Registry{SSHPrivateKey: key, SSHKnownHosts: otherKnown}), "contains no key for " + address},
		"another key of it":    {branch, at(Registry{SSHPrivateKey: key, SSHKnownHosts: strings.Replace(otherKnown, other[strings.Index(other, ":"):], address[strings.Index(address, ":"):], 1)}), "does not match ssh_known_hosts"},
		"no known hosts":       {branch, at(Registry{SSHPrivateKey: key, SSHKnownHosts: "\nhello"}), "ssh_known_hosts in the registry block cannot be read: no valid entries, line 2: missing host pattern"},
		"another private key":  {branch, at(Registry{SSHPrivateKey: locked, SSHPassphrase: "a-passphrase", SSHKnownHosts: known}), "does not accept ssh_private_key"},
		"without a passphrase": {branch, at(Registry{SSHPrivateKey: locked, SSHKnownHosts: known}), "is encrypted. Set ssh_passphrase"},
		"a wrong passphrase":   {branch, at(Registry{SSHPrivateKey: locked, SSHPassphrase: "wrong-one", SSHKnownHosts: known}), "cannot be read with ssh_passphrase"},
		"no private key":       {branch, at(Registry{SSHPrivateKey: "wrong-one", SSHKnownHosts: known}), "ssh_private_key in the registry block cannot be read"},
		"no repository":        {Git{URL: url + "x", Branch: "main"}, at(Registry{SSHPrivateKey: key, SSHKnownHosts: known}), "does not appear to be a git repository"},
		"nobody there":         {Git{URL: "ssh://127.0.0.1:1/a", Branch: "main"}, at(Registry{URL: "ssh://127.0.0.1:1", SSHPrivateKey: key, SSHKnownHosts: known}), "refused"},
		"no answer":            {Git{URL: "ssh://" + silent + "/a", Branch: "main"}, at(Registry{URL: "ssh://" + silent, SSHPrivateKey: key, SSHKnownHosts: known}), "deadline exceeded"},
	} {
		t.Run(name, func(t *testing.T) { expectGit(t, test.source, test.registries, test.want) })
	}
}

// The prefix of a block does not care how a place on an SSH server is written.
func TestWhichRegistryOfSSHIsMeant(t *testing.T) {
	for _, prefix := range []string{"ssh://git.example/team", "ssh://git@git.example/team/"} {
		known := Registries{{URL: prefix, Username: "team"}, {URL: "ssh://git.example", Username: "all"}}
		for address, want := range map[string]string{
			"ssh://git.example/team/shop.git": "team", "ssh://git@git.example/team/shop.git": "team", "git@git.example:team/shop.git": "team",
			"git@git.example:/team/shop.git": "team", "git@git.example:teammate/shop.git": "all", "ssh://git.example:2222/team/shop.git": "", "https://git.example/team/shop.git": "",
		} {
			if got := known.For(address).Username; got != want {
				t.Errorf("%s is that of %q, want %q", address, got, want)
			}
		}
	}
}

func TestWhichAddressesAreForSSH(t *testing.T) {
	for address, want := range map[string]bool{
		"ssh://git.example/shop.git":           true,
		"git@git.example:shop.git":             true,
		"ssh:///shop.git":                      false,
		"https://git.example/shop.git":         false,
		"https://me@git.example:port/shop.git": false,
		"git.example/%shop":                    false,
	} {
		if _, got := sshURL(address); got != want {
			t.Errorf("%s: got %t", address, got)
		}
	}
}
