"""A command `docker` for the shipped scripts, which passes their requests on to the emulator.

The emulator responds with a command line. `docker` runs it itself, so that the container gets the script's pipes.
"""

from __future__ import annotations

import sys
import threading
from pathlib import Path
from xmlrpc.server import SimpleXMLRPCServer

from tests.compose import project
from tests.compose.compose_emulator import Composed, Failed

_CLIENT = """#!{python} -S
import subprocess, sys, xmlrpc.client
emulator = xmlrpc.client.ServerProxy("http://127.0.0.1:{port}")
sys.exit(subprocess.call(emulator.docker(sys.argv[1:])))
"""


def install(folder: Path, composed: Composed, env_file: Path) -> None:
    """Put `docker` into this new folder. Call this only inside `in_a_machine`, whose ports nobody else can reach."""

    def docker(arguments: list[str]) -> list[str]:
        variables = project.read_variables(env_file)
        match [word for word in arguments if word not in ("-T", "--no-deps", "--build")]:
            case ["compose", "exec", name, *command]:
                return composed.exec_command(name, command)
            case ["compose", "run", "--rm", "--entrypoint", program, name, *rest]:
                return composed.run_command(name, rest, variables, entrypoint=program)
            case ["compose", "run", "--rm", name, *rest]:
                return composed.run_command(name, rest, variables)
            case ["compose", "up", "--wait", *names]:
                composed.up(variables, only=names)
            case ["compose", "down"]:
                composed.down()
            case _:
                raise Failed(f"not emulated: {arguments}")
        return ["true"]

    server = SimpleXMLRPCServer(("127.0.0.1", 0), logRequests=False)
    server.register_function(docker)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    folder.mkdir()
    (folder / "docker").write_text(_CLIENT.format(python=sys.executable, port=server.server_address[1]))
    (folder / "docker").chmod(0o755)
