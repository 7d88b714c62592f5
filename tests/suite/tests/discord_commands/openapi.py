"""openapi.py DESCRIPTION EXCHANGES: checks the recorded requests and answers of the fake Discord against Discord's OpenAPI description."""

import json
import re
import sys
from pathlib import Path

from jsonschema import Draft202012Validator

description, exchanges = (json.loads(Path(name).read_text()) for name in sys.argv[1:])


def template(path):
    """Of several that match, the one with the fewest variables is meant."""
    matching = [known for known in description["paths"] if re.fullmatch(re.sub(r"\{\w+\}", "[^/]+", known), path)]
    return min(matching, key=lambda known: known.count("{"))


def mistakes(part, body):
    schema = {**part["content"]["application/json"]["schema"], "components": description["components"]}
    errors = Draft202012Validator(schema).iter_errors(body)
    return [f"{one.json_path}: {one.message[:200]}" for error in errors for one in error.context or [error]]


operations, found = set(), []
for exchange in exchanges:
    name = (exchange["method"].lower(), template(exchange["path"]))
    operation = description["paths"][name[1]][name[0]]
    operations.add(name)

    if exchange["request"] is not None:
        found += [f"request of {name}: {text}" for text in mistakes(operation["requestBody"], exchange["request"])]
    answer = operation["responses"][str(exchange["status"])]
    if exchange["response"] is not None:
        found += [f"answer of {name}: {text}" for text in mistakes(answer, exchange["response"])]

if found:
    sys.exit("\n".join(sorted(set(found))))
print(f"{len(operations)} operations follow the description")
