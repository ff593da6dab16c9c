"""Reads YAML files that people write (service items, calendars and places), and those that come with a release."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import yaml
from yaml.composer import ComposerError

from onehall.contracts import typed
from onehall.contracts.encodings import decode

_MERGE = "tag:yaml.org,2002:merge"


class StrictLoader(yaml.SafeLoader):
    """Loads YAML, but treats a repeated key as an error (YAML 1.2.2, section 3.2.1.1). PyYAML would silently keep the
    last one."""

    def compose_mapping_node(self, anchor: Any) -> yaml.MappingNode:
        node: yaml.MappingNode = super().compose_mapping_node(anchor)
        seen = set()
        for key, _ in node.value:
            if not isinstance(key, yaml.ScalarNode) or key.tag == _MERGE:
                continue
            if (key.tag, key.value) in seen:
                raise ComposerError(None, None, f"`{key.value}` occurs here a second time", key.start_mark)
            seen.add((key.tag, key.value))
        return node


QuickLoader: type[yaml.SafeLoader] = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
"""Loads YAML with the library libyaml if it is available, which takes a tenth of the time."""


def read_shipped(path: Path, loader: type[yaml.SafeLoader] = QuickLoader) -> Any:
    """Read a YAML file that comes with this release. It is not checked strictly, because our tests find its errors."""
    return yaml.load(path.read_bytes(), loader)  # noqa: S506 - it is a safe one


def read(path: Path, loader: type[StrictLoader] = StrictLoader, content: bytes | None = None) -> Any:
    """Read a YAML file that people have written. Raise `ValueError` with the line of the error, also if the file cannot
    be read. An upload has its `content`, and `path` only names it."""
    try:
        text = decode(path.read_bytes() if content is None else content)
        return yaml.load(typed.characters(text), loader)  # noqa: S506 - it is a safe one
    except OSError as error:
        raise ValueError(f"{path}: {error.strerror}") from error
    except UnicodeDecodeError as error:
        raise ValueError(f"{path}: it is not text in UTF-8 or GB 18030") from error
    except RecursionError as error:
        raise ValueError(f"{path}: it is nested too deeply") from error
    except yaml.MarkedYAMLError as error:
        line = f", line {error.problem_mark.line + 1}" if error.problem_mark else ""
        raise ValueError(f"{path}{line}: {error.problem or error.context}") from error
    except yaml.YAMLError as error:
        raise ValueError(f"{path}: {' '.join(str(error).split())}") from error
    except ValueError as error:
        # for example a date that does not exist
        raise ValueError(f"{path}: {error}") from error
