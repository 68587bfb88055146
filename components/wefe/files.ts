import type * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { uploadName } from "../../src/actions/wefe/upload/scripts.js";
import type { UploadText } from "../../src/actions/wefe/upload/specs.js";
import { commandOnDelete } from "../../src/program/action.js";
import type { PreparedServer } from "../../src/program/deployment-target.js";
import type { NetworkIdentity } from "../../src/program/network-identity.js";
import type { Material } from "../../src/program/service/material.js";
import { asHost } from "../../src/runtime/pod.js";
import { actionCommand } from "../../src/state/actions.js";
import { isPackageSecret } from "../../src/topology/wefe/plan/secrets.js";
import type { GeneratedConfig, WefePlacement } from "../../src/topology/wefe/plan/types.js";

interface UploadedFilesArgs {
  readonly placement: WefePlacement;
  /** The vendor's package, relative to the project, and its checksum. */
  readonly package: { readonly path: string; readonly sha256: string };
  readonly network: NetworkIdentity;
  readonly server: PreparedServer;
  /** The certificates, keys and passwords that the generated files contain. Keys are secret. */
  readonly material: Material;
}

/**
 * Uploads the package files that one server's services mount. Generated files replace package files with the same path.
 * An update sends only the files that differ, and replaces only the services whose file digest has changed. Deleting
 * this resource deletes the files, but replacing it does not, because running services may still use them.
 */
export function uploadedFiles(
  name: string,
  { placement, package: from, network, server, material }: UploadedFilesArgs,
  opts: pulumi.CustomResourceOptions & { readonly dependsOn: readonly pulumi.Resource[] },
): command.local.Command {
  const { root, sources, texts } = placement;
  const isSecret = ({ mode, source }: GeneratedConfig) =>
    mode === "0600" || (source.kind === "material" && isPackageSecret(source.name));
  const content = ({ path, source }: GeneratedConfig): pulumi.Output<string> => {
    if (source.kind === "text") return pulumi.output(source.text);
    const found = material.get(source.name);
    if (!found) throw new Error(`${path}: no material named ${source.name}`);
    return found;
  };
  const placed = texts.map((text) =>
    isSecret(text)
      ? pulumi.output<UploadText>({ path: text.path, mode: text.mode, from: { secret: text.path } })
      : content(text).apply(
          (known): UploadText => ({ path: text.path, mode: text.mode, from: { text: known } }),
        ),
  );
  const secret = texts.filter(isSecret);
  const spec = {
    stack: network.stack,
    name: uploadName,
    root,
    server: asHost(server.forActions),
    package: from,
    sources,
    texts: placed,
    // The spec does not list the files inside the source directories, but the action must rerun when they change.
    digest: placement.digest,
  };
  return commandOnDelete(
    name,
    {
      action: "remove-files",
      create: actionCommand("upload-files"),
      spec,
      secrets:
        secret.length > 0
          ? { texts: Object.fromEntries(secret.map((text) => [text.path, content(text)])) }
          : undefined,
      // Deleting a replaced resource must not remove the files that its replacement uploaded.
      addPreviousOutputInEnv: true,
    },
    { ...opts, dependsOn: [server.prepared, ...opts.dependsOn] },
  );
}
