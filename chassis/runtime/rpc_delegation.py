"""Shortcuts for RPC methods: a service exposes a use case with one line in its class, if there is nothing to do but to
pass the call on."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import dataclass
from functools import update_wrapper
from typing import Concatenate

from chassis.runtime.rpc import rpc


@dataclass(frozen=True)
class RpcWith[Base, Context]:
    """Makes RPC methods that only pass a call on to a use case.

    `open` opens what the use cases of a service take first, such as a transaction. What the gateway has sent follows,
    so the parameters of the use case are those of the RPC. The base class of the service's entrypoints says once
    `rpc_in_transaction = RpcWith(CasesBase.transaction)`, and a class then has a line for each use case:

        get_standard_text = rpc_in_transaction(queries.get_text)
    """

    open: Callable[[Base], AbstractContextManager[Context]]

    def __call__[**Params, Result](
        self, use_case: Callable[Concatenate[Context, Params], Result]
    ) -> Callable[Concatenate[Base, Params], Result]:
        def method(service: Base, /, *args: Params.args, **kwargs: Params.kwargs) -> Result:
            with self.open(service) as context:
                return use_case(context, *args, **kwargs)

        # Nameko compares each call with the signature, which is then the one of the use case
        update_wrapper(method, use_case)
        return rpc(method)
