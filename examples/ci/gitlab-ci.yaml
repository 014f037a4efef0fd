# .gitlab-ci.yml
stages: [plan, apply]

workflow:
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH

variables:
  TERRAFORM_VERSION: 1.15.5
  OPA_VERSION: 1.17.0

default:
  image: golang:1.27
  before_script:
    - apt-get update -qq && apt-get install -qq unzip
    - curl -fsSL -o /tmp/terraform.zip "https://releases.hashicorp.com/terraform/$TERRAFORM_VERSION/terraform_${TERRAFORM_VERSION}_linux_amd64.zip"
    - unzip -q /tmp/terraform.zip terraform -d /usr/local/bin

plan:
  stage: plan
  script:
    - curl -fsSL -o /usr/local/bin/opa "https://github.com/open-policy-agent/opa/releases/download/v$OPA_VERSION/opa_linux_amd64_static"
    - chmod +x /usr/local/bin/opa
    # The image forbids other toolchains, but PROVIDER_COMMIT may need another version of Go.
    - GOTOOLCHAIN='' ci/install.sh
    - ci/plan.sh
    - if [ -z "$CI_MERGE_REQUEST_IID" ]; then ci/seal.sh; fi
  after_script:
    # A plan that fails has a report, too.
    - >-
      test -z "$CI_MERGE_REQUEST_IID" || test ! -f report.md || curl -fsS --output /dev/null
      --header "PRIVATE-TOKEN: $REPORT_TOKEN" --data-urlencode "body@report.md"
      "$CI_API_V4_URL/projects/$CI_PROJECT_ID/merge_requests/$CI_MERGE_REQUEST_IID/notes"
  artifacts:
    when: always
    access: developer
    # The latest plan only expires if the project does not "Keep artifacts from most recent successful jobs".
    expire_in: 1 day
    paths: [report.md, report.html, plan.sealed]

apply:
  stage: apply
  script:
    - ci/apply.sh
  environment: production
  resource_group: production
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      when: manual
