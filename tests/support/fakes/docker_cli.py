"""A fake of the command `docker` for scripts that run something in containers. It runs the same commands on this
machine.

Files that are at fixed paths in a container are in the folder `STAND_IN` instead.
"""

import os
import shlex
import subprocess
import sys
from pathlib import Path

folder = Path(os.environ["STAND_IN"])
path_map = {
    "/files": str(folder / "files"),
    "/tmp/copy": str(folder / "copy"),  # noqa: S108 - in a container
    "/var/lib/rabbitmq": str(folder / "broker"),
}


def run(command: list[str]) -> int:
    for container_path, ours in path_map.items():
        command = [word.replace(container_path, ours) for word in command]
    return subprocess.run(command, check=False).returncode


def start_server() -> int:
    data, owner = os.environ["PGDATA"], shlex.split(os.environ["AS"])
    if owner:
        subprocess.run(["chown", "-R", "nobody", data], check=True)
    options = f"-p {os.environ['PORT_AFTERWARDS']} -h 127.0.0.1 -k ''"
    start = ["pg_ctl", "-s", "-w", "-D", data, "-l", "/dev/null", "-o", options, "start"]
    return subprocess.run([*owner, *start], stdout=subprocess.DEVNULL, check=False).returncode


match sys.argv[1:]:
    case ["compose", "exec", "-T", _, *command]:
        port = os.environ["PORT_AFTERWARDS" if (folder / "is-restored").exists() else "PGPORT"]
        os.environ["PGPORT"] = port
        sys.exit(run(command))
    case ["compose", "run", "--rm", "--no-deps", "-T", "--entrypoint", program, _, *arguments]:
        sys.exit(run([program, *arguments]))
    case ["compose", "up", "--wait", "postgres"]:
        (folder / "is-restored").touch()
        sys.exit(start_server())
    case docker_arguments:
        with (folder / "asked").open("a") as note:
            note.write(f"{shlex.join(docker_arguments)}\n")
