import { once } from "node:events";
import { createServer } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { poll } from "../../src/runtime/poll.js";
import type { ServerIdentity } from "./actions/images/certificates.js";

/** An alert as the webhook received it. */
export interface Notification {
  readonly status: "firing" | "resolved";
  /** The alert's name and the service, quorum, server or channel that it is about. */
  readonly subject: string;
}

/** A running webhook for Alertmanager. */
export interface AlertReceiver {
  readonly url: string;
  /** The Alertmanager configuration that sends all alerts here. */
  readonly config: object;
  readonly received: readonly Notification[];
  /** @returns the seconds until the alert had this status. @throws Error after `seconds` */
  waitFor(status: Notification["status"], subject: string, seconds: number): Promise<number>;
  /** @returns whether the watchdog has arrived, after two minutes at most */
  waitForWatchdog(): Promise<boolean>;
  close(): void;
}

/** Listens on a free port. @param identity the TLS certificate. Default: plain HTTP */
export async function startAlertReceiver(address: string, identity?: ServerIdentity): Promise<AlertReceiver> {
  const received: Notification[] = [];
  let watchdogs = 0;
  const receiver = identity
    ? createTlsServer({ cert: identity.certificate, key: identity.key })
    : createServer();
  receiver.on("request", async (request, response) => {
    const { alerts } = JSON.parse(await text(request));
    if (request.url === "/watchdog") watchdogs += 1;
    else
      for (const { status, labels } of alerts) {
        const subject = [labels.alertname, labels.service ?? labels.quorum ?? labels.server ?? labels.channel]
          .filter(Boolean)
          .join(" ");
        // Each notification repeats the alerts of its group.
        if ((received.findLast((one) => one.subject === subject)?.status ?? "resolved") !== status)
          received.push({ status, subject });
      }
    response.end();
  });
  await once(receiver.listen(0, address), "listening");
  const url = `${identity ? "https" : "http"}://${address}:${(receiver.address() as AddressInfo).port}`;
  const waitFor = async (status: Notification["status"], subject: string, seconds: number) => {
    const begun = Date.now();
    const arrived = await poll(
      { pauseMs: 500 },
      async () => received.findLast((one) => one.subject === subject)?.status === status,
      (found, elapsedMs) => found || elapsedMs > seconds * 1000,
    );
    if (!arrived)
      throw new Error(
        `${subject} is not ${status} after ${seconds} s; received: ${JSON.stringify(received)}`,
      );
    return Math.round((Date.now() - begun) / 1000);
  };
  return {
    url,
    config: {
      route: {
        receiver: "operators",
        group_interval: "10s",
        routes: [{ matchers: ['alertname="watchdog"'], receiver: "watchdog" }],
      },
      receivers: ["operators", "watchdog"].map((name) => ({
        name,
        webhook_configs: [{ url: `${url}/${name}` }],
      })),
    },
    received,
    waitFor,
    waitForWatchdog: () =>
      poll(
        { pauseMs: 1000 },
        async () => watchdogs > 0,
        (found, elapsedMs) => found || elapsedMs > 120_000,
      ),
    close() {
      receiver.close();
      receiver.closeAllConnections();
    },
  };
}
