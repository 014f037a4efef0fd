#!/bin/sh
# Encrypts the saved plan into plan.sealed, because it contains secrets, and many people can download
# the artifacts of a pipeline. The file also gets the providers, modules and backend settings, so
# apply.sh runs with exactly those of the plan.
set -eu
: "${PLAN_KEY:?set it to a secret, such as the output of openssl rand -hex 32}"

rm -f plan.sealed
if [ ! -f plan.tfplan ]; then
  echo "There is no plan.tfplan. Run plan.sh, which must succeed." >&2
  exit 1
fi

archive=$(mktemp)
trap 'rm -f "$archive" plan.tfplan' EXIT
tar -cf "$archive" --exclude=.terraform/providers plan.tfplan .terraform .terraform.lock.hcl
# Terraform only links to a provider from a mirror or a cache, so -h follows these links. Those in modules stay links.
tar -rhf "$archive" .terraform/providers
gzip <"$archive" | openssl enc -aes-256-cbc -pbkdf2 -pass env:PLAN_KEY -out plan.sealed
