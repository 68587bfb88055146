/** A step's program. Previews show `spec` but must not show `secrets`. The result is printed as JSON. */
export interface Step<Spec, Secrets = Record<string, never>> {
  run(spec: Spec, secrets: Secrets): Promise<unknown>;
}
