import { containerOf, dataVolume, limitsOf } from "../../../../plan/context.js";
import type { PlannedService } from "../../../../plan/model/service.js";
import { sortedEntries } from "../../../../plan/names.js";
import { heapMiBOf } from "../../../../plan/overrides.js";
import { secondaryPort } from "../../../../plan/ports.js";
import { rolePorts } from "../../roles.js";
import type { KafkaContext } from "./context.js";
import { javaServer } from "./java-server.js";
import { noPart, usesMessagingTls, zookeeperPart } from "./messaging.js";

/** Name of the ensemble's quorum. */
export const zookeeperQuorum = "zookeeper";

/** One ZooKeeper server as planned, with its connection details. */
export interface ZooKeeperMember extends PlannedService {
  /** The `myid`: 1-255 and unique in the ensemble. It cannot change, because the data volume stores it. */
  readonly memberId: number;
  readonly clientPort: number;
}

const commonProperties = {
  dataDir: "/data",
  dataLogDir: "/datalog",
  // The defaults of the zookeeper image.
  tickTime: "2000",
  initLimit: "5",
  syncLimit: "2",
  // The gates use srvr and mntr. All other commands are disabled.
  "4lw.commands.whitelist": "srvr,mntr",
  "admin.enableServer": "false",
  "autopurge.snapRetainCount": "3",
  "autopurge.purgeInterval": "1",
};

/**
 * Plans the ensemble in id order. Each server listens only on its private address. ZooKeeper 3.8 reads that address
 * from the `;address:port` suffix of the server entry for plaintext, and from a separate setting for TLS.
 */
export function planZooKeeper(context: KafkaContext): ZooKeeperMember[] {
  const { placement } = context;
  const members = sortedEntries(context.fabric.ordering.zookeeper)
    .sort(([, a], [, b]) => a.id - b.id)
    .map(([name, { server, id, port }]) => {
      const own = rolePorts.zookeeper;
      const allocateSecondary = (other: number) =>
        context.ports.allocate(server, secondaryPort(port, own.client, other));
      return {
        name,
        server,
        id,
        address: placement.listenAddress(server),
        client: port ?? context.ports.allocate(server, own.client),
        quorum: allocateSecondary(own.quorum),
        election: allocateSecondary(own.election),
      };
    });

  const tls = usesMessagingTls(context);
  const servers = Object.fromEntries(
    members.map((m) => [
      `server.${m.id}`,
      `${m.name}:${m.quorum}:${m.election}${tls ? "" : `;${m.address}:${m.client}`}`,
    ]),
  );
  const hosts = placement.hostEntries(members);

  return members.map((member): ZooKeeperMember => {
    const entry = context.fabric.ordering.zookeeper[member.name];
    const heapMiB = heapMiBOf(context.settings, { name: member.name, role: "zookeeper" }, entry);
    const part = tls ? zookeeperPart(member.name, member.address, member.client) : noPart;
    return {
      name: member.name,
      container: containerOf(context, member.name),
      memberId: member.id,
      owner: context.fabric.ordering.organization.name,
      role: "zookeeper",
      phase: "zookeeper",
      server: member.server,
      image: "fabric-zookeeper",
      ...javaServer({
        libraries: ["/apache-zookeeper-*/lib"],
        // The image's logging configuration.
        classPath: ["/conf"],
        setup: [`[ -s /data/myid ] || echo ${member.id} >/data/myid`],
        jvmOptions: [`-Xms${heapMiB / 2}m`, `-Xmx${heapMiB}m`],
        mainClass: "org.apache.zookeeper.server.quorum.QuorumPeerMain",
        configFile: "zoo.cfg",
        properties: {
          ...commonProperties,
          ...servers,
          ...part.properties,
          // By default, the quorum ports bind to the address of the server's name, which may not be a new pod's address.
          ...(member.address === placement.addressOf(member.server) ? {} : { quorumListenOnAllIPs: "true" }),
        },
        volumes: [
          dataVolume(context, member.name, "data", "/data", { myid: String(member.id) }),
          dataVolume(context, member.name, "datalog", "/datalog"),
        ],
        files: part.files,
      }),
      hosts,
      ports: [
        { ...placement.sharedPort("client", member.server, member.client), ...part.clientPort },
        placement.sharedPort("quorum", member.server, member.quorum),
        placement.sharedPort("election", member.server, member.election),
      ],
      limits: limitsOf(context, "zookeeper"),
      stopSeconds: 30,
      clientPort: member.client,
    };
  });
}

/** Returns the connect string for brokers: `zookeeper1:2181,zookeeper2:2181,…`. */
export function connectString(members: readonly ZooKeeperMember[]): string {
  return members.map((m) => `${m.name}:${m.clientPort}`).join(",");
}

/**
 * Returns the addresses of the members that compare the source of a server's connections with its member's certificate.
 * With TLS, every other member does (ZooKeeper 3.8, `ZKTrustManager`).
 */
export function sourceVerifiers(services: readonly PlannedService[], server: string): string[] {
  const members = services.filter(({ role, ports }) => role === "zookeeper" && ports[0]?.authority);
  const own = members.find((member) => member.server === server);
  const others = own ? members.filter((member) => member !== own) : [];
  return [...new Set(others.flatMap(({ ports }) => ports[0]?.address ?? []))];
}
