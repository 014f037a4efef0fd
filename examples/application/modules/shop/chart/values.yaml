# The image of the application and its migration.
image: ""

replicas: 2

# The application gets these as environment variables.
settings:
  LOG_LEVEL: info

# The token for the payment service.
token: ""

database:
  name: db
  size: 1Gi
