/** Chooses the ports of chaincode servers. */

import { type ChaincodeSettings, definitionsIn } from "../../../../config/fabric/schema.js";
import { sha256 } from "../../../../protocols/formats/sha256.js";
import type { Status } from "../../../../state/status.js";
import { appliedPlan } from "../../../plan/model/plan.js";
import { loginOf } from "../../../plan/placement/login.js";
import { chaincodeSubject } from "../../changes/history/records.js";
import { deployedFabric } from "../../state/status.js";
import type { FabricContext } from "../context.js";
import type { PlannedChaincode } from "../types.js";

/** 21000 to 29999: rarely used by services, and below Linux's ephemeral port range, which starts at 32768. */
const range = { first: 21_000, count: 9_000 };

type ChosenPort = Pick<PlannedChaincode, "port" | "derivedPort">;

declare module "../../../plan/context.js" {
  interface Packages {
    /** The ports of the builds that may be running, by {@link buildKey}. */
    readonly chaincodePorts?: ReadonlyMap<string, number>;
  }
}

/** A build's digest omits its sizes and indexes, which the derived port covers. */
const buildKey = (subject: string, build: string, derivedPort: number) =>
  `${subject} ${build} ${derivedPort}`;

/** Returns the ports of the approved builds, and of those that the last update may have started. */
export function deployedChaincodePorts(status: Status): Map<string, number> {
  const { chaincodes, approvals } = deployedFabric(status);
  const planned = appliedPlan(status)?.networks.fabric?.channels.flatMap((one) => one.chaincodes) ?? [];
  const builds = [
    ...planned.map((one) => [chaincodeSubject(one.channel, one.name), one] as const),
    ...[...chaincodes].flatMap(([subject, { approved, removed }]) =>
      approved && !removed ? [[subject, approved] as const] : [],
    ),
    ...approvals.map(({ spec }) => [chaincodeSubject(spec.channel, spec.chaincode.name), spec] as const),
  ];
  return new Map(
    builds.map(([subject, { build, port, derivedPort = port }]) => [
      buildKey(subject, build, derivedPort),
      port,
    ]),
  );
}

/**
 * Allocates the ports of a stack's chaincodes. A new build gets a new port, and therefore new containers and a new
 * package. It runs alongside the current one until the new definition is committed.
 *
 * A new port is free in the whole stack, so that any peer can join any channel later.
 */
export class ChaincodePorts {
  readonly #byBuild: Map<string, number>;
  readonly #taken: Set<number>;

  /** Create it after the network's other services have their ports. */
  constructor({ fabric, settings, ports, packages }: FabricContext) {
    this.#byBuild = new Map(packages.chaincodePorts);
    this.#taken = new Set([
      ...this.#byBuild.values(),
      ...ports.all(),
      ...Object.values(settings.servers ?? {}).map((server) => loginOf(settings, server).port),
      ...definitionsIn(fabric).flatMap(({ settings: { port } }) =>
        port === undefined ? [] : [port, port + 1],
      ),
    ]);
  }

  /**
   * - If `port` is set, odd sequence numbers use that port, and even sequence numbers use `port` + 1.
   * - Otherwise the port derives from the build, or is the next free one. A deployed build keeps its port.
   *
   * @param runs every value that affects the containers or the package
   */
  allocate(
    { channel, name, build }: Pick<PlannedChaincode, "channel" | "name" | "build">,
    { port: written, sequence = 1 }: ChaincodeSettings,
    runs: object,
  ): ChosenPort {
    if (written !== undefined) return { port: sequence % 2 === 1 ? written : written + 1 };
    const offset = Number.parseInt(sha256(JSON.stringify(runs)).slice(0, 8), 16) % range.count;
    const derivedPort = range.first + offset;
    const key = buildKey(chaincodeSubject(channel, name), build, derivedPort);
    const port = this.#byBuild.getOrInsertComputed(key, () => this.#takeFree(offset));
    return port === derivedPort ? { port } : { port, derivedPort };
  }

  #takeFree(offset: number): number {
    for (let step = 0; step < range.count; step++) {
      const port = range.first + ((offset + step) % range.count);
      if (this.#taken.has(port)) continue;
      this.#taken.add(port);
      return port;
    }
    throw new Error(`all ports from ${range.first} to ${range.first + range.count - 1} are in use`);
  }
}
