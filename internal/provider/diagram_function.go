package provider

import (
	"context"

	"github.com/hashicorp/terraform-plugin-framework/function"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan/diagram"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// diagramFunction is provider::component::diagram.
type diagramFunction struct{}

func newDiagramFunction() function.Function { return diagramFunction{} }

// Metadata names the function.
func (diagramFunction) Metadata(_ context.Context, _ function.MetadataRequest, resp *function.MetadataResponse) {
	resp.Name = "diagram"
}

// Definition describes the function.
func (diagramFunction) Definition(_ context.Context, _ function.DefinitionRequest, resp *function.DefinitionResponse) {
	resp.Definition = function.Definition{
		Summary: "Draws the objects of a component",
		MarkdownDescription: "Returns a [Mermaid](https://mermaid.js.org) diagram of the objects of a component. GitHub and GitLab " +
			"render it in a code block of the language `mermaid`. The diagram shows the waves in which the objects are applied, " +
			"each with the value of its annotation instead of its position. Lines " +
			"connect workloads with the objects that they use, such as ConfigMaps, Secrets and PersistentVolumeClaims. Lines also connect " +
			"Services, Ingresses and autoscalers with their targets.\n\nIf a component has too many objects for a readable diagram, " +
			"objects of the same kind are drawn as one. Waves are recognised by annotations under `terraform-provider-component/` and " +
			"`component-operator.cs.sap.com/`.",
		Parameters: []function.Parameter{function.MapParameter{
			Name:        "objects",
			ElementType: types.StringType,
			MarkdownDescription: "The `objects` attribute of a `component`. Terraform hides it in plans, so write " +
				"`nonsensitive(component.NAME.objects)` to output the diagram.",
		}},
		Return: function.StringReturn{},
	}
}

// Run draws the diagram.
func (diagramFunction) Run(ctx context.Context, req function.RunRequest, resp *function.RunResponse) {
	var objects map[string]string
	resp.Error = req.Arguments.Get(ctx, &objects)
	if resp.Error != nil {
		return
	}

	text, err := diagram.Of(objects)
	if err != nil {
		resp.Error = function.NewArgumentFuncError(0,
			"The argument must be the objects attribute of a component. "+wording.Sentence(err.Error()))
		return
	}
	resp.Error = resp.Result.Set(ctx, text)
}
