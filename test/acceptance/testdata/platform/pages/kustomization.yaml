resources: [pages.yaml]
configMapGenerator:
  - name: pages
    literals: [TITLE=Welcome]
secretGenerator:
  - name: pages
    envs: [pages.env]
