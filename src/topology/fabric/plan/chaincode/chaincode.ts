import type { ChaincodeSettings, ChannelSettings } from "../../../../config/fabric/schema.js";
import { modeVariables, serverVariables } from "../../../../config/fabric/source/variables.js";
import { sha256 } from "../../../../protocols/formats/sha256.js";
import { containerOf, limitsOf } from "../../../plan/context.js";
import type { PlannedBridge } from "../../../plan/model/server.js";
import type { Limits, PlannedService } from "../../../plan/model/service.js";
import { byName, defaultMspId, sortedEntries } from "../../../plan/names.js";
import { allNamed } from "../../../plan/services-on.js";
import type { FabricContext } from "../context.js";
import { type PeerMember, peersOf } from "../peer.js";
import { withoutNewVariables } from "../tuning.js";
import type { PeerOnServer, PlannedChaincode, PlannedChannel } from "../types.js";
import { chaincodeImage, minimumMemoryMiB, type NamedChaincode, recipeTypeOf } from "./chaincode-build.js";
import { planCollections } from "./collection-defaults.js";
import { chaincodeHostPlaceholder, chaincodePackage } from "./package.js";
import { ChaincodePorts } from "./port-allocation.js";

/** Returns the sizes that select a build's port. Changing their form would move every chaincode to a new port. */
function sizesOfBuild(context: FabricContext, { memory }: ChaincodeSettings): Limits {
  const { memoryMiB, cpus, openFiles } = limitsOf(context, "chaincode");
  return { memoryMiB: memory === undefined ? memoryMiB : Math.floor(memory / 1024 ** 2), cpus, openFiles };
}

function planChaincode(
  context: FabricContext,
  ports: ChaincodePorts,
  { peers, ...named }: NamedChaincode & { readonly peers: readonly PeerOnServer[] },
  settings: ChaincodeSettings,
): PlannedChaincode {
  const { version, indexes } = settings;
  const { channel, name, isNext } = named;
  const image = chaincodeImage(named, settings);
  const label = `${name}_${version}`;
  const build = {
    channel,
    name,
    version,
    image: context.settings.images.references[image] ?? image,
    imageId: context.packages.imageIds?.[image] || undefined,
    env: sortedEntries(settings.env ?? {}),
  };
  const digest = sha256(JSON.stringify(build)).slice(0, 16);
  const { port, derivedPort } = ports.allocate({ channel, name, build: digest }, settings, {
    ...build,
    limits: sizesOfBuild(context, settings),
    ...(Object.keys(indexes).length > 0 ? { indexes: sortedEntries(indexes) } : {}),
  });
  const content = {
    label,
    host: context.placement.guests.hostOf(chaincodeHostPlaceholder, port),
    port,
    indexes,
    files: (context.packages.chaincodeIndexes?.[image] ?? []).map(({ name, content }) => ({
      name,
      base64: Buffer.from(content).toString("base64"),
    })),
  };
  return {
    name,
    channel,
    ...(isNext && { isNext }),
    label,
    version,
    ...(settings.sequence === undefined ? {} : { sequence: settings.sequence }),
    policy: settings.policy,
    ...(settings.init ? { init: settings.init } : {}),
    ...(settings.check ? { check: settings.check } : {}),
    collections: planCollections(context, named, settings),
    port,
    ...(derivedPort !== undefined && { derivedPort }),
    build: digest,
    imageIds: { [image]: build.imageId ?? "" },
    packageId: chaincodePackage(content).id,
    package: content,
    services: peers.map((peer) => serviceName({ channel, name, port }, settings, peer)),
  };
}

/**
 * Returns the name of a peer's chaincode service. It includes the channel, because two channels may run the same
 * chaincode, and the port, so that a new build is a new service. A port that is set in the stack file is left out.
 */
function serviceName(
  { channel, name, port }: Pick<PlannedChaincode, "channel" | "name" | "port">,
  written: Pick<ChaincodeSettings, "port">,
  peer: { readonly name: string },
): string {
  return [name, ...(port === written.port ? [] : [port]), channel, peer.name].join("-");
}

/** Plans the channels and their chaincodes, sorted by name. */
export function planChannels(context: FabricContext, peers: readonly PeerOnServer[]): PlannedChannel[] {
  const ports = new ChaincodePorts(context);
  const invitations = new Map(Object.entries(context.packages.invitations ?? {}));
  return sortedEntries(context.fabric.channels).map(([channel, settings]) => {
    const joining = [...new Set(settings.organizations)]
      .sort(byName)
      .flatMap((name) => peersOf(peers, name))
      .filter(({ organization, shortName }) => settings.peers[organization]?.includes(shortName) ?? true);
    const isPartner = (name: string) => Object.hasOwn(context.fabric.partners, name);
    const partners = settings.organizations.filter(isPartner).sort();
    const invitation = invitations.get(channel);
    return {
      name: channel,
      organizations: settings.organizations.filter((name) => !isPartner(name)).sort(),
      ...(partners.length > 0 && { partners }),
      ...(invitation && { invitation }),
      ...(settings.addOrderers && { addOrderers: true }),
      peers: joining.map(({ name }) => name),
      ...agreementIn(settings),
      chaincodes: sortedEntries(settings.chaincodes).flatMap(([name, chaincode]) => {
        const current = planChaincode(context, ports, { channel, name, peers: joining }, chaincode);
        if (!chaincode.next) return [current];
        const next = planChaincode(
          context,
          ports,
          { channel, name, isNext: true, peers: joining },
          chaincode.next,
        );
        // A definition with the same build uses the same servers.
        return [current, next.packageId === current.packageId ? { ...next, services: [] } : next];
      }),
    };
  });
}

function agreementIn({ policies, acls }: ChannelSettings): Pick<PlannedChannel, "agreement"> {
  if (Object.keys(policies).length === 0 && !acls) return {};
  return { agreement: { policies, ...(acls ? { acls } : {}) } };
}

/** Returns the physical name of the chaincode Docker network, which is the same on all servers. */
function chaincodeNetwork({ stack }: FabricContext): string {
  return `${stack}-chaincode`;
}

/**
 * Plans a Docker network on each server that runs chaincode. Chaincode is user-supplied code, so it must not be able to
 * reach other chaincodes or host-local services, such as a peer's database.
 */
export function chaincodeBridges(
  context: FabricContext,
  chaincodes: readonly PlannedService[],
): PlannedBridge[] {
  const servers = chaincodes.filter(({ bridge }) => bridge).map(({ server }) => server);
  return [...new Set(servers)].sort(byName).map((server) => ({
    server,
    name: chaincodeNetwork(context),
    subnet: context.fabric.chaincodeSubnet,
    apart: true,
  }));
}

/** The parameters of a chaincode server. */
interface ServedChaincode {
  readonly port: number;
  readonly packageId: string;
  /** MSP id of the peer's organisation. */
  readonly mspId: string;
}

/** Returns the environment of a chaincode server. In all three shims, `getMspId` returns `CORE_PEER_LOCALMSPID`. */
function serverEnvironment({ port, packageId, mspId }: ServedChaincode): Record<string, string> {
  const each = (names: readonly string[], value: string) =>
    Object.fromEntries(names.map((name) => [name, value]));
  return {
    ...each(serverVariables.address, `0.0.0.0:${port}`),
    ...each(serverVariables.port, String(port)),
    ...each(serverVariables.id, packageId),
    ...modeVariables,
    CORE_PEER_LOCALMSPID: mspId,
  };
}

/** Plans one service per chaincode and channel peer. Only that peer connects to it. */
export function planChaincodeServices(
  context: FabricContext,
  channels: readonly PlannedChannel[],
  peers: readonly PeerMember[],
): PlannedService[] {
  const limits = limitsOf(context, "chaincode");
  return channels.flatMap((channel) =>
    channel.chaincodes.flatMap((chaincode) => {
      const written = context.fabric.channels[channel.name]?.chaincodes[chaincode.name];
      const settings = chaincode.isNext ? written?.next : written;
      if (!settings) throw new Error(`chaincode ${chaincode.name} is not in the settings of ${channel.name}`);
      return [...new Set(chaincode.services.length > 0 ? channel.peers : [])]
        .flatMap((name) => allNamed(peers, name))
        .map((peer): PlannedService => {
          const name = serviceName(chaincode, settings, peer);
          const { port, packageId } = chaincode;
          const mspId =
            context.fabric.organizations[peer.organization]?.mspId ?? defaultMspId(peer.organization);
          return {
            name,
            stableName: [chaincode.name, channel.name, peer.name].join("-"),
            groupName: chaincode.name,
            container: containerOf(context, name),
            owner: peer.organization,
            belongsTo: peer.name,
            role: "chaincode",
            phase: "chaincode",
            ...context.placement.guests.place(
              { server: peer.server, base: peer.chaincodeHost, portName: "chaincode", port },
              { network: chaincodeNetwork(context), aliases: [name] },
            ),
            image: chaincodeImage(chaincode, settings),
            command: [],
            env: withoutNewVariables(context, name, serverEnvironment({ port, packageId, mspId })),
            hosts: {},
            volumes: [],
            files: [],
            limits: { ...limits, memoryMiB: Math.max(limits.memoryMiB, minimumMemoryMiB(settings)) },
            stopSeconds: 10,
            // Node.js's shim has no handler for SIGTERM, so it would ignore the signal as the container's first process.
            ...(recipeTypeOf(settings) === "node" && { options: { init: true } }),
            ready: [{ kind: "listens", port }],
          };
        });
    }),
  );
}
