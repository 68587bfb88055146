/** A step's program. The state stores `spec` in plain text and encrypts `secrets`. The result is printed as JSON. */
export interface Step<Spec, Secrets = Record<string, never>> {
  run(spec: Spec, secrets: Secrets): Promise<unknown>;
}
