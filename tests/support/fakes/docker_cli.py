"""A fake of the command `docker` for scripts that run something in containers. It runs the same commands on this
machine.

Files that are at fixed paths in a container are in the folder `STAND_IN` instead.
"""

import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path
from urllib.parse import quote

folder = Path(os.environ["STAND_IN"])
path_map = {
    "/files": str(folder / "files"),
    "/tmp/copy": str(folder / "copy"),  # noqa: S108 - in a container
    "/var/lib/rabbitmq": str(folder / "broker"),
    "/onehall/rabbitmq.sh": str(Path.cwd() / "deploy/compose/rabbitmq.sh"),
}


def run(command: list[str]) -> int:
    if (folder / "is-restored").exists():
        os.environ["PGPORT"] = os.environ["PORT_AFTERWARDS"]
    for service in ("identity", "cases", "notify", "rating"):
        password = quote(os.environ[f"ONEHALL_{service.upper()}_DATABASE_PASSWORD"])
        url = f"postgresql://{service}:{password}@127.0.0.1:{os.environ['PGPORT']}/{service}"
        os.environ[f"ONEHALL_{service.upper()}_DATABASE_URL"] = url
    for container_path, ours in path_map.items():
        command = [word.replace(container_path, ours) for word in command]
    try:
        # not in the installation, whose folder `cli` has no code
        return subprocess.run(command, cwd="/", check=False).returncode
    finally:
        if any(str(folder / "copy") in word for word in command):
            shutil.rmtree(folder / "copy", ignore_errors=True)


def control_server(*arguments: str) -> int:
    command = [*shlex.split(os.environ["AS"]), "pg_ctl", "-s", "-w", *arguments]
    return subprocess.run(command, cwd="/", stdout=subprocess.DEVNULL, check=False).returncode


def is_server_running() -> bool:
    return Path(os.environ["PGDATA"], "postmaster.pid").exists()


def start_server() -> int:
    if is_server_running():
        return 0
    return control_server("-l", "/dev/null", "-o", f"-p {os.environ['PORT_AFTERWARDS']} -h 127.0.0.1 -k ''", "start")


match sys.argv[1:]:
    case ["compose", "exec", "-T", service, *_] if service == os.environ.get("STOPPED_SERVICE"):
        sys.exit(f'service "{service}" is not running')
    case ["compose", "exec", "-T", _, *command]:
        sys.exit(run(command))
    case ["compose", "run", "--rm", "--no-deps", "-T", "--entrypoint", program, _, *arguments]:
        sys.exit(run([program, *arguments]))
    case ["compose", "run", "--rm", "--no-deps", "-T", "onehall", *arguments]:
        sys.exit(run(["onehall", *arguments]))
    case ["compose", "up", "--wait", "postgres"] | ["compose", "up", "--wait", "--no-recreate", "postgres"]:
        (folder / "is-restored").touch()
        sys.exit(start_server())
    case ["compose", "ps", "--all", "--quiet"]:
        print(os.environ.get("CONTAINERS_LEFT", ""))
    case ["compose", "ps", "--quiet"] | ["compose", "ps", "--all", "--quiet", _] | ["compose", "config", "--quiet"]:
        pass
    case ["inspect", "--format", _, _]:
        print(os.environ.get("STARTED_IN", Path.cwd()))
    case docker_arguments:
        with (folder / "asked").open("a") as note:
            note.write(f"{shlex.join(docker_arguments)}\n")
        if docker_arguments[:2] == ["compose", "down"] and is_server_running():
            sys.exit(control_server("-m", "fast", "stop"))
        if docker_arguments[:2] == ["compose", "down"] and "CONTAINERS_LEFT" in os.environ:
            sys.exit("error while removing network: it has active endpoints")
