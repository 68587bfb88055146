import type { Fields } from "../rpc/fields.js";
import type { Props } from "../rpc/values.js";
import type { Inspected } from "./health.js";
import { decimalCpus, mebibytes } from "./units.js";

/**
 * Returns the live values of inputs that have drifted. A refresh records them, and the next update reverts them.
 * Unset inputs and values inherited from the image are not compared.
 */
export function changedInputs(desired: Fields, observed: Inspected): Props {
  return {
    ...stopped(desired, observed),
    ...image(desired, observed),
    ...restart(desired, observed),
    ...memory(desired, observed),
    ...cpus(desired, observed),
    ...environment(desired, observed),
    ...labels(desired, observed),
  };
}

function stopped(desired: Fields, { State }: Inspected): Props {
  const down = !State.Running && State.Status !== "restarting";
  return down && desired.flag("mustRun") !== false && desired.flag("start") !== false
    ? { mustRun: false }
    : {};
}

/** Compares the image only if the input is an image id, because a tag may now point to another image. */
function image(desired: Fields, { Image }: Inspected): Props {
  const given = desired.text("image");
  return given?.startsWith("sha256:") && Image !== given ? { image: Image } : {};
}

function restart(desired: Fields, { HostConfig }: Inspected): Props {
  const found = HostConfig.RestartPolicy?.Name;
  if (found === undefined) return {};
  // Docker reports "no" as an empty string.
  const name = found === "" ? "no" : found;
  return name === (desired.text("restart") ?? "no") ? {} : { restart: name };
}

function memory(desired: Fields, { HostConfig }: Inspected): Props {
  const compared = [
    ["memory", HostConfig.Memory],
    ["memorySwap", HostConfig.MemorySwap],
    ["memoryReservation", HostConfig.MemoryReservation],
  ] as const;
  return Object.fromEntries(
    compared.flatMap(([key, found]) => {
      const given = desired.number(key);
      // On a kernel without swap accounting, Docker drops the limit with a warning at creation.
      if (given === undefined || found === undefined || found <= 0) return [];
      const bytes = given > 0 ? mebibytes(given) : given;
      return found === bytes ? [] : [[key, found / mebibytes(1)]];
    }),
  );
}

function cpus(desired: Fields, { HostConfig }: Inspected): Props {
  const given = desired.text("cpus");
  const found = HostConfig.NanoCpus;
  if (given === undefined || found === undefined || Math.round(Number(given) * 1e9) === found) return {};
  return { cpus: decimalCpus(found) };
}

/** Preserves the input order, so that only real changes appear in the diff. */
function environment(desired: Fields, { Config }: Inspected): Props {
  const given = desired.texts("envs") ?? [];
  const found = new Map((Config.Env ?? []).map((pair) => [nameOf(pair), pair]));
  if (Config.Env === undefined || given.every((pair) => found.get(nameOf(pair)) === pair)) return {};
  return { envs: given.flatMap((pair) => found.get(nameOf(pair)) ?? []) };
}

function nameOf(pair: string): string {
  return pair.split("=")[0] ?? pair;
}

function labels(desired: Fields, { Config }: Inspected): Props {
  const given = desired.objects("labels");
  const found = Config.Labels;
  if (found === undefined) return {};
  const value = (label: Fields) => found?.[label.requiredText("label")];
  if (given.every((label) => value(label) === (label.text("value") ?? ""))) return {};
  return {
    labels: given.flatMap((label) => {
      const now = value(label);
      return now === undefined ? [] : [{ label: label.requiredText("label"), value: now }];
    }),
  };
}
