variable "namespace" {
  description = "Namespace of this environment."
  type        = string
}

variable "values" {
  description = "Values of the chart."
  type        = any
}

variable "token" {
  description = "Token for the payment service."
  type        = string
  sensitive   = true
}

variable "disposable" {
  description = "If true, removing this environment also deletes its namespace and its data."
  type        = bool
  default     = false
}
