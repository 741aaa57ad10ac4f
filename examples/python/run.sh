#!/bin/sh
# Installs the SDK in .venv, and runs the example until Ctrl-C.
set -eu
cd "$(dirname "$0")"
[ -x .venv/bin/pip ] || python3 -m venv .venv
.venv/bin/pip install --quiet --disable-pip-version-check --requirement requirements.txt
exec .venv/bin/python -u main.py
