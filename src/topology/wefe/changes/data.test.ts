import { expect, test } from "vitest";
import { packageOf } from "../../../../test/support/topology/wefe/package.js";
import { planOf, wefeStack } from "../../../../test/support/topology/wefe/stack.js";
import { readComposePackage } from "../../../artifacts/wefe/compose/package.js";
import { layoutFindings } from "../../../artifacts/wefe/vendor-package.js";
import type { VendorService } from "../plan/package/types.js";
import { wefeServices } from "../plan/services.js";
import { matchServices } from "../plan/sides.js";
import { dataFindings, packageChanges } from "./data.js";

function findingsOf(service: string, volumes: readonly string[]) {
  const files = packageOf({
    [`${service}/docker-compose.yml`]: JSON.stringify({ services: { [service]: { image: "a", volumes } } }),
    [`${service}/shipped/README`]: "note",
    [`${service}/config/application.properties`]: "wefe.file.upload.dir=/data/uploads/",
  });
  const { services, findings } = readComposePackage(files, { vendorRoot: "/opt/wefe" });
  return [...findings, ...matchServices(wefeServices, services).flatMap((one) => dataFindings(files, one))];
}

test.each([
  { service: "mysql", volumes: [] },
  { service: "mysql", volumes: ["./shipped:/var/lib/mysql"] },
  { service: "mysql", volumes: ["/data/mysql:/var/lib", "./shipped:/var/lib/mysql"] },
  { service: "mongo", volumes: ["/data/mongo:/data/db2"] },
  { service: "wefe-board-service", volumes: ["./config:/config:ro"] },
])(
  "$service with $volumes has data outside a volume, until the remedy is applied",
  ({ service, volumes }) => {
    const findings = findingsOf(service, volumes);
    expect(findings).toMatchObject([{ rule: "wefe-data-volume", severity: "error" }]);
    const [mount = ""] = /\/\S+:[^,]+/.exec(findings[0]?.remedy ?? "") ?? [];
    expect(findingsOf(service, [...volumes, mount])).toEqual([]);
  },
);

test.each([
  { volume: "./shipped:/opt", rules: ["wefe-directory-writable"] },
  { volume: "./shipped:/opt:ro", rules: [] },
  { volume: "./shipped/README:/README", rules: [] },
  { volume: "./missing.jar:/app.jar", rules: ["compose-file-missing"] },
  { volume: "./conf.d:/conf.d", rules: [] },
])("the mount $volume gives $rules", ({ volume, rules }) => {
  expect(findingsOf("wefe-flow", [volume]).map(({ rule }) => rule)).toEqual(rules);
});

const remounted =
  (change: object) =>
  ({ mounts }: VendorService) => ({
    mounts: mounts.map((one) => (one.kind === "data" ? { ...one, ...change } : one)),
  });

test.each([
  {
    change: "another source",
    service: "mysql",
    edit: remounted({ volume: "other" }),
    rules: ["wefe-data-moved"],
  },
  {
    change: "another path",
    service: "mongo",
    edit: remounted({ path: "/data" }),
    rules: ["wefe-data-moved"],
  },
  { change: "another name", service: "mysql", edit: () => ({ name: "db" }), rules: ["wefe-data-moved"] },
  {
    change: "another image",
    service: "mysql",
    edit: () => ({ image: "mysql:8" }),
    rules: ["wefe-database-image"],
  },
  { change: "another image", service: "wefe-flow", edit: () => ({ image: "flow:4" }), rules: [] },
  { change: "other logs", service: "wefe-flow", edit: remounted({ volume: "other" }), rules: [] },
])("a package with $change for $service gives $rules", async ({ service, edit, rules }) => {
  const deployed = await planOf(wefeStack());
  const next = await planOf(wefeStack(), (read) => ({
    ...read,
    files: { ...read.files, digest: "next" },
    services: read.services.map((one) => (one.name === service ? { ...one, ...edit(one) } : one)),
  }));
  expect(packageChanges(deployed.plan, next.plan).map(({ rule }) => rule)).toEqual(rules);
});

test.each([
  { file: "wefe_board_service/resources/docker-compose.yml", message: "WeFe 2.x" },
  { file: "mysql/resources/docker-compose.yml", message: "has no WeFe service" },
])("a package with only $file is refused", ({ file, message }) => {
  const files = packageOf({ README: "", [file]: "services: {}" });
  expect(layoutFindings(files)).toMatchObject([
    { severity: "error", message: expect.stringContaining(message) },
  ]);
  expect(readComposePackage(files, { vendorRoot: "/opt/wefe" }).findings).toMatchObject([
    { rule: "compose-file-unread" },
  ]);
});
