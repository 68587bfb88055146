import { join } from "node:path";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { validateFile } from "../../src/cli/commands/validate.js";
import type { Finding } from "../../src/config/findings.js";
import { withoutSecrets } from "../../src/config/secrets.js";
import { openStack } from "../../src/operations/stack/open.js";
import { emptyStatus } from "../../src/state/status.js";
import { changedSettingLines } from "../../src/topology/changes/summary/settings.js";
import { referencedStack } from "../resources/stack.js";
import { projectText, writeProject } from "../support/config/project.js";

type Settings = Readonly<Record<string, unknown>>;

const base = referencedStack();
const cluster = { servers: undefined, cluster: { context: "a", namespace: "b" } };
const repository = "s3:https://s3.bank.internal/a";
const password = { secure: "v1:a" };
const env = (variables: Settings) => ({ overrides: { peer: { env: variables } } });

function write(settings: Settings, shared = "") {
  const config = Object.entries({ ...base, ...settings }).map(([key, one]) => [`consortium:${key}`, one]);
  const text = stringify({ config: Object.fromEntries(config) });
  const folder = writeProject({ "Pulumi.yaml": projectText(shared), "Pulumi.dev.yaml": text });
  return { stack: "dev", label: "dev", folder, file: join(folder, "Pulumi.dev.yaml") };
}

async function errorsOf(settings: Settings, shared = ""): Promise<Finding[]> {
  const stackRef = write(settings, shared);
  const { output } = await validateFile(stackRef.file, "json", stackRef, async () => emptyStatus);
  expect(output).not.toContain("canary");
  return (JSON.parse(output) as Finding[]).filter(({ rule }) => /plain-secret|setting-ignored/.test(rule));
}

test.each<[Settings, string[]]>([
  [{ backup: { repository, password: "canary-0123456789" } }, ["backup.password"]],
  [
    { backup: { repository, password, env: { AWS_SECRET_ACCESS_KEY: "canary", AWS_DEFAULT_REGION: "eu" } } },
    ["backup.env.AWS_SECRET_ACCESS_KEY"],
  ],
  [
    {
      images: {
        ...base.images,
        credentials: { address: "a.bank.internal", username: "a", password: "canary" },
      },
    },
    ["images.credentials.password"],
  ],
  [
    {
      monitoring: {
        server: "p1",
        alertmanagerConfig:
          "{route: {receiver: canary}, receivers: [{name: canary, webhook_configs: [{url: 'https://a.bank.internal'}]}]}",
      },
    },
    ["monitoring.alertmanagerConfig"],
  ],
  [env({ API_KEY: "canary", DB_PASS: password, GOGC: "200" }), ["overrides.peer.env.API_KEY"]],
  [{ ...env({ TOKEN_COLOR: "red" }), plainVariables: ["TOKEN_COLOR"] }, []],
  [{ ...cluster, ssh: { user: "a" }, docker: {} }, ["docker", "ssh"]],
  [{ ...cluster, monitoring: { retention: "24h" } }, ["monitoring.retention"]],
  [{ ...cluster, fabric: { ...base.fabric, chaincodeSubnet: "10.9.0.0/24" } }, ["fabric.chaincodeSubnet"]],
  [{ monitoring: { server: "p1", externalPrometheus: true, labels: { a: "b" } } }, ["monitoring.labels"]],
  [{ overrides: { couchdb: { cpus: 1 }, peer: { cpus: 0.5 } } }, ["overrides.couchdb"]],
])("validate refuses in case %#", async (settings, paths) => {
  expect((await errorsOf(settings)).map(({ path }) => path)).toEqual(paths);
});

test("a shared setting may be meant for another stack", async () => {
  expect(await errorsOf(cluster, "consortium:ssh.user: a\nconsortium:overrides.couchdb.cpus: 1")).toEqual([]);
});

const command = "--path consortium:overrides.peer.env.API_KEY --stack dev";
const run = `run: pulumi config get ${command} | pulumi config set --secret ${command}`;
const sharedMap = "consortium:overrides: {value: {peer: {env: {API_KEY: canary}}}}";

test.each<[Settings, string, string]>([
  [env({ API_KEY: "canary" }), "", run],
  [{}, sharedMap, `move consortium:overrides from Pulumi.yaml to the stack file, and ${run}`],
  [
    {},
    "consortium:overrides.peer.env.API_KEY: canary",
    `${run}, and then remove consortium:overrides.peer.env.API_KEY from Pulumi.yaml`,
  ],
  [env({}), sharedMap, "remove it from consortium:overrides in Pulumi.yaml"],
  [
    { overrides: JSON.stringify(env({ API_KEY: "canary" }).overrides) },
    "",
    `write consortium:overrides as a YAML map instead of JSON text, and ${run}`,
  ],
])("the remedy fits the place of the secret in case %#", async (settings, shared, remedy) => {
  expect((await errorsOf(settings, shared)).map((one) => one.remedy)).toEqual([remedy]);
});

test("other commands plan such a stack as it is deployed, and render shows no secret", async () => {
  const stackRef = {
    ...write(env({ DB_PASSWORD: "canary" }), "data: delete"),
    state: Promise.reject(new Error()),
  };
  stackRef.state.catch(() => {});
  expect(JSON.stringify((await openStack(stackRef).desired()).plan)).toContain('"DB_PASSWORD":"canary"');
  expect(JSON.stringify((await openStack(stackRef).desired(withoutSecrets)).plan)).not.toContain("canary");
});

test.each<[Settings, Settings, string]>([
  [env({ API_KEY: "canary" }), env({ API_KEY: "canary2" }), "overrides.peer.env.API_KEY: changed"],
  [env({ API_KEY: "canary" }), env({}), "overrides.peer.env.API_KEY: changed"],
  [env({ API_KEY: "canary" }), {}, "overrides: removed (it was {peer: {env: {API_KEY: [secret]}}})"],
  [{}, env({ API_KEY: "canary" }), "overrides: unset → {peer: {env: {API_KEY: [secret]}}}"],
  [env({ GOGC: "1" }), env({ GOGC: "2" }), "overrides.peer.env.GOGC: 1 → 2"],
])("the summary shows no stored or new plain secret in case %#", (stored, desired, line) => {
  expect(changedSettingLines(stored, desired)).toEqual([line]);
});
