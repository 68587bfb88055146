/** What a machine that routes to the pods of the lab's cluster can reach. The cluster's switch plays that machine. */

import { readdir, readFile } from "node:fs/promises";
import type { V1NetworkPolicy, V1Pod } from "@kubernetes/client-node";
import { kubectl } from "../../../dev/lab/kubernetes/kubectl.js";
import { findSwitch, switchName } from "../../../dev/lab/kubernetes/network.js";
import { run } from "../../../src/runtime/process.js";

/** Runs a script in the switch's network namespace. */
async function onSwitch(script: string, env: Readonly<Record<string, string>> = {}): Promise<string> {
  const found = await findSwitch();
  if (!found) throw new Error(`the cluster's ${switchName} is not running`);
  return run(["nsenter", `--net=/proc/${found.process}/ns/net`, "bash", "-c", script], { env });
}

const readOrEmpty = (path: string) => readFile(path, "utf8").catch(() => "");

/** Returns the path in this machine's /proc of a process of a pod. A chaincode's image has no shell to ask. */
async function processOf({ metadata }: V1Pod): Promise<string> {
  for (const pid of await readdir("/proc"))
    if ((await readOrEmpty(`/proc/${pid}/cgroup`)).includes(`pod${metadata?.uid}`)) return `/proc/${pid}`;
  throw new Error(`${metadata?.name} has no process`);
}

/** Returns those of a pod's listening TCP ports that accept a connection from outside, in ascending order. */
export async function reachablePodPorts(pod: V1Pod): Promise<number[]> {
  const process = await processOf(pod);
  const sockets = (await readOrEmpty(`${process}/net/tcp`)) + (await readOrEmpty(`${process}/net/tcp6`));
  const ports = [...sockets.matchAll(/:(\w{4}) 0+:0000 0A /g)].map(([, port]) => Number(`0x${port}`));
  const open = await onSwitch(
    `for port in ${ports.join(" ")}; do timeout 5 bash -c ": </dev/tcp/${pod.status?.podIP}/$port" 2>/dev/null && echo "$port"; done; true`,
  );
  return (open.match(/\d+/g) ?? []).map(Number).sort((a, b) => a - b);
}

/**
 * Sends an HTTP request over TLS, with a body that would set a log level.
 * @param request the method and the path
 * @param client a certificate and its key, PEM
 * @returns the status, or else `TLS` or `plain text`
 */
export async function answerTo(
  { status }: V1Pod,
  port: number,
  request: string,
  client?: { readonly CERTIFICATE: string; readonly KEY: string },
): Promise<string> {
  const credentials = client ? '-cert <(echo "$CERTIFICATE") -key <(echo "$KEY")' : "";
  const answer = await onSwitch(
    `printf '${request} HTTP/1.0\\r\\nContent-Length: 15\\r\\n\\r\\n{"spec":"info"}' |
  timeout 8 openssl s_client -ign_eof ${credentials} -connect ${status?.podIP}:${port} 2>&1 | tr -cd '[:print:]\\n' || true`,
    client,
  );
  if (!answer.includes("BEGIN CERTIFICATE")) return "plain text";
  return /HTTP\/1\.[01] (\d+)/.exec(answer)?.[1] ?? "TLS";
}

/**
 * A stub of a network plugin. While `work` runs, each pod that the preflight's NetworkPolicy selects loses its
 * connections for as long as that policy has no rules. The rules are in the pods' own network namespaces.
 */
export async function withPolicyStub<Result>(work: () => Promise<Result>): Promise<Result> {
  const list = async <Item>(kind: string): Promise<Item[]> =>
    JSON.parse(await kubectl(["get", kind, "--all-namespaces", "--output=json"])).items;
  let isRunning = true;
  let isBlocking = false;
  const controller = (async () => {
    while (isRunning) {
      const policies = await list<V1NetworkPolicy>("networkpolicies");
      const policy = policies.find(({ metadata }) => metadata?.name === "consortium-probe");
      await new Promise((resolve) => setTimeout(resolve, 1000));
      if (!policy || isBlocking === !policy.spec?.ingress) continue;
      isBlocking = !isBlocking;
      const selected = policy.spec?.podSelector?.matchExpressions?.[0]?.values ?? [];
      for (const pod of await list<V1Pod>("pods"))
        if (selected.includes(pod.metadata?.labels?.["consortium.pod"] ?? "")) {
          const rule = ["iptables", "--policy", "INPUT", isBlocking ? "DROP" : "ACCEPT"];
          await run(["nsenter", `--net=${await processOf(pod)}/ns/net`, ...rule]);
        }
    }
  })();
  const ended = work().finally(() => {
    isRunning = false;
  });
  return (await Promise.all([ended, controller]))[0];
}
