import { isAir, isOlder } from "../../../protocols/fisco/release.js";
import { endpoint } from "../../../runtime/endpoint.js";
import type { NetworkPart, NetworkPlanner } from "../../network-type.js";
import { containerOf, dataVolume, limitsOf } from "../../plan/context.js";
import type { PlannedFile, PlannedService } from "../../plan/model/service.js";
import { byName, sortedEntries } from "../../plan/names.js";
import { secondaryPort } from "../../plan/ports.js";
import { certificateId, planCertificates, trustedId } from "./certificates/planned.js";
import { fiscoMaterial } from "./material.js";
import { planNode, sealerQuorum } from "./node.js";
import { pending } from "./partners/files.js";
import { otherOwners, ownerFindings, plannedTolerance, planOwners } from "./partners/plan.js";
import { placementsOf } from "./placements.js";
import { nodeKind, nodePorts } from "./roles.js";
import { sdkConfigFile } from "./sdk-bundle.js";
import type { FiscoContext, FiscoNode, FiscoPlan, FiscoSdk } from "./types.js";

/** Plans a FISCO BCOS chain: its services, keys and certificates. */
export function fiscoPlanner(context: FiscoContext): NetworkPlanner {
  return { claimPorts: () => claimPorts(context), plan: () => fiscoPart(context) };
}

function fiscoPart(context: FiscoContext): NetworkPart {
  const { fisco, services } = planFisco(context);
  const members = services.filter(({ role }) => role === nodeKind(fisco).role);
  const findings = ownerFindings(fisco, context.fisco);
  if (fisco.invitation === pending)
    return { services: [], quorums: [], bridges: [], own: { fisco }, findings };
  return {
    services,
    quorums: [{ name: sealerQuorum, kind: "sealer", members, mayFail: fisco.tolerance.mayFail }],
    partners: otherOwners(fisco),
    findings,
    bridges: [],
    own: { fisco },
    entries: new Map(
      placementsOf(context.fisco).map(({ name, path, settings }) => [name, { path, settings }]),
    ),
  };
}

/** Returns the chain's services and its part of the plan. Call {@link claimPorts} first. */
export function planFisco(context: FiscoContext): { fisco: FiscoPlan; services: PlannedService[] } {
  const { fisco } = context;
  const nodes = assignNodeEndpoints(context);
  const agencies = sortedEntries(fisco.agencies).map(([name, agency]) => ({
    name,
    nodes: Object.keys(agency.nodes).sort(byName),
  }));
  const air = isAir(fisco);
  const { version, sdkCertificate = "rsa" } = fisco;
  const rotation = fisco.caRotation ? { caRotation: fisco.caRotation } : {};
  const suite = air && fisco.crypto === "sm" ? { crypto: fisco.crypto } : {};
  const owners = air ? planOwners(context) : {};
  const sdks = agencies.map(({ name }) => planSdk(name, { version, ...suite, sdkCertificate, nodes }));
  const consoleSdk = sdks.find(({ agency }) => agency === fisco.console?.agency);
  const console = !air && fisco.console && consoleSdk && planConsole(context, fisco.console, consoleSdk);
  // The defaults are those of each release's build_chain.sh, except for permission control.
  const { permissionControl } = fisco.genesis;
  const { maxTransactions, gasLimit = air ? 3_000_000_000 : 300_000_000, timeout } = fisco.genesis;
  const system = Object.entries({
    ...fisco.systemConfig,
    compatibility_version: fisco.compatibilityVersion,
  }).flatMap(([key, value]) => (value === undefined ? [] : [[key, String(value)]]));
  const chain: FiscoPlan = {
    version,
    ...suite,
    ...(system.length > 0 && { systemConfig: Object.fromEntries(system) }),
    chainId: fisco.chainId ?? (air ? "chain0" : 1),
    groupId: fisco.groupId ?? (air ? "group0" : 1),
    agencies,
    nodes,
    ...owners,
    tolerance: plannedTolerance({ nodes, ...owners }),
    genesis: {
      maxTransactions,
      gasLimit,
      timeoutMs: timeout,
      ...(air ? { permissionControl: permissionControl ?? true } : {}),
    },
    ...(air || permissionControl === undefined ? {} : { committee: permissionControl }),
    sdkCertificate,
    certificates: planCertificates({ version, ...suite, agencies, sdkCertificate, ...rotation, ...owners }),
    ...rotation,
    ...(fisco.rotatedKeys ? { rotatedKeys: fisco.rotatedKeys } : {}),
    validityDays: fisco.certificates.validityDays,
    sdks,
    ...(console ? { console: consoleName } : {}),
  };
  return {
    services: [...nodes.map((node) => planNode(context, chain, node)), ...(console ? [console] : [])],
    fisco: chain,
  };
}

/** Reserves the explicitly configured ports. */
export function claimPorts({ fisco, ports }: Pick<FiscoContext, "fisco" | "ports">): void {
  for (const { settings } of placementsOf(fisco))
    for (const port of [settings.p2pPort, settings.channelPort, settings.rpcPort])
      if (port !== undefined) ports.claim(settings.server, port);
}

/**
 * Assigns each node its server, its ports and the nodes that it dials: those before it in the list. If two nodes dialled
 * each other simultaneously, each would keep the incoming connection and drop its own as a duplicate, closing both. They
 * would retry in lockstep every 10 s, and a 2-node chain would stall with "Transaction receipt timeout" (WeFe deployment
 * manual, 7.4; FISCO-BCOS libp2p/Service.cpp: heartBeat, onConnect). 3.x has the same logic. On a running chain,
 * `withHistory` changes the order.
 */
function assignNodeEndpoints({ fisco, ports, placement }: FiscoContext): FiscoNode[] {
  const placements = placementsOf(fisco);
  return placements.map(({ name, agency, role, weight, settings }, index) => {
    const { server, logLevel = fisco.logs.level, onMove = "copy", dataDirectory } = settings;
    const address = placement.addressOf(server);
    const listenAddress = placement.listenAddress(server);
    const allocateSecondary = (other: number) =>
      ports.allocate(server, secondaryPort(settings.p2pPort, nodePorts.p2p, other));
    const p2pPort = settings.p2pPort ?? ports.allocate(server, nodePorts.p2p);
    const channelPort =
      (isAir(fisco) ? settings.rpcPort : settings.channelPort) ?? allocateSecondary(nodePorts.channel);
    const rpc = isAir(fisco)
      ? { rpcAddress: address, rpcPort: channelPort }
      : { rpcAddress: placement.ownAddress(), rpcPort: settings.rpcPort ?? allocateSecondary(nodePorts.rpc) };
    return {
      name,
      agency,
      role,
      weight,
      server,
      address,
      p2pPort,
      channelPort,
      ...rpc,
      onMove,
      ...(listenAddress === address ? {} : { listenAddress }),
      ...(dataDirectory === undefined ? {} : { dataDirectory }),
      ...((fisco.nodeConfig ?? settings.nodeConfig) && {
        config: { ...fisco.nodeConfig, ...settings.nodeConfig },
      }),
      dials: placements.slice(0, index).map((earlier) => earlier.name),
      log: { level: logLevel, maxFileMiB: fisco.logs.maxFileSize / 1024 ** 2 },
    };
  });
}

/** Plans an agency's SDK certificates and endpoints. A 2.9 node accepts only SDKs of its own agency. */
function planSdk(
  agency: string,
  chain: Pick<FiscoPlan, "version" | "crypto" | "sdkCertificate" | "nodes">,
): FiscoSdk {
  const ownCa = !isAir(chain) && chain.sdkCertificate === "rsa";
  const ca = ownCa ? certificateId.channelAuthority(agency) : trustedId(chain, agency);
  const pair = (id: string) => ({ certificate: fiscoMaterial.certificate(id), key: fiscoMaterial.key(id) });
  const id = certificateId.sdk(agency);
  const own = chain.nodes.filter((node) => node.agency === agency && node.role !== "free");
  // An observer of 3.16 responds to a transaction with an empty receipt, which reports success even if it failed.
  const sealers = [own, chain.nodes]
    .map((nodes) => nodes.filter(({ role }) => role === "sealer"))
    .find(({ length }) => length > 0);
  return {
    agency,
    peers: (sealers && !isOlder(chain.version, "3.16.0") ? sealers : own).map(({ address, channelPort }) =>
      endpoint(address, channelPort),
    ),
    material: { ca: fiscoMaterial.certificate(ca), ...pair(id) },
    ...(chain.crypto === "sm" && { encryption: pair(certificateId.encryption(id)) }),
  };
}

/** Name of the console's service. */
const consoleName = "fisco-console";

/** The console's directory in the image. Contains `start.sh`, `apps/`, `lib/` and `contracts/`, as in its release. */
const consoleDirectory = "/console";

/** Keeps the container running and exits on SIGTERM. Without the trap, a shell running as PID 1 ignores SIGTERM. */
const idleScript = 'trap "exit 0" TERM; while :; do sleep 3600 & wait $!; done';

/** Returns the command line that runs one console command. Without an argument, the console uses group 1. */
export function consoleProgram(groupId: FiscoPlan["groupId"] = 1): string[] {
  return ["./console.sh", ...(groupId === 1 ? [] : [String(groupId)])];
}

/** Plans the console, which connects to its agency's nodes. Users run `./start.sh` in it. */
function planConsole(
  context: FiscoContext,
  settings: NonNullable<FiscoContext["fisco"]["console"]>,
  sdk: FiscoSdk,
): PlannedService {
  const config = sdkConfigFile(
    { version: context.fisco.version, groupId: context.fisco.groupId ?? 1 },
    sdk.peers,
  );
  return {
    name: consoleName,
    container: containerOf(context, consoleName),
    owner: settings.agency,
    after: [sealerQuorum],
    role: "fisco-console",
    phase: "fisco-console",
    server: settings.server,
    image: "fisco-console",
    command: [],
    env: {},
    hosts: {},
    volumes: [dataVolume(context, consoleName, "account", `${consoleDirectory}/account`)],
    files: [
      file("config.toml", "0644", { kind: "text", text: config }),
      file("ca.crt", "0644", { kind: "material", name: sdk.material.ca }),
      file("sdk.crt", "0644", { kind: "material", name: sdk.material.certificate }),
      file("sdk.key", "0600", { kind: "material", name: sdk.material.key }),
      ...context.contracts.map(
        ({ path, text }): PlannedFile => ({
          path: `${consoleDirectory}/contracts/solidity/${path}`,
          mode: "0644",
          source: { kind: "text", text },
        }),
      ),
    ],
    ports: [],
    limits: limitsOf(context, "fisco-console"),
    stopSeconds: 10,
    // The exit status is the same whether a command succeeds or fails, so the output is matched.
    ready: [
      {
        kind: "command",
        command: [...consoleProgram(context.fisco.groupId), "getBlockNumber"],
        matches: "^\\d+$",
      },
    ],
    options: { entrypoint: ["/bin/sh", "-c", idleScript], workingDir: consoleDirectory },
  };
}

function file(name: string, mode: PlannedFile["mode"], source: PlannedFile["source"]): PlannedFile {
  return { path: `${consoleDirectory}/conf/${name}`, mode, source };
}
