import { shortId } from "../../plan/images/catalogue.js";
import { fileDrift } from "./containers.js";
import type { ActualServer, ActualServers, Desired, DesiredHost, Drift } from "./types.js";

/** The remedy for a deployed network whose ID is not in the state. */
export const notFromThisState =
  "the network was not created from this Pulumi state: check the backend with pulumi whoami -v, or restore the state (docs/guides/disaster-recovery.md)";

/** Reports drift of images, volumes and files written by host scripts. */
export function hostDrift(desired: Desired, observed: ActualServers): Drift[] {
  const on = <T extends { readonly server: string }>(
    things: readonly T[],
    evaluate: (thing: T, server: ActualServer) => readonly Drift[],
  ) =>
    things.flatMap((thing) =>
      [observed[thing.server]].flatMap((server) => (server ? evaluate(thing, server) : [])),
    );
  return [
    ...on(desired.images, imageDrift),
    ...on(desired.volumes, (volume, server) => volumeDrift(volume, server, desired.network)),
    ...on(desired.hosts, (host, server) => scriptDrift(host, server, desired)),
  ];
}

function imageDrift({ server, reference, id }: Desired["images"][number], { images }: ActualServer): Drift[] {
  const found = images[reference];
  if (found !== undefined && (id === undefined || found === id)) return [];
  return [
    {
      server,
      kind: "image",
      name: reference,
      expected: id === undefined ? "present" : shortId(id),
      found: found === undefined ? "missing" : shortId(found),
      remedy: "run pulumi up --refresh to restore the image",
    },
  ];
}

function volumeDrift(
  { server, name }: Desired["volumes"][number],
  { volumes }: ActualServer,
  network: string,
): Drift[] {
  const found = volumes[name];
  const drift = (expected: string, observed: string, remedy: string): Drift[] => [
    { server, kind: "volume", name, expected, found: observed, remedy },
  ];
  if (found === undefined)
    return drift(
      "present",
      "missing",
      "the data is lost; read docs/recovery/lost-data.md before you run pulumi up",
    );
  if (found === network) return [];
  return drift(
    `network ${network}`,
    found === "" ? "no network label" : `network ${found}`,
    "the volume holds another network's data: identify its owner before starting any service on it",
  );
}

function scriptDrift(host: DesiredHost, found: ActualServer, { stack, network }: Desired): Drift[] {
  const { server } = host;
  const again = `run npx consortium recover update --stack ${stack} to rerun the server preparation script`;
  const drifts: Drift[] = [];
  const report = (name: string, expected: string, observed: string, remedy: string) =>
    drifts.push({ server, kind: "host", name, expected, found: observed, remedy });

  if (found.owner !== network) {
    const otherState =
      "another Pulumi state owns this server: manage the server from only one of the two states";
    if (found.owner === undefined) report("claim", `network ${network}`, "none", again);
    else report("claim", `network ${network}`, `network ${found.owner}`, otherState);
  }
  const script = found.scripts.prepare;
  if (host.script !== undefined && script !== host.script) {
    const observed = script ? `marker ${shortId(script)}` : "no marker";
    report("preparation script", `marker ${shortId(host.script)}`, observed, again);
  }
  for (const { path, stamp, now } of found.stamped.filter(({ stamped, now }) => stamped !== now)) {
    const file = fileDrift(now);
    report(path, file.expected, file.found, reuploadRemedy(stack, server, stamp) ?? again);
  }
  for (const [name] of Object.entries(found.holds).filter(([, held]) => !held))
    report(`package ${name}`, "held at its version", "not held", `run on ${server}: apt-mark hold ${name}`);
  for (const quorum of host.bootstrapped) {
    const marked = found.bootstrapped[quorum];
    if (marked === network) continue;
    const remedy = `run pulumi up --replace '**::${quorum}-healthy' to verify the quorum and rewrite the marker`;
    const observed = marked === undefined ? "missing" : `network ${marked}`;
    report(`bootstrap marker of ${quorum}`, `network ${network}`, observed, remedy);
  }
  return drifts;
}

/** Returns the command that restores a vendor package file, or undefined for a file of the preparation script. */
function reuploadRemedy(stack: string, server: string, stamp: string): string | undefined {
  const [, name] = /^placed-(.+)$/.exec(stamp) ?? [];
  return name === undefined
    ? undefined
    : `run pulumi up --replace '**::${server}-${name}-files' to upload the file again; then run npx consortium service restart --stack ${stack} 'server:${server}', because services read the file at startup`;
}
