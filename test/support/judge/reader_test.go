package judge

import "testing"

func TestUnfounded(t *testing.T) {
	const (
		start    = "Terraform will perform the following actions:\n"
		end      = "\nPlan: 1 to change.\n"
		plan     = start + "  replicas = 2" + end
		takeover = plan + "Warning: The Helm release a/b will be taken over\n It has 2 objects. "
		oneLoses = plan + "Warning: 1 object of component a/b will lose fields\n Service/a/b\n"
		twoLose  = plan + "Warning: 2 objects of component a/b will lose fields\n Service/a/b\n Service/a/c\n"

		adoption      = "Warning: Component a/b overwrites only what you have approved\n Adopting Service/a/b can change values.\n"
		leavesOpen    = start + "      + overwrites = (known after apply)\n  replicas = 2" + end
		overwritesOne = start + "      + overwrites = \"Service/a/b\"\n  replicas = 2" + end + adoption
		overwritesTwo = start + "      + overwrites = <<-EOT\n Service/a/b\n Service/a/c\n        EOT\n  replicas = 2" + end + adoption
	)
	for name, c := range map[string]struct {
		reader, writer string
		want           int
	}{
		"a reader may lack a warning":      {plan, oneLoses, 0},
		"a reader may name fewer objects":  {oneLoses, twoLose, 0},
		"a reader may say what is unknown": {plan + "Warning: Component a/b was planned without permission to write\n Unknown.", plan, 0},
		"a reader may suspect a restart":   {takeover + "The takeover may cause a rolling update of x.", takeover, 0},
		"another value is false":           {start + "  replicas = 3" + end, plan, 2},
		"a further warning is false":       {oneLoses, plan, 1},
		"a further object is false":        {twoLose, oneLoses, 1},
		"an invented restart is false":     {takeover + "This workload starts a rolling update: x.", takeover, 1},

		"a reader may suspect an overwrite":           {leavesOpen + adoption, plan, 0},
		"a reader may leave an overwrite open":        {leavesOpen + adoption, overwritesOne, 0},
		"a reader may leave several overwrites open":  {leavesOpen + adoption, overwritesTwo, 0},
		"an open overwrite needs the adopted objects": {leavesOpen, plan, 1},
		"an open overwrite excuses no other value":    {leavesOpen + adoption, start + "  replicas = 3" + end, 2},
		"an invented overwrite is false":              {overwritesOne, plan, 2},
		"a denied overwrite is false":                 {plan, overwritesOne, 1},
	} {
		if got := Unfounded(c.reader, c.writer); len(got) != c.want {
			t.Errorf("%s: got %q, want %d findings", name, got, c.want)
		}
	}
}
