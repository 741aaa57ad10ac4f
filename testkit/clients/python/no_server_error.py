"""Sends what Schemathesis derives from a node's OpenAPI document, and fails on an answer of 500.

SchemathesisTest runs this file with pytest, and sets NODE, SEED and CASES.
"""

import os
import re
from collections import Counter
from collections.abc import Mapping
from pathlib import Path
from random import Random

import hypothesis
import pytest
import requests
import schemathesis

import realistic

# Generated addresses make the node connect to them, so no route may lead anywhere.
ROUTES = Path("/proc/net/route").read_text().splitlines()[1:]
ROUTES_V6 = Path("/proc/net/ipv6_route").read_text().splitlines()
if ROUTES or any(route.split()[-1] != "lo" for route in ROUTES_V6):
    raise RuntimeError("runs only in a network namespace that has loopback alone")

BASE = f"http://{os.environ['NODE']}/nacos"
SEED = int(os.environ["SEED"])
ADMIN = {"username": "nacos", "password": "password of the administrator"}
ANSWER_SECONDS = 120

# Operations that can shut out later requests, or silence the log, run after all others.
LAST = r"/(switches|capacity|log|raft|lookup|leave|form|nodes|accept-loss|write-back)$"

# These answer when something changes, so they are abandoned after a moment.
WAITING = r"/configs/listener$|/events$"
WAITING_SECONDS = 0.2

PARTS = {"query": "query", "header": "headers", "path": "path_parameters"}

session = requests.Session()
session.trust_env = False  # no proxy

# Counts the answers to one operation; only refusals there call for more realistic values.
statuses = Counter()


def call(method, path, headers=None, **query):
    url = BASE + path
    return session.request(method, url, params=query, headers=headers, timeout=ANSWER_SECONDS)


def log_in():
    session.headers.pop("Authorization", None)
    login = call("POST", "/v1/auth/login", **ADMIN)
    login.raise_for_status()
    session.headers["Authorization"] = "Bearer " + login.json()["accessToken"]


def load():
    call("POST", "/v1/auth/users/admin", **ADMIN)
    log_in()
    for response in realistic.create_state(call):
        response.raise_for_status()
    document = call("GET", "/openapi.json")
    document.raise_for_status()
    config = schemathesis.Config.from_dict(
        {
            "seed": SEED,
            "base-url": BASE,
            "generation": {
                "max-examples": int(os.environ["CASES"]),
                "with-security-parameters": False,
                "database": "none",
            },
            # Another method on a path is another operation, which would run out of its turn.
            "phases": {"coverage": {"unexpected-methods": []}},
        }
    )
    return schemathesis.openapi.from_dict(document.json(), config=config)


schema = load()
patient = hypothesis.settings(deadline=None, suppress_health_check=list(hypothesis.HealthCheck))


@pytest.fixture(autouse=True)
def state(request):
    """Creates again what the last operation has removed, and checks that the login holds."""
    realistic.create_state(call)
    statuses.clear()
    yield
    with open("statuses.txt", "a") as file:
        print(request.node.name, dict(sorted(statuses.items())), file=file)
    call("GET", "/v3/auth/user/list", pageNo=1, pageSize=1).raise_for_status()


@schema.exclude(path_regex=LAST).parametrize()
@patient
def test_first(case):
    check(case)


@schema.include(path_regex=LAST).parametrize()
@patient
def test_last(case):
    check(case)


def check(case):
    """Sends the generated request, and then some that have realistic values in it."""
    send(case)
    # Depends on the case alone, so that Hypothesis can repeat and shrink a failure.
    random = Random(ascii((SEED, case.operation.label, case.query, case.body)))
    parts = declared(case)
    generated = {part: getattr(case, part) for part in parts}
    for _ in range(2 if parts else 0):
        for part, names in parts.items():
            setattr(case, part, mixed(part, generated[part], names, random))
        send(case)
    for part, value in generated.items():
        setattr(case, part, value)


def declared(case):
    """Returns the names in each part of a request, with whether they are required."""
    definition = case.operation.definition.raw
    parts = {}
    for one in definition.get("parameters", []):
        parts.setdefault(PARTS[one["in"]], {})[one["name"]] = one.get("required", False)
    bodies = definition.get("requestBody", {}).get("content", {})
    body = bodies.get(case.media_type, {}).get("schema", {})
    body = body.get("items", body)
    for name in body.get("properties", {}):
        parts.setdefault("body", {})[name] = name in body.get("required", [])
    return parts


def mixed(part, generated, names, random):
    if isinstance(generated, list):
        return [mixed(part, item, names, random) for item in generated]
    if not isinstance(generated, Mapping):
        return generated
    mix = realistic.mixed(generated, names, random)
    return {name: str(value) for name, value in mix.items()} if part == "headers" else mix


def send(case):
    __tracebackhide__ = True
    waits = re.search(WAITING, case.path)
    try:
        response = case.call(
            session=session,
            timeout=WAITING_SECONDS if waits else ANSWER_SECONDS,
            allow_redirects=False,
        )
    except requests.RequestException:
        if waits:
            return
        raise
    statuses[response.status_code] += 1
    if case.path.endswith("/logout"):
        log_in()  # a logout ends the token
    if response.status_code == 500:
        request = response.request
        raise AssertionError(f"{request.method} {request.url} {request.body!r}: {response.text}")
