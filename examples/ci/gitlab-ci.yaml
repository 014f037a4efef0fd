# .gitlab-ci.yml
stages: [plan, apply]

default:
  image:
    name: hashicorp/terraform:1.11
    entrypoint: [""]
  before_script:
    - terraform init -input=false

plan:
  stage: plan
  script:
    - terraform plan -input=false -out=tfplan
  artifacts:
    paths: [tfplan]
    expire_in: 1 day

apply:
  stage: apply
  script:
    - terraform apply -input=false tfplan
  resource_group: production
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
      when: manual
