import { describe, expect, test } from "vitest";
import { settingsWith } from "../../../../../../test/support/topology/rules/stack.js";
import { fabricPlanOf, referenceStack } from "../../../../../../test/support/topology/stack.js";
import type { Plan } from "../../../../plan/model/plan.js";
import type { PlannedFile } from "../../../../plan/model/service.js";
import { planNetwork } from "../../../../plan/plan.js";
import type { PlanWithFabric } from "../../types.js";

const planWith = (tls: boolean | undefined, logLevel = "info"): PlanWithFabric => {
  const input = referenceStack();
  if (!input.fabric) throw new Error("the stack has no Fabric network");
  if (tls !== undefined) input.fabric.ordering.tls = tls;
  input.fabric.ordering.orderers = {
    ...input.fabric.ordering.orderers,
    orderer1: { server: "o2", logLevel },
  };
  return fabricPlanOf(input, "prod");
};
const serviceOf = (plan: Plan, name: string) => {
  const service = plan.services.find((one) => one.name === name);
  if (!service) throw new Error(`no service ${name}`);
  return service;
};
const filesOf = (files: readonly PlannedFile[]) =>
  files.flatMap(({ path, mode, source }) => (source.kind === "text" ? [] : `${mode} ${path} ${source.name}`));

test.each([
  { tier: "trial", tls: undefined, deployed: undefined, speaks: true },
  { tier: "economy", tls: undefined, deployed: undefined, speaks: true },
  { tier: "production", tls: undefined, deployed: undefined, speaks: true },
  { tier: "production", tls: false, deployed: undefined, speaks: false },
  { tier: "trial", tls: undefined, deployed: true, speaks: true },
  { tier: "production", tls: undefined, deployed: false, speaks: false },
  { tier: "trial", tls: true, deployed: false, speaks: true },
])(
  "in tier $tier, tls=$tls with $deployed deployed resolves to $speaks",
  ({ tier, tls, deployed, speaks }) => {
    const settings = settingsWith({ tier, "fabric.ordering.tls": tls });
    const plan = planNetwork(settings, { stack: "prod", packages: { messagingTls: deployed } });
    const isAuthenticated = (name: string) => serviceOf(plan, name).ports.some(({ authority }) => authority);
    expect([
      isAuthenticated("zookeeper1"),
      isAuthenticated("kafka1"),
      serviceOf(plan, "orderer0.example.com").env.ORDERER_KAFKA_TLS_ENABLED === "true",
    ]).toEqual([speaks, speaks, speaks]);
  },
);

function consensusOf({ networks }: PlanWithFabric) {
  const { consensus } = networks.fabric.ordering;
  if (consensus.type !== "kafka") throw new Error("not on Kafka");
  return consensus;
}

describe("with TLS", () => {
  const plan = planWith(true);

  test("a ZooKeeper server accepts only TLS and requires certificates from clients and its ensemble", () => {
    const { files } = serviceOf(plan, "zookeeper2");
    const config = files.find(({ path }) => path === "/etc/consortium/zoo.cfg")?.source;
    const lines = config?.kind === "text" ? config.text.split("\n") : [];
    expect(new Set(lines.filter((line) => /^(server|secure|client|ssl)/.test(line)))).toEqual(
      new Set([
        "server.1=zookeeper1:2888:3888",
        "server.2=zookeeper2:2888:3888",
        "server.3=zookeeper3:2888:3888",
        "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
        "secureClientPort=2181",
        "secureClientPortAddress=10.0.0.12",
        "ssl.keyStore.location=/conf/tls/server.pem",
        "ssl.keyStore.type=PEM",
        "ssl.trustStore.location=/conf/tls/ca.pem",
        "ssl.trustStore.type=PEM",
        "ssl.clientAuth=need",
        "sslQuorum=true",
        "ssl.quorum.keyStore.location=/conf/tls/server.pem",
        "ssl.quorum.keyStore.type=PEM",
        "ssl.quorum.trustStore.location=/conf/tls/ca.pem",
        "ssl.quorum.trustStore.type=PEM",
        "ssl.quorum.clientAuth=need",
      ]),
    );
    expect(filesOf(files)).toEqual([
      "0600 /conf/tls/server.pem messaging/zookeeper/zookeeper2/pair",
      "0644 /conf/tls/ca.pem messaging/zookeeper/ca",
    ]);
  });

  test("a broker has no plaintext listener, requires client certificates, and has a separate certificate for ZooKeeper", () => {
    const { properties = {}, files } = serviceOf(plan, "kafka3");
    expect(
      Object.fromEntries(
        Object.entries(properties).filter(([key]) => /listeners|ssl|security|Socket/.test(key)),
      ),
    ).toEqual({
      listeners: "SSL://10.0.0.16:9092",
      "advertised.listeners": "SSL://kafka3:9092",
      "security.inter.broker.protocol": "SSL",
      "ssl.client.auth": "required",
      "ssl.keystore.type": "PEM",
      "ssl.keystore.location": "/etc/kafka/tls/broker.pem",
      "ssl.truststore.type": "PEM",
      "ssl.truststore.location": "/etc/kafka/tls/kafka-ca.pem",
      "zookeeper.ssl.client.enable": "true",
      "zookeeper.ssl.keystore.type": "PEM",
      "zookeeper.ssl.keystore.location": "/etc/kafka/tls/zookeeper-client.pem",
      "zookeeper.ssl.truststore.type": "PEM",
      "zookeeper.ssl.truststore.location": "/etc/kafka/tls/zookeeper-ca.pem",
      "zookeeper.clientCnxnSocket": "org.apache.zookeeper.ClientCnxnSocketNetty",
    });
    expect(filesOf(files)).toEqual([
      "0600 /etc/kafka/tls/broker.pem messaging/kafka/kafka3/pair",
      "0644 /etc/kafka/tls/kafka-ca.pem messaging/kafka/ca",
      "0600 /etc/kafka/tls/zookeeper-client.pem messaging/zookeeper/kafka3/pair",
      "0644 /etc/kafka/tls/zookeeper-ca.pem messaging/zookeeper/ca",
    ]);
  });

  test("an orderer has a Kafka client certificate and none for ZooKeeper", () => {
    const { env, files } = serviceOf(plan, "orderer0.example.com");
    expect(Object.fromEntries(Object.entries(env).filter(([key]) => key.includes("KAFKA_TLS")))).toEqual({
      ORDERER_KAFKA_TLS_ENABLED: "true",
      ORDERER_KAFKA_TLS_PRIVATEKEY_FILE: "/etc/hyperledger/orderer/kafka/client.key",
      ORDERER_KAFKA_TLS_CERTIFICATE_FILE: "/etc/hyperledger/orderer/kafka/client.crt",
      ORDERER_KAFKA_TLS_ROOTCAS_FILE: "/etc/hyperledger/orderer/kafka/ca.crt",
    });
    expect(filesOf(files).filter((line) => line.includes("messaging/"))).toEqual([
      "0600 /etc/hyperledger/orderer/kafka/client.key messaging/kafka/orderer0.example.com/key",
      "0644 /etc/hyperledger/orderer/kafka/client.crt messaging/kafka/orderer0.example.com/cert",
      "0644 /etc/hyperledger/orderer/kafka/ca.crt messaging/kafka/ca",
    ]);
  });

  test.each([
    { logLevel: "info", spec: "info:orderer.common.server,orderer.common.server.=warn" },
    {
      logLevel: "info:orderer.common.server.=debug",
      spec: "info:orderer.common.server.=debug:orderer.common.server,orderer.common.server.=warn",
    },
  ])(
    "an orderer at log level $logLevel does not log its configuration, which contains the private key",
    ({ logLevel, spec }) => {
      expect(serviceOf(planWith(true, logLevel), "orderer1.example.com").env.FABRIC_LOGGING_SPEC).toBe(spec);
    },
  );

  test("the ports are the same as without TLS, and each client port specifies the CA that it trusts", () => {
    const requested = plan.services.flatMap(({ name, ports }) =>
      ports.flatMap(({ port, authority }) =>
        authority === undefined ? [] : [`${name} ${port} ${authority}`],
      ),
    );
    expect(requested).toEqual([
      "zookeeper1 2181 zookeeper",
      "zookeeper2 2181 zookeeper",
      "zookeeper3 2181 zookeeper",
      "kafka1 9092 kafka",
      "kafka2 9092 kafka",
      "kafka3 9092 kafka",
      "kafka4 9092 kafka",
    ]);
    expect(plan.flows).toEqual(planWith(false).flows);
    expect(consensusOf(plan).brokers).toEqual(consensusOf(planWith(false)).brokers);
  });

  test("only member certificates have SANs, and no orderer has a ZooKeeper certificate", () => {
    const listed = (consensusOf(plan).messagingTls ?? []).map(
      ({ cluster, holder, use, dnsNames, ipAddresses }) =>
        `${cluster} ${use} ${holder}: ${[...dnsNames, ...ipAddresses].join(" ")}`,
    );
    expect(listed).toEqual([
      "zookeeper member zookeeper1: zookeeper1 10.0.0.11",
      "zookeeper member zookeeper2: zookeeper2 10.0.0.12",
      "zookeeper member zookeeper3: zookeeper3 10.0.0.13",
      "zookeeper client kafka1: ",
      "zookeeper client kafka2: ",
      "zookeeper client kafka3: ",
      "zookeeper client kafka4: ",
      "zookeeper client operator: ",
      "kafka member kafka1: kafka1 10.0.0.14",
      "kafka member kafka2: kafka2 10.0.0.15",
      "kafka member kafka3: kafka3 10.0.0.16",
      "kafka member kafka4: kafka4 10.0.0.17",
      "kafka client orderer0.example.com: ",
      "kafka client orderer1.example.com: ",
      "kafka client orderer2.example.com: ",
      "kafka client operator: ",
    ]);
  });
});

test("a plan without TLS has no TLS settings", () => {
  const plan = planWith(false);
  expect(JSON.stringify(plan)).not.toMatch(/SSL|ssl\.|messaging|KAFKA_TLS|authority/);
  expect(plan).toEqual(planWith(undefined));
});
