import type * as pulumi from "@pulumi/pulumi";
import type { BuildImageSpec } from "../actions/images/specs.js";
import type { Host } from "../runtime/host.js";
import { servingBuilds } from "../topology/changes/deployed.js";
import type { BuiltImage } from "../topology/plan/images/catalogue.js";
import { ActionResource } from "./action.js";
import type { CheckedStack } from "./stack.js";

/** Returns the input of `build-image`. @param servers the servers that must have the image afterwards */
export function buildSpec(
  { name, reference, architecture, build }: BuiltImage,
  servers: readonly Host[],
): BuildImageSpec {
  return { name, reference, architecture, build, servers };
}

/**
 * Builds the stack's images after the preflight and before any change, so that a compile error changes nothing.
 * @param checked the preflight's output
 * @returns the output of the last build, or `checked` if there is none
 */
export function buildImages(
  { images, plan, mirrorCa, mode, previous: status }: CheckedStack,
  checked: pulumi.OutputInstance<unknown>,
  opts: pulumi.CustomResourceOptions,
): pulumi.OutputInstance<unknown> {
  const serving = servingBuilds({}, status);
  // One at a time: compilers use all CPUs, and a second build of the same source is then cached.
  return images
    .filter((image) => image.kind === "built")
    .filter(({ build }) => !build.releases)
    .reduce((previous, image) => {
      const isPlanned = plan.servers.some(({ name }) => name === image.build.builder?.name);
      const spec = {
        ...buildSpec(image, []),
        ...(isPlanned ? { optional: true as const, mirrorCa: mirrorCa?.address } : {}),
      };
      const name = `${image.name}-${image.architecture}-build`;
      const last = status.builds.find((one) => one.name === name)?.spec as BuildImageSpec | undefined;
      const isServing =
        serving[image.name] === image.build.id && last?.build.repository === image.build.repository;
      // A recovery must work without a package registry, even if the builder was replaced. The delivery builds what is missing.
      const unchanged = isServing || mode.operation ? last : undefined;
      return new ActionResource(
        name,
        { action: "images:Build", spec: unchanged ?? spec },
        { ...opts, dependsOn: mode.onlyAfter(previous) },
      ).result;
    }, checked);
}
