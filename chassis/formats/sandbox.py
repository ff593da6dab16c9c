"""The sandbox: takes from the current process, for good, everything that decoding a file does not need. It needs no
privileges.

Two features of Linux do this. seccomp allows only the system calls for computing, for reading files and for using the
pipes that are open: there is no network, no writing, no other program and no access to other processes. Landlock limits
which files can be read to code and fonts.

We cannot use bubblewrap, because Docker and Kubernetes forbid its namespaces by default.
"""

from __future__ import annotations

import ctypes
import errno
import fcntl
import os
import sys
import sysconfig
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from landlock import FSAccess, Ruleset

from chassis.util.libheif import DPKG_STATUS

SECCOMP: Final = "seccomp"
LANDLOCK: Final = "Landlock"
FEATURES: Final = frozenset((SECCOMP, LANDLOCK))

_OUR_CODE: Final = ("gateway", "chassis", "onehall")
"""These packages are readable, but not the folder around them: in a checkout it has `.env` and the data in `var/`."""
_SYSTEM_PATHS: Final = (
    *("/lib", "/lib64", "/usr/lib", "/usr/lib64", "/usr/local/lib", "/usr/local/lib64", "/etc/ld.so.cache"),
    *("/usr/share/fonts", "/usr/local/share/fonts", str(DPKG_STATUS)),
)

_SYSCALLS: Final = (
    *("read", "readv", "pread64", "write", "writev", "lseek", "close", "getdents64", "getcwd"),
    *("stat", "lstat", "fstat", "newfstatat", "statx", "access", "faccessat", "faccessat2", "readlink", "readlinkat"),
    *("brk", "mmap", "munmap", "mremap", "mprotect", "madvise"),
    *("futex", "set_robust_list", "rseq", "sched_getaffinity", "sched_yield", "exit", "exit_group", "restart_syscall"),
    *("rt_sigaction", "rt_sigprocmask", "rt_sigreturn", "sigaltstack"),
    *("clock_gettime", "clock_getres", "clock_nanosleep", "gettimeofday", "time", "getrandom", "uname", "sysinfo"),
    *("getpid", "gettid", "getuid", "geteuid", "getgid", "getegid"),
)
"""The system calls that are allowed with any arguments."""

_WRITING: Final = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
_CLONE_THREAD: Final = 0x10000
_ALL_BITS: Final = 0xFFFF_FFFF

# from seccomp.h
_ALLOW: Final = 0x7FFF_0000
_FAIL_WITH: Final = 0x0005_0000
_MASKED_EQUAL: Final = 7


class _Condition(ctypes.Structure):
    """libseccomp's `scmp_arg_cmp`: the argument with this index, masked, has this value."""

    _fields_ = (
        ("index", ctypes.c_uint),
        ("operator", ctypes.c_int),
        ("mask", ctypes.c_uint64),
        ("value", ctypes.c_uint64),
    )


def enter() -> list[str]:
    """Restrict this process, which must have only one thread. Return the names of the features that the system
    lacks."""
    missing = []
    # Landlock comes first, because seccomp forbids its system calls
    for feature, restrict in ((LANDLOCK, _restrict_files), (SECCOMP, _restrict_calls)):
        try:
            restrict()
        # the library for Landlock raises `ValueError` if it also cannot parse the kernel's version
        except OSError, ValueError:
            missing.append(feature)
    return missing


def _restrict_files() -> None:
    if sys.platform != "linux":
        raise OSError(errno.ENOSYS, "not Linux")
    rules = Ruleset()
    for path in filter(os.path.exists, _readable()):
        rules.allow(path, rules=FSAccess.READ_FILE | FSAccess.READ_DIR if path.is_dir() else FSAccess.READ_FILE)
    rules.apply()


def _readable() -> Iterator[Path]:
    yield from (Path(__file__).parents[2] / package for package in _OUR_CODE)
    yield from map(Path, _SYSTEM_PATHS)
    # a Python that is not the system's has its shared libraries beside its standard library
    yield Path(sysconfig.get_path("stdlib")).parent
    yield from (Path(folder) for folder in sys.path if folder.endswith(("site-packages", "dist-packages")))


def _restrict_calls() -> None:
    seccomp = ctypes.CDLL("libseccomp.so.2")
    seccomp.seccomp_init.restype = ctypes.c_void_p
    rules = ctypes.c_void_p(seccomp.seccomp_init(_FAIL_WITH | errno.EPERM))

    def add(action: int, call: str, *conditions: _Condition) -> None:
        number = seccomp.seccomp_syscall_resolve_name(call.encode())
        # a negative number is that of a call which this processor or this version of the library does not have
        if number >= 0:
            array = (_Condition * len(conditions))(*conditions)
            _require_success(seccomp.seccomp_rule_add_array(rules, action, number, len(array), array))

    for call in _SYSCALLS:
        add(_ALLOW, call)
    for call, index, mask, value in (
        ("open", 1, _WRITING, 0),
        ("openat", 2, _WRITING, 0),
        # threads, but no processes, which would each get the limits again
        ("clone", 0, _CLONE_THREAD, _CLONE_THREAD),
        # `abort` sends a signal to its own process
        ("tgkill", 0, _ALL_BITS, os.getpid()),
        # other commands could send signals to other processes, or lock files
        *(("fcntl", 1, _ALL_BITS, command) for command in (fcntl.F_GETFD, fcntl.F_SETFD, fcntl.F_GETFL)),
    ):
        add(_ALLOW, call, _Condition(index, _MASKED_EQUAL, mask, value))
    # a filter cannot read its flags. After this error, the C library uses `clone`
    add(_FAIL_WITH | errno.ENOSYS, "clone3")
    _require_success(seccomp.seccomp_load(rules))


def _require_success(result: int) -> None:
    if result < 0:
        raise OSError(-result, os.strerror(-result))
