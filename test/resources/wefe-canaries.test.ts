import { beforeAll, describe, expect, test, vi } from "vitest";
import { topologyOf } from "../../components/networks.js";
import { Mode } from "../../src/program/mode.js";
import { deploy } from "../../src/program/update.js";
import * as settings from "../../src/state/settings.js";
import { emptyStatus } from "../../src/state/status.js";
import { plainUpdate } from "../../src/topology/changes/update-conditions.js";
import type { Plan } from "../../src/topology/plan/model/plan.js";
import { renderServices } from "../../src/topology/plan/render.js";
import type { VendorPackage } from "../../src/topology/wefe/plan/types.js";
import { fullDriftReport } from "../canary/full-drift.js";
import { planOf, settingsOf, wefeStack } from "../support/topology/wefe/stack.js";
import { maskSecrets, type Registration, underMocks } from "./program.js";

/*
 * Plants passwords everywhere a vendor's compose or properties file may have one, and searches for them in everything
 * that is displayed, stored, or visible in a process list.
 */

const word = /canary-[a-z]+-[0-9a-f]{8}|wefe2020|wefepass/g;
const canary = (name: string) => `canary-${name}-0011aabb`;

/** Returns the lab's fixture with a password in every location. */
function planted(read: VendorPackage): VendorPackage {
  const check = { intervalSeconds: 10, timeoutSeconds: 5, retries: 3, startSeconds: 0 };
  return {
    ...read,
    services: read.services.map((one) => {
      if (one.name === "mysql")
        return {
          ...one,
          env: { ...one.env, MYSQL_ROOT_PASSWORD: canary("env"), DB: `mysql://root:${canary("url")}@h/a` },
          healthcheck: { ...check, test: ["CMD-SHELL", `mysqladmin ping -uroot -p${canary("check")}`] },
        };
      if (one.name === "redis")
        return {
          ...one,
          command: ["redis-server", "--requirepass", canary("command")],
          options: { ...one.options, entrypoint: ["sh", "-c", `PASSWORD=${canary("entry")} exec "$@"`] },
          healthcheck: { ...check, test: ["CMD", "redis-cli", "-a", canary("command"), "ping"] },
        };
      return one;
    }),
    files: {
      ...read.files,
      text: (path) =>
        path.endsWith("application.properties")
          ? `${read.files.text(path)}spring.redis.password=${canary("properties")}\n`
          : read.files.text(path),
    },
  };
}

const found = (value: unknown) => [...new Set(JSON.stringify(value ?? null).match(word) ?? [])].sort();

const stack = wefeStack({ members: { alpha: { server: "m1", rootOrganization: "Alpha" } } });
let plan: Plan;
let all: Registration[] = [];
let outputs: unknown;
const recorded = vi.spyOn(settings, "settingsOutput");
beforeAll(async () => {
  const planned = await planOf(stack, planted);
  plan = planned.plan;
  expect(planned.findings).toEqual([]);
  const names = [...new Set(plan.services.map(({ image }) => image))];
  const images = names.map((name) => ({
    kind: "reference" as const,
    name,
    reference: `registry.example.com/${name.replace(/:.*/, "")}@sha256:${"ab".repeat(32)}`,
    servers: [...new Set(plan.services.filter(({ image }) => image === name).map(({ server }) => server))],
  }));
  all = await underMocks("prod", async () => {
    const created = deploy(
      {
        previous: emptyStatus,
        mode: new Mode(),
        conditions: plainUpdate(new Date(), () => false),
        settings: {},
        written: {},
        sources: {},
        record: { digest: "", identities: [], imageIds: {} },
        plan,
        images,
        secrets: planned.secrets,
      },
      await topologyOf(plan),
    );
    outputs = { endpoints: created.endpoints, byHand: created.byHand, versions: created.versions };
  });
}, 60_000);

function named(name: string): Registration {
  const one = all.find((resource) => resource.name === name);
  if (!one) throw new Error(`nothing registers ${name}`);
  return one;
}

describe("a package password reaches its resource marked as secret", () => {
  test.each([
    { at: "in a variable", name: "prod-alpha-mysql", field: "envs", text: canary("env") },
    { at: "in a URL in a variable", name: "prod-alpha-mysql", field: "envs", text: canary("url") },
    { at: "in a health check", name: "prod-alpha-mysql", field: "healthcheck", text: canary("check") },
    { at: "in a command", name: "prod-alpha-redis", field: "command", text: canary("command") },
    { at: "in an entry point", name: "prod-alpha-redis", field: "entrypoints", text: canary("entry") },
    { at: "in an edited file", name: "m1-wefe-files", field: "stdin", text: canary("properties") },
  ])("$at", ({ name, field, text }) => {
    const { inputs } = named(name);
    expect(JSON.stringify(inputs[field])).toContain(text);
    expect(found(maskSecrets(inputs))).toEqual([]);
  });

  test("and unaltered, in the format that Docker expects", () => {
    const { inputs } = named("prod-alpha-mysql");
    const text = JSON.stringify(inputs.envs);
    expect(text).toContain(`"MYSQL_ROOT_PASSWORD=${canary("env")}"`);
    expect(text).toContain('"TZ=Asia/Shanghai"');
    expect(JSON.stringify(inputs.healthcheck)).toContain(
      `"tests":["CMD-SHELL","mysqladmin ping -uroot -p${canary("check")}"],"timeout":"5s"`,
    );
  });

  test("and a service without a password has no secret inputs", () => {
    for (const name of ["prod-alpha-nacos", "prod-union-mongo", "prod-alpha-wefe-board-service"]) {
      const { inputs } = named(name);
      expect([name, inputs]).toEqual([name, maskSecrets(inputs)]);
    }
  });
});

describe("no package password appears", () => {
  test("in the plan", () => expect(found(plan)).toEqual([]));

  test("in the rendered files", () => {
    const files = renderServices(plan, settingsOf(stack).images, plan.services);
    expect(found(files)).toEqual([]);
    expect(files).toContain("/wefe-union-service/cert/sdk.key:");
    expect(files).toContain("from: host.service:8088");
    expect(files).toContain("MYSQL_ROOT_PASSWORD: wefe/alpha-mysql/env/MYSQL_ROOT_PASSWORD");
    expect(files).toContain("mysqladmin ping -uroot -p***");
  });

  test("in a plain property of any resource", () => {
    for (const { name, type, inputs } of all)
      expect([type, name, found(maskSecrets(inputs))]).toEqual([type, name, []]);
  });

  test("in a label, a name or a dependency", () => {
    for (const { inputs, ...rest } of all) expect(found([rest, inputs.labels])).toEqual([]);
  });

  test("in a step's spec or command line, even if marked as secret, because process lists show them", () => {
    for (const { name, inputs } of all.filter(({ type }) => /^(command|consortium):/.test(type))) {
      const { stdin: _stdin, secrets: _secrets, ...rest } = inputs;
      expect([name, found(rest)]).toEqual([name, []]);
    }
  });

  test("in the applied settings and plan, which the state stores unencrypted", () => {
    const [applied] = recorded.mock.lastCall ?? [];
    expect(applied?.plan).toHaveProperty("services");
    expect(found(applied)).toEqual([]);
    expect(JSON.parse(JSON.stringify(applied?.plan))).toEqual(applied?.plan);
  });

  test("in a drift report in which every setting differs", () => {
    const text = fullDriftReport("prod", all);
    expect(text.includes('"prod-alpha-mysql env MYSQL_ROOT_PASSWORD","expected":"[secret]"')).toBe(true);
    expect(text.includes('"prod-alpha-redis command","expected":"[secret]","found":"[secret] differs"')).toBe(
      true,
    );
    expect(found(text)).toEqual([]);
  });

  test("in an output", () => expect(found(outputs)).toEqual([]));
});

test("the name of the IAM root organisation is set once IAM and MySQL are ready", () => {
  const { inputs, dependsOn } = named("alpha-root-organization");
  expect(dependsOn).toEqual(expect.arrayContaining(["alpha-mysql-ready", "alpha-welab-iam-ready"]));
  expect(inputs.spec).toMatchObject({
    container: "prod-alpha-mysql",
    name: "Alpha",
    id: "prod-alpha-mysql-id",
  });
});

test("the contract sources are uploaded to the console before the step that deploys them runs", () => {
  const uploads = JSON.stringify(named("prod-fisco-console").inputs.uploads);
  expect(uploads).toContain('"file":"/console/contracts/solidity/MemberContract.sol"');
  expect(named("wefe-contracts").dependsOn).toContain("fisco-console-ready");
  expect(named("fisco-console-ready").dependsOn).toContain("prod-fisco-console");
});
