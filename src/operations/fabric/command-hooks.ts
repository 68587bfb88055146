import type { CalledChaincode } from "../../actions/fabric/chaincode/chaincode-probe.js";
import { chaincodeServer } from "../../actions/fabric/chaincode/servers.js";
import { ledgerVolumes } from "../../actions/fabric/ledger/ledger-volumes.js";
import { usesBrokers } from "../../protocols/fabric/consensus-traits.js";
import { logProgress } from "../../runtime/scope.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { quote } from "../../runtime/ssh/index.js";
import { labelKey } from "../../runtime/stored-names.js";
import { volumeDirectory } from "../../runtime/volume-directory.js";
import { emptyStatus } from "../../state/status.js";
import { sharedOrdering } from "../../topology/fabric/changes/history/known-channels.js";
import { pendingRevocations } from "../../topology/fabric/changes/pki/issued.js";
import { organizationsOf, pendingRotations } from "../../topology/fabric/changes/pki/rotation.js";
import { writtenRevocations } from "../../topology/fabric/changes/pki/trust.js";
import { dataInVolume } from "../../topology/fabric/health/quorums/unreplicated.js";
import { ordererQuorum } from "../../topology/fabric/plan/ordering/orderer.js";
import { isShared } from "../../topology/fabric/plan/partners.js";
import { peerCommand } from "../../topology/fabric/plan/peer.js";
import { hasFabric } from "../../topology/fabric/plan/types.js";
import { mergeCaDatabases, removedCas, withLaterUserKeys } from "../../topology/fabric/state/edits.js";
import { issuedIn } from "../../topology/fabric/state/pki.js";
import type { StatusFinding } from "../../topology/health/status/report.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type {
  Backupable,
  CallResults,
  CommandHooks,
  DropOperation,
  Inspectable,
  MemberLifecycle,
  SharedWithPartners,
} from "../command-hooks.js";
import { readSettings } from "../stack/project.js";
import type { StackRef } from "../stack/stack-ref.js";
import { onOneLine } from "../text/lines.js";
import { blockIn } from "./blocks.js";
import { examineNode } from "./examine-nodes.js";
import {
  hasFabricOperations,
  readOperations,
  type StackOperations,
  withCurrentKeys,
  withServers,
} from "./operations.js";

const inspection: Inspectable = {
  rotations: ({ networks: { fabric } }, status) => (fabric ? pendingRotations(fabric, status) : []),
  async clients(plan, stackRef) {
    const consensus = plan.networks.fabric?.ordering.consensus;
    if (!consensus || !usesBrokers(consensus) || consensus.messagingTls === undefined) return undefined;
    return (await readOperations(stackRef)).messaging;
  },
  call(plan, stackRef, running) {
    const chaincodes = chaincodesToCall(plan);
    return chaincodes.length === 0 ? undefined : probeChaincodes(stackRef, chaincodes, running);
  },
  async examine({ stackRef, plan, services, status, runtime, open }) {
    if (!hasFabric(plan)) return [];
    const { damagedLedgers, examineLedgers } = await import("./examine-ledgers.js");
    const { examineTrust } = await import("./examine-trust.js");
    const { readAllNodes } = await import("../../actions/fabric/ledger/stored-configs.js");
    const volumes = ledgerVolumes(plan);
    const selected = (all: typeof volumes.peers) =>
      all.filter((one) => services.some(({ name }) => name === one.name));
    const reading = readAllNodes(
      { orderers: selected(volumes.orderers), peers: selected(volumes.peers) },
      open,
    );
    const written = writtenRevocations(readSettings(stackRef).raw);
    const found = [
      reading.then(async (nodes) => examineTrust(plan, await status, written, nodes)),
      // An unreachable node already has a finding.
      ...services
        .filter(({ role }) => role === "peer" || role === "orderer")
        .map((node) => examineNode(plan, node, runtime).catch(() => [])),
      reading.then((nodes) => examineLedgers(volumes, nodes, runtime, plan.networks.fabric)),
    ];
    return [...(await Promise.all(found)).flat(), ...(await damagedLedgers(await reading))];
  },
  async drift({ networks: { fabric } }, status, outputs, running) {
    if (fabric && running.length === 0)
      return { drift: [], failedQueries: [], skippedChecks: ["channels, because no service is running"] };
    const { operations } = outputs as { readonly operations?: StackOperations };
    if (!operations || !hasFabricOperations(operations)) {
      const missing = 'channels: the stack output "operations" is missing; complete a pulumi up first';
      return { drift: [], failedQueries: [], skippedChecks: fabric && !operations ? [missing] : [] };
    }
    // Loaded on demand, so that a stack without channels does not load Fabric's protobuf modules.
    const { detectChannelDrift } = await import("./drift.js");
    const current = withCurrentKeys(operations, status, fabric ? organizationsOf(fabric) : []);
    return detectChannelDrift(withServers(current, status), status, running);
  },
};

const backup: Backupable = {
  blockIn,
  savedBlockHash: async (...args) =>
    (await import("../../actions/fabric/ledger/saved-ledger.js")).savedBlockHash(...args),
  verifySavedChains: async (...args) =>
    (await import("../../actions/fabric/ledger/saved-ledger.js")).verifySavedChains(...args),
  damagedData: async (...args) =>
    (await import("../../actions/fabric/ledger/saved-private-data.js")).damagedPrivateData(...args),
  async lostWrites(stackRef, plan, blocks) {
    if (!hasFabric(plan)) return [];
    return (await import("./private-data-gaps.js")).lostPrivateData(stackRef, plan, blocks);
  },
  async rehearsal(stackRef, { plan, connections }) {
    if (!hasFabric(plan)) return undefined;
    return (await import("./rehearsal.js")).fabricRehearsal(stackRef, { plan, connections });
  },
  removedCas,
  revocations: {
    list(status) {
      const { revoked, clientCrls = [], fabricCaRevocations = [] } = issuedIn(status);
      return [...[...revoked, ...fabricCaRevocations].flatMap(({ serials }) => serials), ...clientCrls];
    },
    merge: (saved, current) => withLaterUserKeys(mergeCaDatabases(saved, current), current),
    async findUnrecorded(plan, status, open) {
      if (!hasFabric(plan)) return undefined;
      const { compareStoredCrls } = await import("./examine-ledgers.js");
      return compareStoredCrls(plan, status, open);
    },
  },
};

const partners: SharedWithPartners = {
  // The empty status yields the plan's channels.
  sharedLedgers: (plan, statuses) =>
    hasFabric(plan)
      ? [...new Set([emptyStatus, ...statuses].flatMap((one) => sharedOrdering(plan, one)))]
      : [],
};

const members: MemberLifecycle = {
  // Gossip drops the rest of a state snapshot at a revoked peer's entry (gossip/gossip/channel/channel.go), and the other
  // peers keep sending that entry until they meet the peer's new key.
  restartObstacle({ services }, status, { name, role }) {
    if (role !== "peer") return undefined;
    const peers = services.filter((one) => one.role === "peer").map((one) => one.name);
    const revoked = pendingRevocations(issuedIn(status)).find(({ identity }) => peers.includes(identity));
    return (
      revoked &&
      `${name} may not discover the other peers again until pulumi up has completed the revocation of ${revoked.identity}`
    );
  },
  async guardStart(stackRef, { plan, ...context }) {
    if (!hasFabric(plan)) return undefined;
    return (await import("./start-guard.js")).revocationGuard(stackRef, { ...context, plan });
  },
  dropDerived(stack, service) {
    if (service.role === "orderer") return dropBlockIndex(service);
    return service.role === "peer" ? offlineCommand(stack, service, "rebuild-dbs") : undefined;
  },
  async unreplicated(request, status, volume, running) {
    const { plan } = request.context;
    if (!hasFabric(plan)) return [];
    const { withoutCopy } = await import("./private-data.js");
    const holder = plan.services.find(
      ({ name, server, volumes }) =>
        name in running && server === volume.server && volumes.some((one) => one.name === volume.name),
    );
    return withoutCopy(request, dataInVolume(plan, status, volume, running), holder?.name);
  },
  isDiscoverable: ({ role }) => role === "peer",
  async watchDiscovery({ name }, plan, stack, runtime) {
    if (!hasFabric(plan)) return undefined;
    const { discoverySpec, readListings, waitForDiscovery } = await import(
      "../../actions/fabric/probes/discovery.js"
    );
    const operations = await readOperations(stack, outputSeconds).catch(() => undefined);
    if (!operations)
      return void logProgress(
        `warning: discovery of ${name} is not checked, because the stack's secret outputs could not be read`,
      );
    const admins = operations.organizations.flatMap(
      ({ mspId, tlsCaCertificate: tlsCa, identities: { Admin } }) =>
        Admin ? { mspId, tlsCa, certificate: Admin.certificate, privateKey: Admin.key } : [],
    );
    const spec = discoverySpec(plan, name);
    const before = await readListings(spec, { admins }, runtime);
    return () => waitForDiscovery({ ...spec, before }, { admins }, runtime);
  },
  // A rebuilt peer needs only its own organisation's joins and installations. A consenter has an action of its own.
  networkWideActions({ networks: { fabric } }, repaired) {
    const others = (fabric?.organizations ?? []).filter(({ peers }) =>
      repaired.every(({ name }) => !peers.includes(name)),
    );
    const ofChannel = [
      ...["config", "anchors-*", "*-release", "*-approve-*", "*-commit", "smoke"],
      ...others.flatMap(({ name }) => [`join-${name}`, `*-install-${name}`]),
    ];
    return [
      "fabric-revocations",
      "consenter-key-proposal",
      `${ordererQuorum}-reconnect`,
      ...(fabric?.channels ?? []).flatMap(({ name }) => ofChannel.map((action) => `${name}-${action}`)),
    ];
  },
  async remove(leaving) {
    if (leaving.service.role !== "orderer") return;
    // Loaded on demand, so that other commands do not load Fabric's protobuf modules.
    const { leaveChannels } = await import("./leave-channels.js");
    await leaveChannels(leaving);
  },
};

/** Fabric's hooks for the generic commands. */
export const fabricCommandHooks: CommandHooks = {
  key: "fabric",
  inspection,
  backup,
  partners,
  members,
};

/** Timeout for reading the stack outputs. */
const outputSeconds = 60;

/** Returns the planned chaincodes per peer, each with its health check call. */
export function chaincodesToCall(plan: Plan): CalledChaincode[] {
  return (plan.networks.fabric?.channels ?? []).flatMap((planned) =>
    planned.chaincodes.flatMap(({ name, check, packageId, services }) =>
      plan.services
        .filter((service) => services.includes(service.name))
        .map((service) => ({
          service: service.name,
          server: chaincodeServer(plan, service),
          packageId,
          peer: service.belongsTo ?? "",
          channel: planned.name,
          name,
          ...(check && { check }),
          ...(isShared(planned) && { mayWait: true }),
        })),
    ),
  );
}

const deniedText =
  "was not checked, because a policy or an ACL denies the call to its organisation's user and admin";

/** Calls the running chaincodes in parallel, as a user of each organisation. */
export async function probeChaincodes(
  stackRef: StackRef,
  chaincodes: readonly CalledChaincode[],
  running: Promise<readonly PlannedService[]>,
): Promise<CallResults> {
  // Loaded on demand, so that a stack without chaincodes does not load Fabric's protobuf modules.
  const { callChaincodes } = await import("../../actions/fabric/chaincode/chaincode-probe.js");
  const [reported, services] = await Promise.all([
    readOperations(stackRef, outputSeconds).catch(() => undefined),
    running,
  ]);
  const requested = chaincodes.filter(({ service }) => services.some(({ name }) => name === service));
  if (requested.length === 0) return { answered: [], unanswered: {}, skippedChecks: [] };
  const answered: string[] = [];
  const unanswered: Record<string, string> = {};
  if (!reported)
    return {
      answered,
      unanswered,
      skippedChecks: ["chaincode health: the stack's secret outputs could not be read"],
    };
  const calls = reported.organizations.map(async (organization) => {
    const own = requested.filter(({ peer }) => organization.peers.some(({ name }) => name === peer));
    try {
      return own.length > 0 ? await callChaincodes(reported, organization, own) : [];
    } catch (error) {
      return `chaincode health of ${organization.name}: ${onOneLine(messageOf(error))}`;
    }
  });
  const results = await Promise.all(calls);
  const problems = results.flatMap((one) => (typeof one === "string" ? [] : [...one]));
  const denied: StatusFinding[] = [];
  for (const [service, problem] of problems)
    if (problem === undefined) answered.push(service);
    else if (problem.isDenied) denied.push({ level: "warn", subject: service, message: deniedText });
    else unanswered[service] = problem.message;
  const outdated = problems.flatMap(([service, problem]) => (problem?.isOutdated ? service : []));
  return {
    answered,
    unanswered,
    findings: [...lostReleases(requested, outdated), ...denied],
    skippedChecks: results.filter((one) => typeof one === "string"),
  };
}

/**
 * Reports the chaincodes whose release no called peer has. If only some lack it, they may be catching up.
 * @param outdated the services whose peers lack it
 */
export function lostReleases(
  called: readonly Pick<CalledChaincode, "service" | "channel" | "name">[],
  outdated: readonly string[],
): StatusFinding[] {
  const stepsOf = ({ channel, name }: (typeof called)[number]) => `${channel}-${name}`;
  const served = called.filter(({ service }) => !outdated.includes(service)).map(stepsOf);
  const lost = new Map(
    called.filter((one) => !served.includes(stepsOf(one))).map((one) => [stepsOf(one), one]),
  );
  return [...lost].map(([actions, { channel, name }]) => {
    const next = `pulumi up --replace '**::${actions}-install-*' --replace '**::${actions}-commit'`;
    const message = `no peer has the last release of chaincode ${name}. If the ledgers have returned to older data, run ${next}`;
    return { level: "bad", subject: `channel ${channel}`, message, next };
  });
}

/** An orderer rebuilds a missing index from its block files (Fabric, common/ledger/blkstorage/blockfile_mgr.go). */
function dropBlockIndex({ volumes: [ledger] }: PlannedService): DropOperation | undefined {
  return (
    ledger && {
      script: `set -eu\nat=$(${volumeDirectory(ledger.name)})\nrm -rf "\${at:?}/index"\n`,
      command: ["rm", "-rf", `${ledger.path}/index`],
    }
  );
}

/** Returns a `peer node` command for a stopped peer. It runs in a temporary container with the peer's environment, ledger and files. */
export function offlineCommand(
  stack: string,
  { container, env }: PlannedService,
  action: Parameters<typeof peerCommand>[0],
): DropOperation {
  const command = peerCommand(action, "CORE_LEDGER_STATE_COUCHDBCONFIG_USERNAME" in env);
  const script = [
    "set -eu",
    `peer=${quote(container)}`,
    'work="$peer-rebuild"',
    'docker rm -f "$work" >/dev/null 2>&1 || true',
    `trap 'docker rm -f "$work" >/dev/null' EXIT`,
    `image=$(docker inspect --format '{{.Image}}' "$peer")`,
    `docker inspect --format '{{range .Config.Env}}{{println .}}{{end}}' "$peer" |`,
    '  docker create --name "$work" --env-file /dev/stdin --volumes-from "$peer" --network host --log-driver none \\',
    `    --label ${quote(`${labelKey.stack}=${stack}`)} --label ${labelKey.role}=admin \\`,
    `    --cap-drop ALL --security-opt no-new-privileges "$image" ${command.map(quote).join(" ")} >/dev/null`,
    'docker cp "$peer:/etc/hyperledger/peer" - | docker cp - "$work:/etc/hyperledger"',
    'docker start --attach "$work"',
    "",
  ].join("\n");
  return { script, command };
}
