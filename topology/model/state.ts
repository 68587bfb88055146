import type { StoredResource } from "./stored-resource.js";

/** The last successful runs of a step program, e.g. `formed`: their specs and what they printed. */
export function storedSteps<Spec>(
  state: readonly Partial<Pick<StoredResource, "outputs">>[],
  step: string,
): { readonly spec: Spec; readonly stdout: string }[] {
  return state.flatMap(({ outputs: { create, environment, stdout } = {} }) => {
    const spec: unknown = Object(environment).CONSORTIUM_STEP;
    return String(create).endsWith(`run.mjs ${step}`) && typeof spec === "string"
      ? [{ spec: JSON.parse(spec) as Spec, stdout: String(stdout ?? "") }]
      : [];
  });
}

/** The random ID of a state's network; undefined when none was created. */
export function networkIdIn(state: readonly Partial<StoredResource>[]): string | undefined {
  const id = state.find(
    ({ type, urn = "" }) => type === "random:index/randomId:RandomId" && /::(fabric|network)-id$/.test(urn),
  );
  const hex = id?.outputs?.hex;
  return typeof hex === "string" ? hex : undefined;
}
