import { parseKeyValuePairs } from "../../actions/drift/inspected.js";
import { sha256 } from "../../protocols/formats/sha256.js";
import { labelKey } from "../../runtime/stored-names.js";
import type { ContainerInputs, DeclaredContainer } from "../../state/workloads.js";
import { bindText } from "../../topology/health/drift/bind-text.js";
import { formatPrivileges } from "../../topology/health/drift/privileges.js";
import type { ContainerSettings, DesiredContainer } from "../../topology/health/drift/types.js";
import { knownRoles, traitsOf } from "../../topology/networks.js";

/** The inputs from which each compared setting is derived. A setting is secret if any of its inputs is. */
const settingInputs: Readonly<Record<keyof ContainerSettings, readonly (keyof ContainerInputs)[]>> = {
  image: ["image"],
  spec: ["labels"],
  entrypoint: ["entrypoints"],
  command: ["command"],
  user: ["user"],
  rights: ["privileged", "capabilities", "devices", "securityOpts", "pidMode"],
  env: ["envs"],
  hosts: ["hosts"],
  volumes: ["volumes"],
  binds: ["volumes"],
  network: ["networkMode"],
  bridges: ["networksAdvanced"],
  ports: ["ports"],
  memoryMiB: ["memory"],
  cpus: ["cpus"],
  restart: ["restart"],
};

/** Returns the settings that are derived from secret inputs. */
function secretSettings(secretInputs: readonly string[]): Pick<DesiredContainer, "secret"> {
  const all = Object.keys(settingInputs) as (keyof ContainerSettings)[];
  const secret = all.filter((setting) =>
    settingInputs[setting].some((input) => secretInputs.includes(input)),
  );
  return secret.length === 0 ? {} : { secret };
}

/** Builds the desired container from its inputs in the state. Secrets are in plain text and flagged. */
export function containerFromState({
  server,
  id,
  inputs: given,
  secret,
}: Pick<DeclaredContainer, "id" | "inputs" | "secret"> & { readonly server: string }): DesiredContainer {
  const {
    image,
    entrypoints,
    command,
    user,
    volumes = [],
    labels = [],
    networksAdvanced = [],
    ports = [],
  } = given;
  const label = (desired: string) => labels.find((one) => one.label === desired)?.value;
  const spec = label(labelKey.spec);
  return {
    server,
    name: given.name,
    ...(id === undefined ? {} : { id }),
    settings: {
      ...(image === undefined ? {} : { image }),
      ...(spec === undefined ? {} : { spec }),
      ...(entrypoints === undefined ? {} : { entrypoint: entrypoints }),
      ...(command === undefined ? {} : { command }),
      ...(user === undefined ? {} : { user }),
      rights: formatPrivileges({
        privileged: given.privileged,
        added: given.capabilities?.adds,
        dropped: given.capabilities?.drops,
        devices: given.devices?.map(({ hostPath, containerPath, permissions }) => ({
          from: hostPath,
          path: containerPath,
          permissions,
        })),
        securityOptions: given.securityOpts,
        pidMode: given.pidMode,
      }),
      env: parseKeyValuePairs(given.envs ?? [], "="),
      hosts: Object.fromEntries((given.hosts ?? []).map(({ host, ip }) => [host, ip])),
      volumes: Object.fromEntries(
        volumes.flatMap(({ volumeName, containerPath }) =>
          volumeName === undefined ? [] : [[containerPath, volumeName]],
        ),
      ),
      network: given.networkMode ?? "default",
      ...(networksAdvanced.length > 0
        ? {
            bridges: networksAdvanced.map((one) => one.name),
            ports: Object.fromEntries(
              ports.map(({ ip, external, internal }) => [`${ip ?? ""}:${external ?? ""}`, String(internal)]),
            ),
          }
        : {}),
      ...bindsOf(volumes),
      memoryMiB: given.memory ?? 0,
      cpus: Number(given.cpus ?? 0),
      restart: given.restart ?? "no",
    },
    ...secretSettings(secret),
    files: filesOf(given.uploads, label(labelKey.role) ?? ""),
  };
}

function bindsOf(volumes: NonNullable<ContainerInputs["volumes"]>): Pick<ContainerSettings, "binds"> {
  const binds = volumes.flatMap(({ hostPath, containerPath, readOnly }) =>
    hostPath === undefined ? [] : [[containerPath, bindText(hostPath, readOnly ? "read" : "write")]],
  );
  return binds.length === 0 ? {} : { binds: Object.fromEntries(binds) };
}

function filesOf(uploads: ContainerInputs["uploads"], role: string): Record<string, string> {
  // The state may contain roles that this release no longer supports.
  const rewrites = knownRoles.has(role) ? traitsOf(role).rewrites : undefined;
  const compared = (uploads ?? []).filter(({ file }) => !rewrites?.includes(file));
  return Object.fromEntries(
    compared.flatMap(({ file, content, contentBase64 }) => {
      if (content !== undefined) return [[file, sha256(content)]];
      return contentBase64 === undefined ? [] : [[file, sha256(Buffer.from(contentBase64, "base64"))]];
    }),
  );
}
