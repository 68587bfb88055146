import { expect, test } from "vitest";
import { planOf, wefeStack } from "../../../../test/support/topology/wefe/stack.js";
import { explainExitLog } from "../../networks.js";

test.each([
  { existing: {} },
  { existing: { mongodb: "10.9.9.8" } },
  { existing: { mongodb: "10.9.9.8", fisco: "10.9.9.9" } },
])(
  "the union service starts after data-sync has caught up, with existing $existing",
  async ({ existing }) => {
    const { plan } = await planOf(wefeStack({ union: { server: "u1", existing } }));
    const named = (name: string) => plan.services.find((service) => service.name === name);
    expect(named("union-wefe-union-service")?.after).toContain("union-wefe-blockchain-data-sync");
    expect(named("union-wefe-blockchain-data-sync")?.ready?.map(({ kind }) => kind)).toEqual([
      "tcp",
      "caught-up",
    ]);
  },
);

test("the exporter accepts a gateway that waits for its member", async () => {
  const { plan } = await planOf(wefeStack({}, { monitoring: { server: "u1", externalPrometheus: true } }));
  const files = plan.services.find(({ name }) => name === "exporter-m1")?.files ?? [];
  const [config] = files.flatMap(({ source }) => (source.kind === "text" ? JSON.parse(source.text) : []));
  expect(config.services.filter((one: object) => "whileWaiting" in one)).toMatchObject([
    { name: "alpha-wefe-gateway", whileWaiting: { kind: "tcp", host: "127.0.0.1", port: 50052 } },
  ]);
});

const failed = "ERROR c.w.w.u.s.l.RegisterNodeInfoListener : registerUnionNode to blockchain failed";
const exception = "\n\ncom.welab.wefe.common.exception.StatusCodeWithException:";

test.each([
  { log: `${failed}${exception} data already exists`, known: true },
  { log: `${failed}${exception} transaction error，blockchain response error: timeout`, known: false },
  {
    log: `ERROR c.w.w.u.s.s.c.MemberContractService : add failed${exception} data already exists`,
    known: false,
  },
])("only a duplicate registration is explained: $log", ({ log, known }) => {
  expect(explainExitLog(log) !== undefined).toBe(known);
});
