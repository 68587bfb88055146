import { usesBrokers } from "../../../../protocols/fabric/consensus-traits.js";
import type { UpdateRule } from "../../../rules/rule.js";
import { deployedMessagingTls } from "../../changes/history/deployed-values.js";
import { publicClusterServers } from "./index.js";

const path = ["fabric", "ordering", "tls"];

/** The stack file alone must describe the network, because a command that cannot read the state plans a new one. */
const tlsStated: UpdateRule = {
  id: "kafka-tls-unstated",
  severity: "error",
  holds: "the stack file of a Kafka network that was deployed without TLS must state `tls: false`",
  source: "project rule: TLS is the default, and a running network cannot get it",
  check({ settings: { fabric }, status }, at) {
    if (!fabric || !usesBrokers(fabric.ordering) || fabric.ordering.tls !== undefined) return [];
    if (deployedMessagingTls(status) !== false) return [];
    return at(path, {
      message: "Kafka and ZooKeeper use TLS by default, but this network runs without it and cannot get it",
      found: "nothing",
      allowed: "false",
      remedy:
        "add `tls: false` to fabric.ordering. To stop using the unencrypted ports, then migrate to Raft (docs/guides/migrate-raft.md)",
    });
  },
};

const notExposed: UpdateRule = {
  id: "kafka-exposed",
  severity: "error",
  sparesDeployed: true,
  holds: "a new Kafka network without TLS must not listen on a public address",
  source: "project rule: anyone who reaches these ports can change or delete the blocks of every channel",
  check({ settings, status }, at) {
    const { fabric } = settings;
    if (!fabric || !usesBrokers(fabric.ordering) || fabric.ordering.tls !== false) return [];
    const exposed = publicClusterServers({ ...settings, fabric }).map(({ address }) => address);
    if (exposed.length === 0 || deployedMessagingTls(status) === false) return [];
    return at(path, {
      message: "Kafka or ZooKeeper would accept unauthenticated connections on a public address",
      found: `false, with ${exposed.join(", ")}`,
      allowed: "TLS, or private addresses",
      remedy: "remove `tls: false`",
    });
  },
};

/** The rules about Kafka that block only `validate` and updates. */
export const kafkaUpdateRules: readonly UpdateRule[] = [tlsStated, notExposed];
