/** Checks the isolated copies of brokers and ZooKeeper servers, and that they have what the saved orderers need. */

import { z } from "zod";
import { readChildren, readContents } from "../../actions/fabric/kafka/zookeeper-wire.js";
import { parseJsonFields } from "../../actions/records/lease-scripts.js";
import { shortReason } from "../../runtime/exchange.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import { startCopy } from "../backup/start-copy.js";
import type { RehearsedNode } from "../command-hooks.js";

/** A sandbox has a loopback interface of its own, so this port is always free. */
const zookeeper = { host: "127.0.0.1", port: 2181 } as const;

/** Runs the server as an ensemble of one, which serves its data, and still checks its epoch files. */
const zookeeperScript = `set -eu
printf '%s\\n' dataDir=/data dataLogDir=/datalog initLimit=5 syncLimit=2 standaloneEnabled=false admin.enableServer=false \\
  "server.$(cat /data/myid)=${zookeeper.host}:2888:3888;${zookeeper.host}:${zookeeper.port}" >/data/rehearsal.cfg
exec "$@" /data/rehearsal.cfg`;

/** Starts the lines in which a broker's copy reports its data. */
const marker = "rehearsal:";

/** Reduces the output of `DumpLogSegments` to the first offset of each partition, and the offset after its last sound batch. */
const summary = `function report() { if (topic != "") print "${marker}", topic, first, end, state; fflush() }
$1 == "Dumping" { report(); name = $2; sub(/-0\\/.*/, "", name); if (name != topic) { topic = name; first = ""; state = "sound" } }
first == "" && /^(Log s|S)tarting offset:/ { first = end = $NF }
$1 == "baseOffset:" && ($2 != end || $NF != "true") || /^Found .* invalid bytes/ { state = "damaged" }
$1 == "baseOffset:" && state == "sound" { end = sprintf("%.0f", $4 + 1) }
$1 == "status" { if ($2 != 0) state = "damaged"; report(); exit $2 }`;

/**
 * A broker verifies no checksum after a clean shutdown, so Kafka's tool reads every segment first. A broker also needs a
 * ZooKeeper server to start. It gets an empty one from its own jars, whose cluster it can only join without an ID.
 */
const brokerScript = `set -eu
cd /var/lib/kafka/data
echo "${marker} $(grep ^cluster.id= meta.properties)"
sed -i /^cluster.id=/d meta.properties
files=$(ls [a-z]*-0/*.log | tr '\\n' ,)
[ -z "$files" ] ||
  { status=0; java -XX:MaxRAMPercentage=60 kafka.tools.DumpLogSegments --files "$files" || status=$?; echo status $status; } | awk '${summary}'
empty=$(mktemp -d)
printf '%s\\n' "dataDir=$empty" clientPortAddress=${zookeeper.host} clientPort=${zookeeper.port} admin.enableServer=false >"$empty/zoo.cfg"
java -Xmx32m -XX:TieredStopAtLevel=1 org.apache.zookeeper.server.ZooKeeperServerMain "$empty/zoo.cfg" >/dev/null 2>&1 &
exec "$@" --override zookeeper.connect=${zookeeper.host}:${zookeeper.port} --override zookeeper.ssl.client.enable=false \\
  --override zookeeper.connection.timeout.ms=600000`;

/** Returns the command with which a broker or a ZooKeeper server starts without the others. */
export function aloneCommand({ role, command, properties }: PlannedService): readonly string[] | undefined {
  // The copy in a pod has a network interface, on which it must not listen.
  const listeners = `listeners=${properties?.listeners?.replace("0.0.0.0", zookeeper.host)}`;
  const byRole: Readonly<Record<string, readonly string[]>> = {
    kafka: ["sh", "-c", brokerScript, "sh", ...command, "--override", listeners],
    // The last word is the configuration file.
    zookeeper: ["sh", "-c", zookeeperScript, "sh", ...command.slice(0, -1)],
  };
  return byRole[role];
}

/** What the copy of a broker has. Each topic has the offsets from `first` to just before `end`. */
interface SavedBroker {
  readonly name: string;
  readonly clusterId: string | undefined;
  readonly topics: ReadonlyMap<string, Readonly<Record<"first" | "end", number>>>;
}

/** What the copy of a ZooKeeper server has. */
interface SavedZooKeeper {
  readonly name: string;
  readonly clusterId: unknown;
  /** By topic, the IDs of the brokers that may become its leader. */
  readonly inSync: ReadonlyMap<string, readonly number[]>;
}

const brokerIds = z.array(z.int()).catch([]);

/** Collects the data of an ordering service's copies, and compares them. */
export class KafkaRehearsal {
  readonly #brokers = new Map<number | undefined, SavedBroker>();
  readonly #servers: SavedZooKeeper[] = [];
  readonly #offsets = new Map<string, number[]>();

  /** Notes the offset of the last message in each of an orderer's ledgers. It is negative if there is none. */
  addOrderer(offsets: Readonly<Record<string, number>>): void {
    for (const [channel, offset] of Object.entries(offsets))
      if (offset >= 0) this.#offsets.set(channel, [...(this.#offsets.get(channel) ?? []), offset]);
  }

  /** Starts a broker's copy, and returns its faults. */
  async checkBroker(node: RehearsedNode): Promise<string[]> {
    const { copy, service } = node;
    const failure = await startCopy(node, async () => {
      if (/KafkaServer id=\d+\] started/.test(await service.searchLog("] started"))) return undefined;
      const segments = (await service.searchLog(marker)).split(marker).length - 2;
      return `is starting, and has read ${Math.max(0, segments)} segments`;
    });
    const log = await service.searchLog(marker);
    // A topic has a line for each segment, and the last one counts.
    const topics = new Map(
      [...log.matchAll(/: ([\w.-]+) (\d+) (\d+) (sound|damaged)$/gm)].map(
        ([, topic = "", first, end, state]) => [topic, { first: Number(first), end: Number(end), state }],
      ),
    );
    const problems = [...topics].flatMap(([topic, { end, state }]) =>
      state === "damaged" ? `topic ${topic} is damaged at offset ${end}` : [],
    );
    if (failure !== undefined) problems.push(failure);
    const clusterId = /cluster\.id=([\w-]+)/.exec(log)?.[1];
    if (problems.length === 0) this.#brokers.set(copy.memberId, { name: copy.name, clusterId, topics });
    return problems;
  }

  /** Starts a ZooKeeper server's copy, and returns its faults. */
  async checkZooKeeper(node: RehearsedNode): Promise<string[]> {
    const dial = () => node.service.dial(zookeeper.host, zookeeper.port);
    const read = async (): Promise<undefined> => {
      const topics = await readChildren(await dial(), "/brokers/topics");
      const paths = topics.map((topic) => `/brokers/topics/${topic}/partitions/0/state`);
      const contents = await readContents(await dial(), ["/cluster/id", ...paths]);
      const [identity, ...states] = contents.map((text = "") => parseJsonFields(text));
      const inSync = new Map(topics.map((topic, at) => [topic, brokerIds.parse(states[at]?.isr)]));
      this.#servers.push({ name: node.copy.name, clusterId: identity?.id, inSync });
    };
    const failure = await startCopy(node, () => read().catch(shortReason));
    return failure === undefined ? [] : [failure];
  }

  /**
   * Returns what the restored orderers would miss. Each continues after its last offset, and panics if the leader lacks that.
   * Any in-sync replica may become the leader, and the others then drop what it lacks.
   */
  compare(): string[] {
    const problems = this.#servers.flatMap(({ name, clusterId, inSync }) => [
      ...[...this.#brokers.values()]
        .filter((broker) => broker.clusterId !== undefined && broker.clusterId !== clusterId)
        .map((broker) => `${broker.name} belongs to another Kafka cluster than the data of ${name}`),
      ...[...this.#offsets].flatMap(([topic, offsets]) => {
        const replicas = inSync.get(topic) ?? [];
        if (replicas.length === 0) return `${name} has no in-sync replica of topic ${topic}`;
        // A broker that has failed, or is not deployed, is listed already.
        return replicas
          .flatMap((id) => this.#brokers.get(id) ?? [])
          .flatMap((one) => lacks(one, topic, offsets));
      }),
    ]);
    return [...new Set(problems)];
  }
}

function lacks({ name, topics }: SavedBroker, topic: string, offsets: readonly number[]): string[] {
  const { first = 0, end = 0 } = topics.get(topic) ?? {};
  const held = first < end ? `offsets ${first} to ${end - 1}` : "no message";
  return offsets
    .filter((last) => last + 1 < first || last >= end)
    .map((last) => `${name} has ${held} of topic ${topic}, but an orderer continues after offset ${last}`);
}
