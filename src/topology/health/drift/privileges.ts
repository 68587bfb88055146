import { capabilityNames } from "../../../protocols/formats/docker-format.js";
import { byName } from "../../plan/names.js";

/** The host privileges of a container, from the state or from Docker. Absent fields were not requested. */
export interface ContainerPrivileges {
  readonly privileged?: boolean | undefined;
  /** Capabilities, with or without `CAP_`. */
  readonly added?: readonly string[] | null | undefined;
  readonly dropped?: readonly string[] | null | undefined;
  readonly devices?: readonly Device[] | null | undefined;
  readonly securityOptions?: readonly string[] | null | undefined;
  /** `host` shares the server's PID namespace. */
  readonly pidMode?: string | undefined;
}

/** A host device. The container path defaults to the host path, and the permissions to `rwm`. */
export interface Device {
  readonly from: string;
  readonly path?: string | undefined;
  readonly permissions?: string | undefined;
}

/** The security option that Docker adds to a container that is privileged or shares the host PID namespace. */
const addedByDocker = "label=disable";

/** Formats each privilege as a string, normalised for comparison. */
export function formatPrivileges({
  privileged = false,
  added,
  dropped,
  devices,
  securityOptions,
  pidMode,
}: ContainerPrivileges): Readonly<Record<string, string>> {
  const list = (all: readonly string[] | null | undefined) =>
    [...(all ?? [])].sort(byName).join(" ") || "none";
  const isUnconfined = privileged || pidMode === "host";
  return {
    privileged: privileged ? "yes" : "no",
    "capabilities added": list(capabilityNames(added ?? [])),
    "capabilities dropped": list(capabilityNames(dropped ?? [])),
    devices: list(
      devices?.map(({ from, path, permissions }) => `${from}:${path || from}:${permissions || "rwm"}`),
    ),
    "security options": list(
      securityOptions?.filter((option) => !(isUnconfined && option === addedByDocker)),
    ),
    processes: pidMode || "its own",
  };
}
