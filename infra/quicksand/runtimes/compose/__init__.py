"""The Docker Compose runtime, which runs docker-compose.yml. See docs/how-to/docker-compose.md."""

from quicksand.runtimes.compose.stack import ComposeStack

__all__ = ["ComposeStack"]
