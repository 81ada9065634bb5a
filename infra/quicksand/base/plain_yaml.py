"""Writes readable YAML: no anchors or aliases, and multi-line strings as literal blocks."""

import yaml


class Dumper(yaml.SafeDumper):
    """Repeats a shared value instead of writing an alias."""

    def ignore_aliases(self, _: object) -> bool:
        return True


def _text(dumper: yaml.SafeDumper, text: str) -> yaml.ScalarNode:
    return dumper.represent_scalar("tag:yaml.org,2002:str", text, style="|" if "\n" in text else None)


Dumper.add_representer(str, _text)


def dump(document: object) -> str:
    """Serialize the document without sorting its keys."""
    return yaml.dump(document, Dumper=Dumper, sort_keys=False, default_flow_style=None, width=120)
