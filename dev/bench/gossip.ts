/** Compares the peers' gossip settings with Fabric's: between two distant organisations, and with many idle channels. */

import { readFile, writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { parse, stringify } from "yaml";
import { root } from "../../src/runtime/checkout.js";
import { Deadline, pollUntil } from "../../src/runtime/poll.js";
import { onHost } from "../../test/e2e/support/hosts.js";
import { hostNames } from "../lab/names.js";
import { compare, type Figures } from "./comparison.js";
import { removeHosts } from "./environment.js";
import { delayProxy } from "./latency.js";
import { timed } from "./measure.js";
import { type Cli, cliOf, createNetworkProject, up } from "./network-project.js";
import type { Project } from "./project.js";
import { median } from "./statistics.js";

const roundTripMs = 300;
const channels = 50;
const idleSeconds = 60;

const peer = { name: "peer0.org1.example.com", server: "s4", others: ["s5", "s6"] };
const container = `bench-${peer.name}`;

/** From Fabric's sampleconfig/core.yaml. */
const fabricDefaults = {
  CORE_PEER_GOSSIP_PUBLISHSTATEINFOINTERVAL: "4s",
  CORE_PEER_GOSSIP_REQUESTSTATEINFOINTERVAL: "4s",
  CORE_PEER_GOSSIP_RECONNECTINTERVAL: "25s",
};

/** Returns the report. @param restarts how often the peer is restarted with each setting */
export async function benchGossip(restarts: number): Promise<string> {
  const project = await createNetworkProject(root, {
    file: "dev/bench/stack-6.yaml",
    servers: 6,
    images: "preloaded",
  });
  const measureWith = async (env: object): Promise<Figures> => {
    await configure(project, env);
    const removeDelay = await delayPeers(project);
    return measure(cliOf(root, project), restarts).finally(removeDelay);
  };
  const contenders = [
    { title: "the stack's settings", run: () => measureWith({}) },
    { title: "Fabric's", run: () => measureWith(fabricDefaults) },
  ];
  return compare(contenders, 1).finally(() => removeHosts(hostNames(6), console.log));
}

/** Deploys the channels, and a chaincode that both organisations must endorse. */
async function configure({ file, pulumi }: Project, env: object): Promise<void> {
  const document = parse(await readFile(file, "utf8"));
  const fabric = document.config["consortium:fabric"];
  fabric.channels.mychannel.chaincodes.mycc.policy = "AND('Org1MSP.peer','Org5MSP.peer')";
  for (let nth = 1; nth < channels; nth++)
    fabric.channels[`idle${nth}`] = { organizations: ["Org1", "Org5"] };
  document.config["consortium:overrides"] = { peer: { env } };
  await writeFile(file, stringify(document));
  await pulumi(up, { PULUMI_SKIP_CHECKPOINTS: "true" });
}

/** Sends the peers' connections between the organisations through proxies. @returns the function that ends this */
async function delayPeers({ folder }: Project): Promise<() => Promise<unknown>> {
  const inventory = parse(await readFile(`${folder}/inventory.yaml`, "utf8"));
  const paths = peer.others.flatMap((other) => [
    { from: peer.server, to: other },
    { from: other, to: peer.server },
  ]);
  const rules = paths.map(async ({ from, to }) => {
    const host: string = inventory[to].address;
    const proxy = await delayProxy({ host, port: 7051 }, roundTripMs, host.replace(/\d+$/, "1"));
    const rule = `OUTPUT --destination ${host} --protocol tcp --dport 7051 --jump DNAT --to ${proxy.host}:${proxy.port}`;
    await onHost(from, `iptables --table nat --insert ${rule}`);
    return () => onHost(from, `iptables --table nat --delete ${rule}`);
  });
  const removals = await Promise.all(rules);
  return () => Promise.all(removals.map((remove) => remove()));
}

async function measure(cli: Cli, restarts: number): Promise<Figures> {
  const invoke = (org: string) =>
    cli(["chaincode", "invoke", "mycc", "init", org, "1", `--org=${org}`, "--yes"]);
  const commits = (org: string) =>
    pollUntil(new Deadline(120), `a commit through ${org}`, () =>
      invoke(org).then(
        () => ({ done: true }),
        (error: unknown) => ({ observed: String(error) }),
      ),
    );
  const seconds: number[] = [];
  for (let nth = 0; nth < restarts; nth++) {
    await onHost(peer.server, `docker restart ${container}`);
    seconds.push((await timed(() => Promise.all(["Org1", "Org5"].map(commits)))).seconds);
  }
  // The peers exchange the other channels' members and identities for some more seconds.
  await sleep(15_000);
  const before = await cpuSeconds();
  await sleep(idleSeconds * 1000);
  const idle = (await cpuSeconds()) - before;
  const log = await onHost(peer.server, `docker logs --since ${idleSeconds}s ${container} 2>&1`);
  return {
    "from a restart until both gateways have committed, median, s": median(seconds),
    "the same, longest, s": Math.max(...seconds),
    [`idle CPU of a peer with ${channels} channels, % of one CPU`]: (100 * idle) / idleSeconds,
    [`members that it has lost in ${idleSeconds} idle seconds`]:
      log.match(/peers went offline/g)?.length ?? 0,
  };
}

/** Returns the user and system time of the peer's process (proc(5)). */
async function cpuSeconds(): Promise<number> {
  const fields = (await onHost(peer.server, `docker exec ${container} cat /proc/1/stat`)).split(" ");
  return (Number(fields[13]) + Number(fields[14])) / 100;
}
