import { PassThrough } from "node:stream";
import { vi } from "vitest";
import * as fiscoStart from "../../../src/actions/fisco/start-check.js";
import * as probes from "../../../src/actions/probes.js";
import { commandHooks } from "../../../src/operations/networks.js";
import { ConnectionPool } from "../../../src/runtime/connection-pool.js";
import * as docker from "../../../src/runtime/docker/runtime.js";
import type { ServiceHandle } from "../../../src/runtime/runtime.js";
import type { MemberProbeResult } from "../../../src/topology/health/quorum/rules.js";
import type { Plan } from "../../../src/topology/plan/model/plan.js";
import { observedChain } from "../../support/topology/fisco/health.js";
import { type Effects, shortName } from "./effects.js";

/** A container, and the ledgers of the node in it. */
interface FakeNode {
  status: "running" | "paused" | "exited" | "absent";
  heights: Record<string, number>;
  /** Whether it fails its probes although it runs. */
  isBroken: boolean;
  /** What each command in its container prints. */
  stdout?: string;
  isUnreachable?: true;
  /** Whether its process exits as soon as it is started. */
  crashes?: true;
  exitCode?: number;
  hasHungChaincode?: boolean;
  /** Further fields of its probe's result. */
  faults?: Pick<MemberProbeResult, "expired" | "validFrom" | "problem" | "hangs"> & { serves?: false };
  writeFailure?: string;
}

const { loadQuorumProbe } = probes;

/** Replaces the container runtime and the nodes' ports. The quorum rules and the gates are the real ones. */
export class FakeNodes {
  /** The prefix of all block hashes. Another value is another history. */
  history = "hash";
  readonly #nodes = new Map<string, FakeNode>();
  readonly #plan: Plan;

  constructor(plan: Plan, effects: Effects) {
    this.#plan = plan;
    for (const { name } of plan.services) {
      const heights = plan.networks.fabric ? { trade: 10, audit: 5 } : { "group group0": 10 };
      this.#nodes.set(shortName(name), { status: "running", heights, isBroken: false });
    }
    vi.spyOn(ConnectionPool.prototype, "to").mockRejectedValue(new Error("the fake servers have no SSH"));
    vi.spyOn(docker, "dockerRuntime").mockReturnValue({
      to: async ({ container }) => this.#handle(shortName(container.replace(/^dev-/, "")), effects),
    });
    vi.spyOn(probes, "loadQuorumProbe").mockImplementation(async (kind) => {
      const { rules, silent } = await loadQuorumProbe(kind);
      const query = async (_: ServiceHandle, { name }: { readonly name: string }) =>
        this.get(name).isBroken
          ? { ...silent, problem: "connection refused" }
          : { ...this.#response(kind, name), ...this.get(name).faults };
      return { rules, silent, query };
    });
    // It has its own probes, and its own tests.
    vi.spyOn(fiscoStart, "prepareStart").mockResolvedValue();
    for (const reader of commandHooks)
      vi.spyOn(reader.backup, "blockIn").mockImplementation(
        async (_, ledger, number = 20) => ({ number, hash: `${this.history}-${ledger}-${number}` }) as never,
      );
  }

  get(name: string): FakeNode {
    const node = this.#nodes.get(shortName(name));
    if (!node) throw new Error(`the stack has no service ${name}`);
    return node;
  }

  /** Returns the names of the services that are not running. */
  down(): string[] {
    return [...this.#nodes].filter(([, { status }]) => status !== "running").map(([name]) => name);
  }

  #handle(name: string, effects: Effects): ServiceHandle {
    const node = this.get(name);
    if (node.isUnreachable) throw new Error("no route to host");
    const handle: Partial<ServiceHandle> = {
      state: async () => ({
        status: node.status,
        restarts: 0,
        ...(node.exitCode !== undefined && { exitCode: node.exitCode }),
      }),
      async perform(action) {
        effects.record(`${action} ${name}`);
        node.status = action === "stop" || node.crashes ? "exited" : "running";
      },
      remove: async () => effects.record(`remove ${name}`),
      dial: async () => new PassThrough(node.hasHungChaincode ? { transform() {} } : {}),
      dialExternal: () => Promise.reject(new Error("no route to host")),
      run: async () => ({ code: 0, stdout: node.stdout ?? "", stderr: "" }),
      auxiliaryContainers: async () => [],
      failedCheck: async () => undefined,
      lastLines: async () => "",
      searchLog: async () => "",
      writeFailure: async () => node.writeFailure,
    };
    return handle as ServiceHandle;
  }

  /** The first serving member of a quorum is its leader. */
  #response(kind: string, name: string): object {
    const quorum = this.#plan.quorums.find(({ members }) => members.some((one) => one.name === name));
    const all = quorum?.members.map((one) => one.name) ?? [];
    const up = all.filter((one) => this.get(one).status === "running" && !this.get(one).isBroken);
    const leads = up[0] === name;
    const idOf = (member: string) => all.indexOf(member) + 1;
    const heights = { ...this.get(name).heights };
    switch (kind) {
      case "zookeeper":
        return { mode: leads ? "leader" : "follower" };
      case "kafka": {
        const brokers = up.map((host) => ({ id: idOf(host), host, port: 9092 }));
        return { view: { controller: brokers[0]?.id, brokers, partitions: [] } };
      }
      case "etcdraft": {
        const view = { leads, hasSeenLeader: true, active: up.length, size: all.length };
        return { serves: true, heights, consents: { trade: view, audit: view } };
      }
      case "sealer": {
        const words = all.map((one) => (up.includes(one) ? "1" : "1x")).join(" ");
        return { ...observedChain(words, { height: 10 }).members[idOf(name)], heights };
      }
      default:
        return { serves: true, heights };
    }
  }
}
