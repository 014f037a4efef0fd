# This module stands in for a cloud. Like the address of a real cluster and the ARN of a real role, its
# outputs are unknown until it is applied.

variable "name" {
  description = "Name of the cluster."
  type        = string
}

variable "kubeconfig" {
  description = "Path of the kubeconfig of the cluster that plays the new one."
  type        = string
}

# In place of aws_eks_cluster, its nodes and its access entry.
resource "terraform_data" "cluster" {
  input = var.kubeconfig
}

# In place of aws_iam_role.
resource "terraform_data" "role" {
  input      = "arn:aws:iam::111122223333:role/${var.name}-add-ons"
  depends_on = [terraform_data.cluster]
}

output "kubeconfig" {
  value = terraform_data.cluster.output
}

output "role_arn" {
  value = terraform_data.role.output
}
