apiVersion: v2
name: add-on
description: Stands in for the chart of a controller.
version: 1.0.0
