import { text } from "node:stream/consumers";
import { onStdin, updateVariable } from "../topology/model/step-input.js";

let lastOnStdin: string | undefined;

/** Reads the spec and the secrets of this step. */
export async function readInput(): Promise<{ readonly spec: unknown; readonly secrets: unknown }> {
  const variable = process.env.CONSORTIUM_STEP ?? "{}";
  const input = process.stdin.isTTY ? "" : await text(process.stdin);
  const [spec = "", secrets = "", last] = variable === onStdin ? input.split("\n") : [variable, input];
  if (process.env[updateVariable]) lastOnStdin = last || undefined;
  return { spec: JSON.parse(spec), secrets: JSON.parse(secrets.trim() || "{}") };
}

/** Returns the output of this step's last successful run. A step that is created or replaced has none. */
export function lastResult(): string | undefined {
  return lastOnStdin ?? process.env.PULUMI_COMMAND_STDOUT;
}
