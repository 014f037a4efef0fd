# Functions for the other scripts.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
# scripts/neighbours installs programs here.
PATH=$PATH:$root/bin/neighbours

# All builds use the same settings, so that provider, cluster, tests and releases share compiled
# packages. The tags drop code that no feature needs: Go plugins of kustomize, the service mesh
# client in Google's storage library, and the debug pages of gRPC. Without debug information, and
# with fewer garbage collections, the compiler is faster.
GOFLAGS=$(go env GOFLAGS)
[[ $GOFLAGS == *-tags=* ]] || GOFLAGS+=" -tags=kustomize_disable_go_plugin_support,disable_grpc_modules,grpcnotrace"
[[ $GOFLAGS == *-gcflags=* ]] || GOFLAGS+=" -trimpath -gcflags=all=-dwarf=false"
export GOFLAGS CGO_ENABLED=${CGO_ENABLED:-0} GOGC=${GOGC:-400}

# clean_environment removes all settings of the caller that could lead Terraform or a Kubernetes
# client to another cluster.
clean_environment() {
  local name
  for name in $(compgen -e); do
    case $name in
      TF_ACC_TERRAFORM_PATH) ;;
      KUBECONFIG | KUBE_* | HELM_* | TF_*) unset "$name" ;;
    esac
  done
  export CHECKPOINT_DISABLE=1
}

# find_terraform sets the variable terraform, and TF_ACC_TERRAFORM_PATH for the acceptance tests.
find_terraform() {
  terraform=$("$root/scripts/terraform-path")
  export TF_ACC_TERRAFORM_PATH=$terraform
  # OpenTofu has another default registry, which the acceptance tests need to know.
  if "$terraform" version | grep -q '^OpenTofu'; then
    export TF_ACC_PROVIDER_HOST=registry.opentofu.org
  fi
}

# build_provider builds the provider into a folder, or links to the build that
# COMPONENT_TEST_PROVIDER names.
build_provider() {
  mkdir -p "$1"
  if [[ -n ${COMPONENT_TEST_PROVIDER:-} ]]; then
    ln -s "$COMPONENT_TEST_PROVIDER" "$1/terraform-provider-component"
  else
    (cd "$root" && go build -ldflags '-s -w' -o "$1/terraform-provider-component" .)
  fi
}

# install_provider builds version 0.0.1 of the provider into a folder with the layout of the
# registries of Terraform and OpenTofu.
install_provider() {
  local registry folder name=terraform-provider-component_v0.0.1 built=
  for registry in registry.terraform.io registry.opentofu.org; do
    folder=$1/$registry/kubewave/component/0.0.1/$(go env GOOS)_$(go env GOARCH)
    mkdir -p "$folder"
    rm -f "$folder/$name"
    if [[ -z $built ]]; then
      built=$folder/$name
      (cd "$root" && go build -ldflags '-s -w -X main.version=0.0.1' -o "$built" .)
    else
      ln -f "$built" "$folder/$name"
    fi
  done
}
