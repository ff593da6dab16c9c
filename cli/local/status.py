"""Makes the texts that `onehall status`, `env`, `up` and `run` print about a running platform."""

from __future__ import annotations

import os
import shlex
import sys
from urllib.parse import urlsplit

from chassis.config.demo_mode import get_command_prefix
from chassis.diagnostics.next_steps import command_here
from cli.common.i18n import display_width, translate
from cli.common.tables import Column, Record, print_list
from cli.local import monitoring, restarts
from cli.local.platform import Platform
from services.identity.demo import CASE_SYSTEM, CLIENT_SECRET, PARTICULARS

DEPARTMENT = "civil-affairs"
"""The department for whose client `list_exports` returns the settings."""

DEMO = """\
Demo accounts (local runs only), password onehall-demo:
  citizen, citizen2    citizens; ID numbers {citizen} and {citizen2}
  owner                represents a restaurant company
  clerk                works at the hall's counter
  officer              department civil-affairs
  officer2             department market-regulation
  officer3, officer4   departments medical-insurance, human-resources
  clerk2, officer5     like clerk and officer, but at a hall in Chengdu
  supervisor           for civil-affairs, and supervisor2 for human-resources
  officer6             landscaping: proposes; reviewer and signer act next
  editor               changes the services of civil-affairs
  operator, auditor    run and check the platform
  leader, leader2      read the report on the city, and on one district
"""


def run_summary(platform: Platform) -> str:
    """Return what `run` prints. With the progress lines above it, it fits a terminal of 30 lines."""
    lines = ["", translate("OneHall is running. Open {link}").format(link=_first_link(platform)), ""]
    if platform.is_demo:
        lines.append(_describe_accounts())
    if alerts := _find_alerts_url(platform):
        lines.append(translate("Alerts: {url}").format(url=alerts))
    if get_command_prefix():
        lines.append(translate("More URLs: {command}").format(command=f"{command_here('onehall')} status"))
    else:
        lines.append(translate("`make status` or `onehall status` shows more URLs, the logs and the settings."))
    lines.append(translate("Ctrl-C stops the platform."))
    lines += ["", _describe_first_step(platform)]
    return "\n".join(lines)


def startup_summary(platform: Platform) -> str:
    """Return what `up` prints. It leaves nothing to `status`, because scripts read its `export` lines."""
    parts = ["", translate("OneHall is running."), "", describe_details(platform)]
    if platform.is_demo:
        parts.append(_describe_accounts())
    # it comes last, because the first lines have scrolled out of a small terminal
    parts += [_describe_first_step(platform), ""]
    return "\n".join(parts)


def describe_details(platform: Platform) -> str:
    """Return the platform's URLs and folders, and for the demo the lines with which to try a department's client."""
    base = platform.environment["ONEHALL_BASE_URL"]
    lines = {
        "Pages": f"{base}/",
        "API": translate("{base}/developers  (the API's and the events' reference)").format(base=base),
        "Sign-in": f"{base}/.well-known/openid-configuration",
        "Emails": f"{platform.state.mail}/new",
        "Text messages": f"{platform.state.sms}",
        "Logs": f"{platform.state.log}/*.log",
        "Settings": translate("{file}  (written at each start; set your own in the shell)").format(
            file=platform.state.environment
        ),
    }
    if library := platform.environment.get("ONEHALL_DEMO_LIBRARY_URL"):
        lines["Second site"] = translate("{url}/  (the city library, with single sign-on)").format(url=library)
    if messages := platform.environment.get("ONEHALL_DEMO_MESSAGES_URL"):
        lines["Sent messages"] = f"{messages}/"
    if alerts := _find_alerts_url(platform):
        lines["Alerts"] = alerts
    names = {name: translate(name) for name in lines}
    listing = "".join(
        f"  {names[name]}{' ' * (15 - display_width(names[name]))}{value}\n" for name, value in lines.items()
    )
    if not platform.is_demo:
        return listing
    return f"{listing}\n{for_departments(platform)}{for_case_systems()}"


def _find_alerts_url(platform: Platform) -> str | None:
    if any(program.name == "prometheus" for program in platform.programs):
        return monitoring.alerts_url(platform.ports["prometheus"])
    return None


def _describe_accounts() -> str:
    return translate(DEMO).format(**{name: PARTICULARS[name].id_number for name in ("citizen", "citizen2")})


def _first_link(platform: Platform) -> str:
    base = platform.environment["ONEHALL_BASE_URL"]
    if platform.is_demo:
        return f"{base}/tour"
    return platform.first_operator_link or f"{base}/login/start"


def _describe_first_step(platform: Platform) -> str:
    link = _first_link(platform)
    if platform.is_demo:
        return translate("New here? Take the tour: {link}").format(link=link)
    if platform.first_operator_link is None:
        return translate("This platform has no demo data. Its operators sign in at {link}").format(link=link)
    use = translate(
        "This platform has no demo data, and no operator yet. Open this link to create one. It works once, for 24 "
        "hours:"
    )
    return f"{use}\n  {link}"


def list_exports(platform: Platform) -> list[str]:
    """Return `export` lines for the variables that `departments.options` reads. Only the demo has a known client."""
    broker = urlsplit(platform.environment["ONEHALL_SUBSCRIBER_AMQP_URI"])
    _, _, server = broker.netloc.rpartition("@")
    values = {
        "ONEHALL_ISSUER": platform.environment["ONEHALL_BASE_URL"],
        "ONEHALL_AMQP_URI": broker._replace(netloc=server).geturl(),
    }
    if platform.is_demo:
        values["ONEHALL_CLIENT_ID"] = f"dept-{DEPARTMENT}"
        values["ONEHALL_CLIENT_SECRET"] = CLIENT_SECRET
    return [f"export {name}={shlex.quote(value)}" for name, value in values.items()]


def for_departments(platform: Platform) -> str:
    """Return lines to paste into a shell, to try a department's client."""
    lines = list_exports(platform)
    lines.append(f"{command_here('onehall-trigger')} case.submitted")
    lines.append(f"{command_here('onehall-subscribe')} --department {DEPARTMENT}")
    if urlsplit(platform.environment["ONEHALL_SUBSCRIBER_AMQP_URI"]).username:
        advice = translate(
            "# if your own broker refuses the platform's tokens, use ONEHALL_SUBSCRIBER_AMQP_URI from {file}, and unset"
            " the issuer and the client"
        )
        lines.insert(0, advice.format(file=platform.state.environment))
    listing = "".join(f"  {line}\n" for line in lines)
    use = translate(
        "To see what a department's program gets (docs/integrate/events-python.md, for JavaScript "
        "docs/integrate/events-javascript.md), paste these lines:"
    )
    return f"{use}\n{listing}"


def for_case_systems() -> str:
    """Return the line that starts the sample of a department's own case system. It needs the settings that
    `for_departments` gives."""
    python = shlex.quote(os.path.relpath(sys.executable))
    command = f"ONEHALL_CLIENT_ID={CASE_SYSTEM} {python} -m onehall.departments.sample run"
    if prefix := get_command_prefix():
        command = f"{prefix} env {command}"
    use = translate(
        "With the same settings you can work on cases in a system of your own (docs/integrate/case-system.md):"
    )
    return f"{use}\n  {command}\n"


def notes(platform: Platform) -> list[str]:
    """Return a line for each process that has ended by itself, and one for each queue or table in which events or
    messages wait."""
    from chassis.diagnostics import process_status  # they load slowly, and a start does not need them
    from cli.commands import queues  # they load slowly, and a start does not need them

    ended = restarts.find(platform.state.log / "supervisord.log")
    found = [
        f"ended by itself: {name}, {_often(len(times))}, last at {times[-1]}; read {platform.state.log / name}.log"
        for name, times in ended.items()
    ]
    return found + [f"waiting: {each}" for each in queues.waiting(process_status.poll_local(platform.ports))]


def _often(count: int) -> str:
    return "once" if count == 1 else f"{count} times"


def print_processes(platform: Platform, *, as_json: bool) -> bool:
    """Print the state of each process. Return whether all are healthy."""
    states = platform.states()
    processes = [
        {
            "process": program.name,
            "state": states[program.name]["statename"].lower(),
            "pid": states[program.name]["pid"] or None,
            "port": program.port,
            "is_healthy": platform.is_ready(program),
            "log": str(platform.log_of(program)),
        }
        for program in platform.programs
    ]
    columns = (
        Column("PROCESS", "process"),
        Column("STATE", "state"),
        Column("PID", "pid"),
        Column("PORT", "port"),
        Column("HEALTH", _describe_health, wraps=True),
    )
    print_list(processes, columns, as_json=as_json, empty="")
    return all(process["is_healthy"] for process in processes)


def _describe_health(process: Record) -> str:
    return "healthy" if process["is_healthy"] else f"NOT HEALTHY, read {process['log']}"
