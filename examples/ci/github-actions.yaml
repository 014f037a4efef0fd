# .github/workflows/deploy.yaml
name: deploy

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

# Deployments run one after the other, and do not hold up pull requests.
concurrency:
  group: deploy-${{ github.ref }}
  queue: max

env:
  PROVIDER_COMMIT: ${{ vars.PROVIDER_COMMIT }}
  PROVIDER_REPOSITORY: ${{ vars.PROVIDER_REPOSITORY }}
  TERRAFORM_VERSION: 1.15.5
  KUBE_HOST: ${{ vars.KUBE_HOST }}
  KUBE_CLUSTER_CA_CERT_DATA: ${{ vars.KUBE_CA }}

jobs:
  plan:
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pull-requests: write
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-go@v7
        with: { go-version: "1.27", cache: false }
      - uses: actions/cache@v6
        with:
          key: provider-${{ runner.os }}-${{ env.PROVIDER_COMMIT }}
          path: |
            ~/go/pkg/mod
            ~/.cache/go-build
      - uses: hashicorp/setup-terraform@v4
        with: { terraform_version: "${{ env.TERRAFORM_VERSION }}", terraform_wrapper: false }
      - uses: open-policy-agent/setup-opa@v2
        with: { version: 1.17.0 }
      # Add the credentials of your backend to both jobs.
      # setup-go forbids other toolchains, but PROVIDER_COMMIT may need another version of Go.
      - run: GOTOOLCHAIN='' ci/install.sh
      - name: Plan, report and check the policy
        run: ci/plan.sh
        env:
          KUBE_TOKEN: ${{ secrets.KUBE_TOKEN }}
      - name: Publish the report, also of a plan that fails
        if: ${{ !cancelled() && hashFiles('report.md') != '' }}
        run: |
          cat report.md >>"$GITHUB_STEP_SUMMARY"
          [ -z "$NUMBER" ] || ci/comment.sh "$NUMBER"
        env:
          GH_TOKEN: ${{ github.token }}
          NUMBER: ${{ github.event.pull_request.number }}
      - if: github.event_name == 'push'
        run: ci/seal.sh
        env:
          PLAN_KEY: ${{ secrets.PLAN_KEY }}
      - if: github.event_name == 'push'
        uses: actions/upload-artifact@v7
        with: { name: plan, path: plan.sealed, retention-days: 1, overwrite: true }

  apply:
    if: github.event_name == 'push'
    needs: plan
    runs-on: ubuntu-latest
    # Give this environment required reviewers. They find the report in the summary of the run.
    environment: production
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: hashicorp/setup-terraform@v4
        with: { terraform_version: "${{ env.TERRAFORM_VERSION }}", terraform_wrapper: false }
      - uses: actions/download-artifact@v8
        with: { name: plan }
      - run: ci/apply.sh
        env:
          KUBE_TOKEN: ${{ secrets.KUBE_TOKEN }}
          PLAN_KEY: ${{ secrets.PLAN_KEY }}
