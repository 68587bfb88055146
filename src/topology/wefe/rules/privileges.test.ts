import { expect, test } from "vitest";
import { planOf, wefeStack } from "../../../../test/support/topology/wefe/stack.js";
import type { ContainerOptions } from "../../plan/model/service.js";
import type { VendorService } from "../plan/package/types.js";
import { privilegeFindings } from "./privileges.js";

const service = (options: ContainerOptions, kind: "bridge" | "host" = "bridge"): VendorService => ({
  name: "wefe-x",
  folder: "wefe-x",
  place: { file: "wefe-x/docker-compose.yml", line: 2 },
  image: "wefe-x:1",
  command: [],
  env: {},
  hosts: {},
  ports: [],
  mounts: [],
  limits: {},
  dependsOn: [],
  attachment: kind === "host" ? { kind } : { kind, network: "wefe", aliases: [] },
  stopSeconds: 10,
  options,
});
const without = { path: "", images: { amd64: [], arm64: [] }, rights: {} };
const capabilities = (...add: string[]) => ({ capabilities: { add, drop: [] } });

test.each<{ asks: string; options: ContainerOptions; found?: string }>([
  { asks: "nothing", options: {} },
  { asks: "fewer privileges", options: { securityOptions: ["no-new-privileges:true"], readOnly: true } },
  { asks: "Docker's default capabilities", options: capabilities("NET_BIND_SERVICE", "cap_chown") },
  { asks: "thread priority", options: capabilities("SYS_NICE") },
  { asks: "privileged mode", options: { privileged: true }, found: "privileged true" },
  { asks: "SYS_ADMIN", options: capabilities("CHOWN", "CAP_SYS_ADMIN"), found: "cap_add CAP_SYS_ADMIN" },
  { asks: "every capability", options: capabilities("ALL"), found: "cap_add ALL" },
  {
    asks: "a disk",
    options: { devices: [{ from: "/dev/sda", path: "/dev/sda", permissions: "rwm" }] },
    found: "devices /dev/sda",
  },
  {
    asks: "no system call filter",
    options: { securityOptions: ["seccomp=unconfined"] },
    found: "security_opt seccomp=unconfined",
  },
  { asks: "the group of Docker's socket", options: { groups: ["docker"] }, found: "group_add docker" },
])("a service that requests $asks produces the finding $found", ({ options, found }) => {
  const findings = privilegeFindings(service(options), without);
  expect(findings.map(({ path, found }) => `${path.split(".").at(-1)} ${found}`)).toEqual(
    found ? [found] : [],
  );
});

test("a grant applies only to the listed key and service", () => {
  const onHost = service({ privileged: true }, "host");
  const keys = (rights: typeof without.rights) =>
    privilegeFindings(onHost, { ...without, rights }).map(({ path }) => path.split(".").at(-1));
  expect(keys({})).toEqual(["privileged", "network_mode"]);
  expect(keys({ privileged: ["wefe-x"] })).toEqual(["network_mode"]);
  expect(keys({ privileged: ["wefe-y"], network_mode: ["wefe-x"] })).toEqual(["privileged"]);
});

test.each([
  { by: "wefe-gateway", source: "wefe-gateway", access: "write", granted: [], refused: true },
  { by: "wefe-flow", source: "wefe-gateway", access: "write", granted: ["wefe-gateway"], refused: true },
  { by: "wefe-flow", source: "wefe-gateway", access: "write", granted: ["wefe-flow"], refused: false },
  { by: "wefe-flow", source: "wefe-gateway", access: "read", granted: [], refused: false },
  { by: "wefe-flow", source: "wefe-gateway/config", access: "write", granted: [], refused: false },
  // The union service runs on another server.
  { by: "wefe-union-service", source: "wefe-gateway", access: "write", granted: [], refused: false },
] as const)(
  "if wefe-gateway/config is mounted, $by has $access access to $source and $granted is granted, then refused=$refused",
  async ({ by, source, access, granted, refused }) => {
    const stack = wefeStack({
      package: {
        path: "wefe.tar",
        sha256: "0".repeat(64),
        rights: granted.length > 0 ? { volumes: [...granted] } : {},
      },
    });
    const { findings } = await planOf(stack, (read) => ({
      ...read,
      services: read.services.map((one) =>
        one.name === by
          ? { ...one, mounts: [...one.mounts, { kind: "package", source, path: "/app", access }] }
          : one,
      ),
    }));
    expect(findings.filter(({ severity }) => severity === "error").map(({ found }) => found)).toEqual(
      refused ? ["wefe-gateway is writable, and wefe-gateway mounts wefe-gateway/config"] : [],
    );
  },
);
