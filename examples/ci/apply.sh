#!/bin/sh
# Applies the plan in plan.sealed. Run it in a new checkout of the planned commit, without terraform init.
# It waits for other runs that hold the lock of the state. Terraform refuses the plan if another apply has
# changed the state since.
set -eu
: "${PLAN_KEY:?set it to the secret that seal.sh had}"

archive=$(mktemp)
trap 'rm -f "$archive" plan.tfplan' EXIT
openssl enc -d -aes-256-cbc -pbkdf2 -pass env:PLAN_KEY -in plan.sealed -out "$archive"
unset PLAN_KEY

# A runner that keeps its folder still has the providers of an earlier job.
rm -rf .terraform
tar -xzf "$archive"
terraform apply -input=false -lock-timeout=30m plan.tfplan
