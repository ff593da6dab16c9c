"""Parses the broker's URL for pika. It is apart from `amqp_tls`, so that the sender of webhooks need not load pika."""

from __future__ import annotations

import pika

from chassis.net.amqp_tls import broker_authorities


def parse_amqp_uri(amqp_uri: str) -> pika.URLParameters:
    parameters = pika.URLParameters(amqp_uri)
    if parameters.ssl_options is not None and "ssl_options=" not in amqp_uri:
        parameters.ssl_options = pika.SSLOptions(broker_authorities())
    return parameters
