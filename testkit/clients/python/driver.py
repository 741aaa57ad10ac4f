"""Test driver for the Nacos SDKs of Python. ../README.md describes the protocol.

usage: driver.py sync|async [key=value ...]
"""

import asyncio
import importlib
import logging
import os
import sys
import traceback
from urllib.parse import quote, unquote_plus


class Line:
    """Message with a verb and fields, which may repeat. A field that is None is left out."""

    def __init__(self, verb):
        self.verb = verb
        self.fields = []

    @staticmethod
    def parse(text):
        verb, *rest = text.split(" ")
        line = Line(verb)
        for part in rest:
            key, _, value = part.partition("=")
            line.add(unquote_plus(key), unquote_plus(value))
        return line

    def add(self, key, value):
        if value is not None:
            text = str(value).lower() if isinstance(value, bool) else str(value)
            self.fields.append((key, text))
        return self

    def all(self, key):
        return [value for name, value in self.fields if name == key]

    def get(self, key, absent=None):
        return next(iter(self.all(key)), absent)

    def need(self, key):
        found = self.all(key)
        if not found:
            raise ValueError(f"{self.verb} needs a field {key}")
        return found[0]

    def group(self):
        return self.get("group", "DEFAULT_GROUP")

    def instance(self):
        """Returns the fields of an instance, with the names that both SDKs use."""
        return {
            "ip": self.need("ip"),
            "port": int(self.need("port")),
            "weight": float(self.get("weight", "1")),
            "healthy": self.get("healthy", "true") == "true",
            "enabled": self.get("enabled", "true") == "true",
            "ephemeral": self.get("ephemeral", "true") == "true",
            "cluster_name": self.get("cluster", "DEFAULT"),
            "metadata": {k[5:]: v for k, v in self.fields if k.startswith("meta.")},
        }

    def add_instances(self, hosts):
        """Adds instances in the JSON structure of the server's responses."""
        self.add("count", len(hosts))
        for host in hosts:
            nested = Line("instance")
            for key in ("ip", "port", "healthy", "enabled", "ephemeral", "weight"):
                nested.add(key, host[key])
            nested.add("cluster", host["clusterName"]).add("service", host["serviceName"])
            nested.add("id", host["instanceId"])
            for key, value in host["metadata"].items():
                nested.add("meta." + key, value)
            self.add("instance", nested)
        return self

    def __str__(self):
        fields = [f" {quote(key, safe='')}={quote(value, safe='')}" for key, value in self.fields]
        return self.verb + "".join(fields)


def tell_instances(service, group, hosts):
    line = Line("event").add("kind", "instances").add("service", service).add("group", group)
    print(line.add_instances(hosts), flush=True)


def tell_content(data_id, group, content):
    line = Line("event").add("kind", "config").add("dataId", data_id).add("group", group)
    print(line.add("content", content or None), flush=True)


async def answer(client, command):
    """Executes a command. Failures are replies too: the test decides whether it expected them."""
    reply = Line("reply").add("id", command.need("id"))
    verb = getattr(client, command.verb.replace("-", "_"), None)
    if verb is None:
        return reply.add("ok", False).add("unable", True)
    try:
        result = verb(command, reply)
        if asyncio.iscoroutine(result):
            await result
        return reply.add("ok", True)
    except Exception as failure:  # noqa: BLE001 (every failure of an SDK is an answer)
        traceback.print_exc()
        return reply.add("ok", False).add("error", repr(failure))


async def main():
    kind, *options = sys.argv[1:]
    logging.basicConfig(stream=sys.stderr, level=logging.INFO, format="%(asctime)s %(message)s")
    module = importlib.import_module(f"{kind}_client")
    client = module.Client(dict(option.split("=", 1) for option in options))
    print(Line("event").add("kind", "ready"), flush=True)
    while text := await asyncio.to_thread(sys.stdin.readline):
        command = Line.parse(text.rstrip("\n"))
        print(await answer(client, command), flush=True)
        if command.verb == "exit":
            break
    os._exit(0)  # some threads of the SDKs would keep the process running


# The clients import this file. Without the entry in sys.modules it would be loaded twice.
if __name__ == "__main__":
    sys.modules["driver"] = sys.modules["__main__"]
    asyncio.run(main())
