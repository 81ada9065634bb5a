"""The Kubernetes runtime, which installs a stack as a Helm release. See docs/how-to/kubernetes.md."""
