/**
 * The actions of a network on simulated hosts. The provider, the hooks and the Commands are the real ones, and so are the
 * actions that need no server. The others are stubs that return a result of the real size.
 */

import { appendFileSync } from "node:fs";
import type { Action } from "../../../src/actions/action.js";
import type { MissingCrlsSecrets } from "../../../src/actions/fabric/channel/missing-crls.js";
import { sha256 } from "../../../src/protocols/formats/sha256.js";

interface Spec {
  readonly servers: readonly { readonly server: { readonly name: string } }[];
  readonly managed: { readonly revisions: unknown };
  readonly transition: unknown;
  readonly id: string;
  readonly ssh: { readonly hostKey?: string };
  readonly quorums: readonly { readonly members: readonly { readonly name: string }[] }[];
  readonly channels: readonly string[];
  readonly revoked: readonly { readonly mspId: string; readonly wasEnforced?: boolean }[];
}

const offline = [
  "fabric:GenesisRecord",
  "fabric:GenesisBlock",
  "fabric:ManagedSettings",
  "fisco:GenesisRecord",
  "data-check",
  "destroy-check",
];

const hostKeyOf = (machine: string) =>
  `ssh-ed25519 ${Buffer.from(`\0\0\0\x0bssh-ed25519\0\0\0\x20${sha256(machine).slice(0, 32)}`).toString("base64")}`;

const results: Record<string, (spec: Spec, secrets: MissingCrlsSecrets) => unknown> = {
  "gate:Preflight": ({ servers }) => ({
    passed: Object.fromEntries(
      servers.map((one) => [one.server.name, sha256(JSON.stringify(one)).slice(0, 16)]),
    ),
  }),
  "server:Machine": ({ id, ssh }) => ({ id, hostKey: ssh.hostKey ?? hostKeyOf(id) }),
  "machine-may-restart": () => ["a service"],
  "nodes-in-use": ({ quorums }) => quorums.flatMap(({ members }) => members.map(({ name }) => name)),
  // A simulated channel loses no revocation, so it accepts only the certificates of new ones.
  async "publish-missing-crls"({ channels, revoked }, { crlsOf }) {
    const fresh = revoked.filter(({ wasEnforced }) => !wasEnforced);
    const signed = await Promise.allSettled(fresh.map(({ mspId }) => crlsOf(mspId)));
    const { fulfilled: published = [], rejected: accepted = [] } = Object.groupBy(
      fresh,
      (_, at) => signed[at].status,
    );
    const error = signed.find((one) => one.status === "rejected")?.reason.message;
    return channels.map((channel) => ({ channel, published, accepted, error }));
  },
  "record-update": (spec) => appendFileSync("updates.jsonl", `${JSON.stringify(spec)}\n`),
  "untracked-containers": () => [],
  "fisco-committee-preview": () => [],
  "gate:Migration": ({ transition }) => transition,
  "fabric:GenesisHash": () => ({ hash: sha256("block 0") }),
  "fabric:ChannelConfig": ({ managed }) => ({ revisions: managed.revisions }),
};

/** Replaces the entries of the registry of actions. */
export function stubActions(actions: Record<string, () => Promise<Action<Spec, MissingCrlsSecrets>>>): void {
  for (const [name, load] of Object.entries(actions))
    actions[name] = async () => ({
      async run(spec, secrets, previous, acceptedFor) {
        const run = {
          name,
          pid: process.pid,
          specBytes: JSON.stringify(spec).length,
          hasLastResult: previous !== undefined,
        };
        appendFileSync("steps.jsonl", `${JSON.stringify(run)}\n`);
        if (name === process.env.FAILING_STEP) throw new Error("simulated failure");
        if (name === process.env.HANGING_STEP) await new Promise(() => {});
        return offline.includes(name) || name.startsWith("signer:")
          ? (await load()).run(spec, secrets, previous, acceptedFor)
          : (results[name]?.(spec, secrets) ?? {});
      },
    });
}
