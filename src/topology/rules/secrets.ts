import { skippedChecks } from "../../config/errors/redact.js";
import { formatPath } from "../../config/findings.js";
import { providerOf } from "../../config/pulumi/shared.js";
import { type PlainSecret, plainSecrets } from "../../config/secrets.js";
import { commandLine } from "../../runtime/ssh/quote.js";
import type { ProposedUpdate, UpdateRule } from "./rule.js";

export const plainSecret: UpdateRule = {
  id: "plain-secret",
  severity: "error",
  holds:
    "passwords, keys and variables that hold credentials must be Pulumi secrets. `plainVariables` lists the variables that only look like credentials",
  source: "project rule: plain values are committed, and appear in plans and in the state",
  check(update, at) {
    const { settings, written, origin } = update;
    const harmless = settings.plainVariables ?? [];
    // A stack that overrides a shared secret does not keep it from being committed.
    const hidden = (origin?.file?.shared ?? []).filter(({ applies }) => !applies);
    const violation = (secret: PlainSecret, remedy: string) =>
      at(secret.path, {
        message: "this value holds a secret in plain text",
        found: skippedChecks,
        allowed: `${secret.isEncryptable ? "a Pulumi secret" : "a value without a secret"}${
          secret.variable ? `, or ${secret.variable} in consortium:plainVariables if it holds none` : ""
        }. If it was committed or deployed, treat it as disclosed`,
        remedy,
      });
    return [
      ...plainSecrets(written, harmless)
        .filter((secret) => !(origin?.isInCode && secret.isEncryptable) || takesOutput(secret))
        .map((secret) => violation(secret, remedyFor(secret, update))),
      ...hidden.flatMap(({ key, path, value }) =>
        plainSecrets(value, harmless, path).map((one) =>
          violation(one, `remove it from ${key} in Pulumi.yaml`),
        ),
      ),
    ];
  },
};

/** A program passes its other secrets as strings, which it may have decrypted. They are never stored or shown. */
function takesOutput({ path, variable }: PlainSecret): boolean {
  return variable === undefined ? path[0] === "images" : path[0] !== "backup";
}

function remedyFor({ path, isEncryptable }: PlainSecret, { plan, origin }: ProposedUpdate): string {
  if (!isEncryptable) return "remove the secret; this setting cannot be encrypted";
  if (origin?.isInCode) return "pass it as pulumi.secret(…) or config.requireSecret(…)";
  const { file, stack = plan.stack, configFile } = origin ?? {};
  const [setting = ""] = path;
  const target = [
    ...["--path", `consortium:${formatPath(path)}`, "--stack", stack],
    ...(configFile === undefined ? [] : ["--config-file", configFile]),
  ];
  // The value passes through a pipe, so that it reaches neither the process list nor the shell's history.
  const run = `run: pulumi config get ${commandLine(target)} | pulumi config set --secret ${commandLine(target)}`;
  const shared = providerOf(file?.shared ?? [], path);
  // `pulumi config set --path` would hide or replace the rest of these values.
  if (shared && shared.path.length < path.length)
    return `move ${shared.key} from Pulumi.yaml to the stack file, and ${run}`;
  if (typeof file?.own[setting] === "string")
    return `write consortium:${setting} as a YAML map instead of JSON text, and ${run}`;
  if (shared) return `${run}, and then remove ${shared.key} from Pulumi.yaml`;
  const isInFile = path.reduce<unknown>((value, key) => Object(value)[key], file?.raw) !== undefined;
  return file?.hasEnvironment && !isInFile ? "wrap the value in fn::secret in the ESC environment" : run;
}
