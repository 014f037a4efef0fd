package config

import (
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/provider/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
)

// eksModel is the block eks.
type eksModel struct {
	ClusterName types.String `tfsdk:"cluster_name"`
	Region      types.String `tfsdk:"region"`
	RoleARN     types.String `tfsdk:"role_arn"`
	Profile     types.String `tfsdk:"profile"`
}

// eksSchema has no required attributes, because Terraform would require them even without the block. It refuses empty
// strings, because a value that is empty by mistake would select another identity.
func eksSchema() schema.SingleNestedBlock {
	text := func(description string) schema.StringAttribute {
		return schema.StringAttribute{
			Optional:            true,
			MarkdownDescription: description,
			Validators:          []validator.String{stringvalidator.LengthAtLeast(1)},
		}
	}

	return schema.SingleNestedBlock{
		MarkdownDescription: "Login to Amazon EKS without the AWS CLI. The provider signs a token with the AWS credentials of the " +
			"machine, and renews it before it expires. You cannot combine this block with other credentials.",
		Attributes: map[string]schema.Attribute{
			"cluster_name": text("Name of the EKS cluster. It is required."),
			"region":       text("Region of the cluster. Default: `AWS_REGION`, or the region of the profile."),
			"role_arn":     text("ARN of an IAM role to assume for the login. Default: no role is assumed."),
			"profile":      text("Profile in the shared AWS configuration. Default: the credential chain of the AWS SDK."),
		},
	}
}

// eks reads the nested "eks" block. It returns nil if the configuration has none.
func (b kubernetesBlock) eks() *connect.EKS {
	block, ok := b.option("eks").(types.Object)
	if !ok || block.IsNull() {
		return nil
	}

	model := values.ObjectAs[eksModel](block)
	return &connect.EKS{
		ClusterName: model.ClusterName.ValueString(),
		Region:      model.Region.ValueString(),
		RoleARN:     model.RoleARN.ValueString(),
		Profile:     model.Profile.ValueString(),
	}
}
