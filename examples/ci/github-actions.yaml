# .github/workflows/deploy.yaml
name: deploy

on:
  pull_request:
  push:
    branches: [main]

concurrency:
  group: deploy
  queue: max

jobs:
  terraform:
    runs-on: ubuntu-latest
    env:
      KUBE_HOST: ${{ vars.KUBE_HOST }}
      KUBE_CLUSTER_CA_CERT_DATA: ${{ vars.KUBE_CA }}
      KUBE_TOKEN: ${{ secrets.KUBE_TOKEN }}
    steps:
      - uses: actions/checkout@v4
      - uses: hashicorp/setup-terraform@v3
      - run: terraform init -input=false
      - run: terraform plan -input=false -out=tfplan
      - if: github.event_name == 'push'
        run: terraform apply -input=false tfplan
