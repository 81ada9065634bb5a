"""A script that prints, as JSON, the environment variables of each service named in its arguments.

The services' settings are imported from PYTHONPATH.
"""

import importlib
import json
import sys
from collections.abc import Iterator

from pydantic import BaseModel

PREFIX = "QS_"


def variables(model: type[BaseModel], prefix: str = PREFIX) -> Iterator[tuple[str, bool]]:
    """Yield (variable, required) for each setting. A nested group's name is a prefix of its variables."""
    for name, info in model.model_fields.items():
        if isinstance(info.annotation, type) and issubclass(info.annotation, BaseModel):
            known = info.default.model_fields_set if isinstance(info.default, BaseModel) else set()
            own = f"{prefix}{name}_".upper()
            for variable, required in variables(info.annotation, own):
                yield variable, required and variable.removeprefix(own).lower() not in known
        elif isinstance(info.validation_alias, str):
            yield info.validation_alias, info.is_required()
        else:
            yield f"{prefix}{name}".upper(), info.is_required()


if __name__ == "__main__":
    found = {name: dict(variables(importlib.import_module(f"{name}.settings").Settings)) for name in sys.argv[1:]}
    print(json.dumps(found))
