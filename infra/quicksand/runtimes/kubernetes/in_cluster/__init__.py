"""Programs that run in a pod of the chart, and read the Kubernetes API with its ServiceAccount."""
