"""Removes everything that up.py created. The environment variable BENCH_STACK names the stack."""

import os
import shlex

from pyinfra.operations import server
from recipe import SCRIPT

server.shell(
    name="remove containers, volumes and networks",
    commands=[f"bash -s remove {shlex.quote(os.environ['BENCH_STACK'])}"],
    _stdin=SCRIPT,
)
