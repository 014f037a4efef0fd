name: Feature
description: The provider cannot do something that you need.
labels: [enhancement]
body:
  - type: textarea
    id: goal
    attributes:
      label: What do you want to do?
      description: Describe the task, and how you solve it today.
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: Which configuration would you like to write?
      render: hcl
