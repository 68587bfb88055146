import { fileDrift } from "./file.js";
import type { ActualServer, ActualServers, Desired, DesiredHost, Drift } from "./types.js";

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
      expected: id === undefined ? "present" : short(id),
      found: found === undefined ? "missing" : short(found),
      remedy: "run pulumi up --refresh to restore the image",
    },
  ];
}

function volumeDrift(
  { server, name }: Desired["volumes"][number],
  { volumes }: ActualServer,
  network: string | undefined,
): Drift[] {
  const found = volumes[name];
  const drift = (expected: string, observed: string, remedy: string): Drift[] => [
    { server, kind: "volume", name, expected, found: observed, remedy },
  ];
  if (found === undefined)
    return drift(
      "present",
      "missing",
      'the data is lost; read "Lost data" in docs/guides/teardown.md before you run pulumi up',
    );
  if (network === undefined || found === network) return [];
  return drift(
    `network ${network}`,
    found === "" ? "no network label" : `network ${found}`,
    "the volume holds another network's data: identify its owner before starting any service on it",
  );
}

function scriptDrift(host: DesiredHost, found: ActualServer, { stack, network }: Desired): Drift[] {
  const { server } = host;
  const again = `run ./consortium repair --stack ${stack} to rerun the server preparation script`;
  const drift = (name: string, expected: string, observed: string, remedy: string): Drift => ({
    server,
    kind: "host",
    name,
    expected,
    found: observed,
    remedy,
  });
  const script = found.scripts.prepare;
  return [
    ...(network === undefined || found.owner === network
      ? []
      : [
          drift(
            "claim",
            `network ${network}`,
            found.owner === undefined ? "none" : `network ${found.owner}`,
            found.owner === undefined
              ? again
              : "another Pulumi state owns this server: manage the server from only one of the two states",
          ),
        ]),
    ...(host.script === undefined || script === host.script
      ? []
      : [
          drift(
            "preparation script",
            `marker ${short(host.script)}`,
            script ? `marker ${short(script)}` : "no marker",
            again,
          ),
        ]),
    ...found.stamped
      .filter(({ stamped, now }) => stamped !== now)
      .map(({ path, stamp, now }) => {
        const file = fileDrift(now);
        return drift(path, file.expected, file.found, reuploadRemedy(stack, server, stamp) ?? again);
      }),
    ...Object.entries(found.holds)
      .filter(([, held]) => !held)
      .map(([name]) =>
        drift(
          `package ${name}`,
          "held at its version",
          "not held",
          `run on ${server}: apt-mark hold ${name}`,
        ),
      ),
    ...(network === undefined ? [] : host.formed)
      .filter((quorum) => found.formed[quorum] !== network)
      .map((quorum) =>
        drift(
          `bootstrap marker of ${quorum}`,
          `network ${network}`,
          found.formed[quorum] === undefined ? "missing" : `network ${found.formed[quorum]}`,
          `run pulumi up --replace '**::${quorum}-formed' to verify the quorum and rewrite the marker`,
        ),
      ),
  ];
}

/** Returns the command that restores a vendor package file, or undefined for a file of the preparation script. */
function reuploadRemedy(stack: string, server: string, stamp: string): string | undefined {
  const [, name] = /^placed-(.+)$/.exec(stamp) ?? [];
  return name === undefined
    ? undefined
    : `run pulumi up --replace '**::${server}-${name}-files' to upload the file again; then run ./consortium restart --stack ${stack} 'server:${server}', because services read the file at startup`;
}

function short(hash: string): string {
  return hash.replace(/^sha256:/, "").slice(0, 12);
}
