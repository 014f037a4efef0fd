#!/bin/sh
# Builds the provider and its commands from the commit in PROVIDER_COMMIT, and initializes the
# configuration in the current folder. It needs Go, make, git and bash.
set -eu
: "${PROVIDER_COMMIT:?set it to the commit of the provider that your team uses}"

clone=$(mktemp -d)
trap 'rm -rf "$clone"' EXIT
git clone --quiet "${PROVIDER_REPOSITORY:-https://github.com/kubewave/terraform-provider-component}" "$clone"
git -C "$clone" checkout --quiet --detach "$PROVIDER_COMMIT"
make -C "$clone" install

# The checksum of a build depends on the platform and the version of Go, so the lock file may lack this one.
terraform get
terraform providers lock -fs-mirror="$HOME/.terraform.d/plugins" kubewave/component
terraform init -input=false
