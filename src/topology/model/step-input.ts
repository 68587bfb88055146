/**
 * How a step's input is passed to its process and stored in the state. The spec is JSON in the variable
 * `CONSORTIUM_STEP`, and the secrets are JSON on stdin. A spec that is too large for a variable goes to stdin too:
 * the variable is then `stdin`, and stdin has one line each for the spec, the secrets and the step's last result.
 */

/** The value of `CONSORTIUM_STEP` if the spec is on stdin. */
export const onStdin = "stdin";

/** Linux limits one variable or argument to 128 KiB (MAX_ARG_STRLEN). Half of that leaves room for the step's result. */
export const variableLimitBytes = 64 * 1024;

/** Checks whether a text is too large for an environment variable. */
export function exceedsVariable(text: string): boolean {
  return Buffer.byteLength(text) > variableLimitBytes;
}

/** Set in the command line of an update if the last result is on stdin. A replacement must not see that result. */
export const updateVariable = "CONSORTIUM_STEP_UPDATE";

/** The key under which the CLI adds the spec to an encrypted stdin. It is a symbol, so that it is never serialised. */
export const decryptedSpec: unique symbol = Symbol("decrypted spec");

/** The inputs or outputs of a step's resource. Their secrets may be in the form of `pulumi stack export`. */
type Properties = Readonly<Record<string, unknown>> | undefined;

function plain(value: unknown): unknown {
  const { plaintext } = Object(value);
  return typeof plaintext === "string" ? JSON.parse(plaintext) : value;
}

const variableIn = (properties: Properties) => plain(Object(plain(properties?.environment)).CONSORTIUM_STEP);

/** Checks whether a step's spec is on stdin. */
export function hasSpecOnStdin(properties: Properties): boolean {
  return variableIn(properties) === onStdin;
}

/** Returns a step's spec as JSON, or undefined if the resource is not a step or its spec is encrypted. */
export function specIn(properties: Properties): string | undefined {
  const stdin = plain(properties?.stdin);
  const text = hasSpecOnStdin(properties) ? (Object(stdin)[decryptedSpec] ?? stdin) : variableIn(properties);
  return typeof text === "string" ? text.split("\n", 1)[0] : undefined;
}

/** Returns the properties of a step without secrets, with another spec. */
export function withSpec(properties: NonNullable<Properties>, spec: string): NonNullable<Properties> {
  return hasSpecOnStdin(properties)
    ? { ...properties, stdin: spec }
    : { ...properties, environment: { ...(properties.environment as object), CONSORTIUM_STEP: spec } };
}
