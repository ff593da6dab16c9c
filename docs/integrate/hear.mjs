// Reads the queue of a subscription. events-javascript.md says how to use it.
import { appendFileSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import amqp from "amqplib";

const { ONEHALL_ISSUER, ONEHALL_AMQP_URI, ONEHALL_CLIENT_ID: id, ONEHALL_CLIENT_SECRET: secret } = process.env;
const authorization = `Basic ${btoa([id, secret].map(encodeURIComponent).join(":"))}`;
const tokenRequest = { grant_type: "client_credentials", scope: "events", resource: "urn:onehall:rabbitmq" };
const pauses = [1, 5, 15, 60]; // seconds until a handler that failed is called again

export class TryLater extends Error {} // a handler throws it while something that it needs is down

async function fetchJson(url, options) {
  const response = await fetch(url, { redirect: "error", signal: AbortSignal.timeout(5_000), ...options });
  if (!response.ok) throw new Error(`${url} returned ${response.status}: ${await response.text()}`);
  return response.json();
}

async function fetchToken() {
  const { token_endpoint } = await fetchJson(`${ONEHALL_ISSUER}/.well-known/openid-configuration`);
  return fetchJson(token_endpoint, { method: "POST", headers: { authorization }, body: new URLSearchParams(tokenRequest) });
}

export async function hear(queue, handle, file = `${queue}.handled`) {
  const handled = new Set(readFileSync(file, { encoding: "utf8", flag: "a+" }).split("\n").slice(-100_000));
  const stop = new AbortController();
  for (const name of ["SIGTERM", "SIGINT"]) process.once(name, () => stop.abort());
  const pause = (seconds) => sleep(seconds * 1000, true, { signal: stop.signal }).catch(() => false);
  let turn = Promise.resolve(); // events are handled one by one, even if a new connection brings the next one
  let channel, token = await fetchToken(); // of the current connection

  async function settle(from, message) {
    const event = JSON.parse(message.content);
    const key = [event.source, event.id, message.properties.headers?.["onehall-replay"]].join(" ");
    for (let failures = 0; !handled.has(key); ) {
      if (stop.signal.aborted || from !== channel) return; // it was not acknowledged, so it comes again
      try {
        await handle(event, key);
        handled.add(key);
        appendFileSync(file, `${key}\n`);
      } catch (error) {
        console.error(event.type, event.id, error);
        if (!(error instanceof TryLater) && ++failures > pauses.length) throw error;
        await pause(pauses[failures - 1] ?? 10);
      }
    }
    from.ack(message);
  }

  function take(message) {
    const from = channel;
    if (!message) return from.close().catch(() => {}); // the broker has cancelled the consumer
    // a message that cannot be parsed, or fails at each attempt, becomes a dead letter
    const deadLetter = (error) => (console.error("dead letter:", error.message), from.nack(message, false, false));
    turn = turn.then(() => settle(from, message)).catch(deadLetter).catch(() => {});
  }

  async function setup(connection) {
    channel = await connection.createChannel();
    channel.on("error", console.error).once("close", () => ((channel = undefined), connection.close().catch(() => {})));
    await channel.prefetch(1);
    await channel.consume(queue, take);
  }

  const credentials = { mechanism: "PLAIN", response: () => Buffer.from(`\0${id}\0${token.access_token}`) };
  const options = { credentials, recovery: { setup, initialMaxRetries: 0 }, timeout: 10_000 };
  const bus = await amqp.connect(ONEHALL_AMQP_URI, options);
  for (const name of ["error", "disconnect", "connect-failed"]) bus.on(name, console.error);
  for (let number = 1; await pause(token.expires_in / 3); number += 1) {
    token = await fetchToken().catch((error) => (console.error(error), token)); // the old one is still valid
    bus.updateSecret(Buffer.from(token.access_token), "renewed before its end")
      .then(() => channel.consume(queue, take, { consumerTag: `renewal ${number}` }))
      .then(() => channel.cancel(`renewal ${number - 1}`))
      .catch(() => {}); // if the connection was lost, the next one begins with the new token
  }
  await turn.then(() => channel?.close()).catch(() => {}); // the channel sends the last acknowledgement first
  await bus.close();
}
