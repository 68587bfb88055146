import { removeRecreatedScript } from "../../actions/gates/data-loss.js";
import { serverOf } from "../../actions/gates/member.js";
import { acceptScript } from "../../actions/records/bootstrap-marker.js";
import { secretPlaceholder } from "../../config/errors/redact.js";
import { ConnectionPool, failFast } from "../../runtime/connection-pool.js";
import { limits, noLimit } from "../../runtime/limits.js";
import { asHost } from "../../runtime/pod.js";
import { isSlow, messageOf } from "../../runtime/ssh/errors.js";
import { quote } from "../../runtime/ssh/index.js";
import { labelKey } from "../../runtime/stored-names.js";
import { removeVolume } from "../../runtime/volume-directory.js";
import { resolveImages } from "../../topology/plan/images/catalogue.js";
import { neededImages } from "../../topology/plan/images/needed.js";
import { registryHost } from "../../topology/plan/images/reference.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedServer } from "../../topology/plan/model/server.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { sidecarsOf } from "../../topology/plan/sidecars.js";
import { imagesScript, parseImages } from "../inspect/images-read.js";
import { inspectionScript, parseInspection } from "../inspect/server-inspection.js";
import { parseStats, statsScript } from "../inspect/stats-read.js";
import { holderOf } from "../patch/docker-prune.js";
import type { TargetOperations } from "../target-operations.js";
import { onOneLine } from "../text/lines.js";
import { serverSummary } from "../text/summary.js";
import { detectServerDrift } from "./drift.js";
import { findRetainedOnServers, findVolumesOnServers } from "./volumes.js";

/** Returns the operations for a stack on servers. */
export function serverOperations(plan: Plan): TargetOperations {
  const hostOf = (service: PlannedService) => asHost(serverOf(plan, service));
  /** Runs a script on the servers of these services, and parses each server's output. */
  const query = <T>(
    services: readonly PlannedService[],
    what: string,
    script: string,
    parse: (printed: string, server: string) => T,
  ) =>
    ConnectionPool.during(
      (connections) =>
        queryEach(serversOf(plan, services), async (server) =>
          parse(await connections.runAsRoot(server, what, script, limits.lookSeconds), server.name),
        ),
      failFast,
    );
  return {
    summary: () => serverSummary(plan),
    async preflight(services, { images: settings }, network) {
      // These modules are loaded on demand, because only one command needs them.
      const { runPreflights } = await import("../../actions/preflight/run.js");
      const { preflightSpec } = await import("../../actions/preflight/specs.js");
      const { images } = resolveImages({ settings, needed: neededImages(plan), archives: {} });
      const { credentials, mirror, mirrorCaFile } = settings;
      const login =
        credentials?.password === secretPlaceholder ? { ...credentials, password: undefined } : credentials;
      const mirrorCa = mirror && mirrorCaFile && registryHost(mirror);
      const specs = serversOf(plan, services).map((server) =>
        preflightSpec(plan, server, network, images, mirrorCa),
      );
      return runPreflights(specs, login);
    },
    // Servers need no such checks: container names include the stack name, and a volume outlives its container.
    requireOwnership: async () => {},
    requireDurableVolumes: async () => {},
    stopWarnings: [
      `warning: docker prune commands delete stopped containers, and then their images and ledgers. Cleanup jobs on these servers need --filter 'label!=${labelKey.stack}'`,
    ],
    findings: async () => [],
    async inspect(connections, services, subjects) {
      const { found, unreachable, slow } = await queryEach(serversOf(plan, services), async (server) => {
        const own = services.filter((service) => service.server === server.name);
        const script = inspectionScript(plan.stack, server, own, subjects);
        return parseInspection(
          await connections.runAsRoot(server, "inspecting the server", script, limits.lookSeconds),
        );
      });
      const errors = Object.entries(unreachable).map(([server, error]) => [server, onOneLine(error)]);
      return { servers: Object.fromEntries(found), unreachable: Object.fromEntries(errors), slow };
    },
    async measure(services) {
      const { found, unreachable } = await query(
        services,
        "measuring",
        statsScript(plan.stack),
        (printed, server) => parseStats(server, printed),
      );
      const all = [...found.values()];
      const known = all.flatMap((one) => one.services);
      return {
        stack: plan.stack,
        services: services.flatMap(({ name, server, container }) =>
          known
            .filter((one) => one.server === server && one.container === container)
            .map((one) => ({ service: name, ...one })),
        ),
        servers: all.map(({ server }) => server),
        unreachable,
      };
    },
    async listImages(services) {
      const { found, unreachable } = await query(
        services,
        "listing images",
        imagesScript(plan.stack),
        parseImages,
      );
      return { held: found, unreachable };
    },
    detectDrift: (state) => detectServerDrift(plan, state),
    findRetained: findRetainedOnServers,
    findVolumes: findVolumesOnServers,
    separateSidecars: sidecarsOf,
    async dropState(service, { script }, connections) {
      const what = `dropping the derived data of ${service.name}`;
      await connections.runAsRoot(hostOf(service), what, script, noLimit);
    },
    backup: async () => (await import("./backup.js")).serverBackup(plan),
    async resetMember({ service, quorum, strategy, volumes }, connections) {
      // A sidecar's data is derived from the member's, and must not be ahead of it.
      const sidecars = sidecarsOf(service, plan.services);
      const emptying = [
        "if command -v docker >/dev/null; then",
        ...[service, ...sidecars].flatMap(({ container, stopSeconds }) => [
          `docker stop --time ${stopSeconds} ${quote(container)} >/dev/null 2>&1 || true`,
          `docker rm -f -v ${quote(holderOf(container))} ${quote(container)} >/dev/null 2>&1 || true`,
        ]),
        ...[...volumes, ...sidecars.flatMap((one) => one.volumes.map(({ name }) => name))].map(
          (volume) => `v=${quote(volume)}; ${removeVolume("")}`,
        ),
        "fi",
        "",
      ].join("\n");
      const accepting = acceptScript({ stack: plan.stack, name: quorum }, service.name);
      const script = `set -eu\n${strategy === "delete and begin" ? emptying : removeRecreatedScript(volumes)}${accepting}`;
      await connections.runAsRoot(
        hostOf(service),
        `accepting the loss of ${service.name}'s data`,
        script,
        noLimit,
      );
    },
  };
}

/** Returns the servers of these services in plan order. */
function serversOf(plan: Plan, services: readonly PlannedService[]): PlannedServer[] {
  const used = new Set(services.map(({ server }) => server));
  return plan.servers.filter(({ name }) => used.has(name));
}

/** Queries servers in parallel. Returns the results (in the order of `servers`) and the errors by server name. */
async function queryEach<T>(servers: readonly PlannedServer[], query: (server: PlannedServer) => Promise<T>) {
  const unreachable: Record<string, string> = {};
  const slow: string[] = [];
  const results = servers.map(async (server): Promise<[string, T][]> => {
    try {
      return [[server.name, await query(server)]];
    } catch (error) {
      unreachable[server.name] = messageOf(error);
      if (isSlow(error)) slow.push(server.name);
      return [];
    }
  });
  return { found: new Map((await Promise.all(results)).flat()), unreachable, slow };
}
