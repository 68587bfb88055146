/** Runs Debian's Alertmanager with its planned arguments, environment and files, and receivers on loopback. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer as createHttpsServer } from "node:https";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { TLSSocket } from "node:tls";
import { afterAll, assert, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { ensureCurrentPackage } from "../../dev/lab/current-packages.js";
import { readReceiverCa } from "../../src/artifacts/ca-files.js";
import {
  alertmanagerIn,
  notificationFindings,
  sendTestAlert,
} from "../../src/operations/inspect/notifications.js";
import { run } from "../../src/runtime/process.js";
import type { Runtime } from "../../src/runtime/runtime.js";
import { withAlertmanagerDefaults } from "../../src/topology/plan/monitoring/alertmanager.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { referenceStack, settingsOf } from "../support/topology/stack.js";

vi.setConfig({ testTimeout: 120_000 });
const folder = mkdtempSync(join(tmpdir(), "consortium-notifications-test-"));
let unpacked = "";
beforeAll(async () => {
  unpacked = await ensureCurrentPackage("prometheus-alertmanager", () => {});
  const issue = "req -x509 -newkey ed25519 -nodes -subj /CN=ca -addext subjectAltName=IP:127.0.0.1";
  await run(["openssl", ...issue.split(" "), "-keyout", "ca.key", "-out", "ca.pem"], { cwd: folder });
}, 300_000);
afterAll(() => rmSync(folder, { recursive: true }));

const tls = () => ({ cert: readFileSync(join(folder, "ca.pem")), key: readFileSync(join(folder, "ca.key")) });

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** A stub of a mail server with STARTTLS. */
function serveSmtp(socket: Socket): Socket {
  let isMessage = false;
  return socket
    .on("error", () => {})
    .on("data", (data) => {
      const text = String(data);
      if (isMessage && !text.endsWith("\r\n.\r\n")) return;
      isMessage = text.startsWith("DATA");
      if (text.startsWith("STARTTLS"))
        socket.write("220 ok\r\n", () => serveSmtp(new TLSSocket(socket, { isServer: true, ...tls() })));
      else
        socket.write(
          isMessage ? "354 ok\r\n" : text.startsWith("QUIT") ? "221 ok\r\n" : "250-ok\r\n250 STARTTLS\r\n",
        );
    });
}

/** @param webhook its response; with the status 0, it sends none */
async function deploy(webhook: { status: number }, own: { caFile?: string }) {
  const https = createHttpsServer(
    tls(),
    ({ url }, response) => webhook.status && response.writeHead(webhook.status).end(url),
  );
  const smarthost = await listen(createServer((socket) => serveSmtp(socket).write("220 ok\r\n")));
  const operators = {
    name: "on call",
    webhook_configs: [{ url: `https://${await listen(https)}/SECRET` }],
    email_configs: [
      {
        smarthost,
        from: "a@example.com",
        to: "b@example.com",
      },
    ],
  };
  const route = { receiver: "on call", group_wait: "0s", group_interval: "10s" };
  const alertmanagerConfig = JSON.stringify({ route, receivers: [operators] });
  const settings = settingsOf({
    ...referenceStack(),
    monitoring: { server: "p1", alertmanagerConfig, ...own },
  });
  const plan = planNetwork(settings, { stack: "dev", ...readReceiverCa(settings, folder) });
  const service = alertmanagerIn(plan.services);
  assert(service);

  const root = mkdtempSync(join(folder, "container-"));
  const local = (text: string) => text.replace(/\/etc\/consortium|\/data/, root).replace(/:9093$/, ":0");
  for (const { path, source } of service.files)
    writeFileSync(
      local(path),
      source.kind === "text" ? source.text : withAlertmanagerDefaults(alertmanagerConfig),
    );
  const env = Object.fromEntries(
    Object.entries(service.env).map(([name, value]) => [name, local(String(value))]),
  );
  // Debian's build reads its templates from /usr/share.
  const script = 'mount --bind "$0/usr/share" /usr/share && exec "$0/usr/bin/prometheus-alertmanager" "$@"';
  const child = spawn("unshare", ["--mount", "sh", "-c", script, unpacked, ...service.command.map(local)], {
    env,
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  let log = "";
  child.stderr.on("data", (text) => {
    log += text;
  });
  const listening = /Listening on" address=127.0.0.1:(\d+)/;
  await vi.waitFor(() => expect(log).toMatch(listening), 30_000);
  const handle = {
    dial: async () => connect(Number(listening.exec(log)?.[1]), "127.0.0.1"),
    searchLog: async () => log,
  };
  const runtime = { to: async () => handle } as unknown as Runtime;
  return {
    send: (alertname: string) => sendTestAlert(plan, service, { alertname }, runtime),
    status: () => notificationFindings(plan, [service], runtime),
  };
}

const email = { integration: "on call/email[0]" };
const webhook = { integration: "on call/webhook[0]" };

test("without caFile, receivers with a private CA are reported with that remedy", async () => {
  const { send, status } = await deploy({ status: 200 }, {});
  const failure = "its certificate has an unknown CA; set monitoring.caFile";
  expect(await status()).toEqual([]);
  expect(await send("first")).toEqual([
    { ...email, failure },
    { ...webhook, failure },
  ]);
  expect(await status()).toHaveLength(2);
});

test.each([
  [500, "HTTP 500"],
  [403, "HTTP 403"],
  [0, "no response"],
])(
  "a webhook with the status %i is reported as %s, until a notification is delivered",
  async (code, failure) => {
    const receiver = { status: code };
    const { send, status } = await deploy(receiver, { caFile: "ca.pem" });
    expect(await send("first")).toEqual([email, { ...webhook, failure }]);
    expect(await status()).toEqual([
      {
        level: "bad",
        subject: "receiver on call/webhook[0]",
        message: `the last notification failed: ${failure}`,
        alarm: "notification-failed",
      },
    ]);
    receiver.status = 200;
    expect(await send("second")).toEqual([email, webhook]);
    expect(await status()).toEqual([]);
  },
);

test("an alert that is discarded has no delivery", async () => {
  const { send } = await deploy({ status: 200 }, {});
  expect(await send("watchdog")).toEqual([]);
});
