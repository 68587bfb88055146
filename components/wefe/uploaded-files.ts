import * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import type { UploadText } from "../../src/steps/wefe/place/specs.js";
import { isPackageSecret } from "../../src/topology/wefe/secrets.js";
import type { GeneratedConfig, WefePlacement } from "../../src/topology/wefe/types.js";
import type { PreparedServer } from "../deployment-target.js";
import type { NetworkIdentity } from "../network-identity.js";
import type { Material } from "../service/material.js";
import { stepCommand } from "../step.js";

export interface UploadedFilesArgs {
  readonly placement: WefePlacement;
  /** The vendor's package, relative to the project, and its checksum. */
  readonly package: { readonly path: string; readonly sha256: string };
  readonly network: NetworkIdentity;
  readonly server: PreparedServer;
  /** Content of the files that refer to material. Keys are secret. */
  readonly material: Material;
}

/**
 * Uploads the package files that one server's services mount, overlaid with generated files. An update sends only the
 * files that differ. Each service's digest determines whether it is replaced. The files are deleted with this resource,
 * which may be replaced while services still use them.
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
  return new command.local.Command(
    name,
    {
      create: stepCommand("place-files"),
      delete: stepCommand("remove-files"),
      environment: {
        CONSORTIUM_STEP: pulumi.jsonStringify({
          step: "place-files",
          stack: network.stack,
          name: "wefe",
          root,
          server: server.forSteps,
          package: from,
          sources,
          texts: placed,
          // The spec does not list the files inside the source directories, but the step must rerun when they change.
          digest: placement.digest,
        }),
      },
      ...(secret.length === 0
        ? {}
        : {
            stdin: pulumi.secret(
              pulumi.jsonStringify({
                texts: Object.fromEntries(secret.map((text) => [text.path, content(text)])),
              }),
            ),
          }),
      // Deleting a replaced resource must not remove the files that its replacement uploaded.
      addPreviousOutputInEnv: true,
      logging: command.local.Logging.Stderr,
    },
    { ...opts, dependsOn: [server.prepared, ...opts.dependsOn] },
  );
}
