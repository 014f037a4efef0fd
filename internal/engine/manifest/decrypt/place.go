package decrypt

import (
	"fmt"
	"net/url"
	"os"
	"strings"

	"github.com/getsops/sops/v3/keyservice"
)

// azureVaults are the domains of Azure Key Vault in its clouds.
var azureVaults = []string{".vault.azure.net", ".vault.azure.cn", ".vault.usgovcloudapi.net", ".managedhsm.azure.net"}

// checkServiceAddress returns an error if an encrypted file names a key service that the user has not chosen: a
// Vault other than VAULT_ADDR, or a key vault outside Azure. SOPS would send the credentials of the environment
// there, and so reveal them to the author of the file.
func checkServiceAddress(request *keyservice.DecryptRequest) error {
	key := request.GetKey()
	if vault := key.GetVaultKey(); vault != nil {
		own := os.Getenv("VAULT_ADDR")
		if strings.TrimSuffix(vault.GetVaultAddress(), "/") != strings.TrimSuffix(own, "/") {
			return fmt.Errorf("the file names the Vault server %s, but the provider sends your token only to the address in VAULT_ADDR",
				vault.GetVaultAddress())
		}
	}

	if vault := key.GetAzureKeyvaultKey(); vault != nil {
		address, err := url.Parse(vault.GetVaultUrl())
		if err == nil && address.Scheme == "https" {
			for _, domain := range azureVaults {
				if strings.HasSuffix(strings.ToLower(address.Hostname()), domain) {
					return nil
				}
			}
		}
		return fmt.Errorf("the file names the key vault %s, whose address does not belong to Azure", vault.GetVaultUrl())
	}
	return nil
}
