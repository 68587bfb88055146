import type { ChaincodeSettings } from "../../config/fabric/schema.js";
import type { Finding } from "../../config/findings.js";
import { storedSteps } from "../model/state.js";
import type { StoredResource } from "../model/stored-resource.js";
import { sha256 } from "../sha256.js";
import type { PlannedChaincode } from "./types.js";

/** 21000 to 29999: hardly a service listens there, and Linux gives ports from 32768 on to outgoing connections. */
const range = { first: 21_000, count: 9_000 };

/**
 * The port of a chaincode's servers. Another program gets another port, and with it a container and a package of its
 * own, so that it runs beside the one that is in use until the channel has its definition.
 *
 * - A written port serves odd definitions, the next one even definitions.
 * - Otherwise the port follows from what runs. A definition with only another policy keeps its port and its containers.
 *
 * @param runs everything that the containers and the package are made of
 */
export function chaincodePort({ port, sequence }: ChaincodeSettings, runs: object): number {
  if (port !== undefined) return sequence % 2 === 1 ? port : port + 1;
  return range.first + (Number.parseInt(sha256(JSON.stringify(runs)).slice(0, 8), 16) % range.count);
}

type Approval = Pick<PlannedChaincode, "channel" | "port" | "build" | "packageId" | "imageIds"> & {
  readonly chaincode: { readonly name: string };
};

/** The image IDs of the approved builds, by image name. */
export function approvedBuilds(state: readonly Partial<StoredResource>[]): Record<string, string> {
  return Object.assign(
    {},
    ...storedSteps<Approval>(state, "approve-chaincode").map(({ spec }) => spec.imageIds),
  );
}

/** Errors for new builds that would take the port, and so the containers, of an approved build. */
export function replacedInPlace(
  chaincodes: readonly PlannedChaincode[],
  state: readonly StoredResource[],
): Finding[] {
  const approvals = storedSteps<Approval>(state, "approve-chaincode");
  return chaincodes
    .filter(({ channel, name, port, build }) =>
      approvals.some(
        ({ spec }) =>
          spec.channel === channel &&
          spec.chaincode.name === name &&
          spec.port === port &&
          spec.build !== build,
      ),
    )
    .map(({ channel, name, port }) => ({
      path: `fabric.channels.${channel}.chaincodes.${name}.port`,
      rule: "chaincode-in-place",
      severity: "error",
      message:
        "the new image, version or env would replace the serving containers before it has started once",
      found: String(port),
      allowed: "a port that the serving version does not use",
      remedy: "if `port` is set, remove it or raise `sequence` by one; otherwise set it to a free port",
    }));
}

/** Warnings for new builds of approved chaincodes that no `check` will call. */
export function uncheckedBuilds(
  chaincodes: readonly PlannedChaincode[],
  state: readonly StoredResource[],
): Finding[] {
  const approvals = storedSteps<Approval>(state, "approve-chaincode");
  return chaincodes
    .filter(
      ({ channel, name, build, packageId, check }) =>
        !check &&
        approvals.some(
          ({ spec }) =>
            spec.channel === channel &&
            spec.chaincode.name === name &&
            spec.build !== build &&
            // Approvals of earlier releases have no `build`.
            spec.packageId !== packageId,
        ),
    )
    .map(({ channel, name }) => ({
      path: `fabric.channels.${channel}.chaincodes.${name}.check`,
      rule: "chaincode-unchecked",
      severity: "warning",
      message:
        "the build changes and nothing calls it: if it listens but fails its calls, the update still succeeds and deletes the serving containers",
      found: "nothing",
      allowed: "a query that the chaincode must answer",
      remedy: "set `check` to a query, e.g. { function: query, args: [A] }",
    }));
}
