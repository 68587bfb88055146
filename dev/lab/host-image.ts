import { mkdir } from "node:fs/promises";
import { cache, checkoutPath } from "../../src/runtime/checkout.js";
import { computeChecksum } from "../tools/checksum.js";
import { proxyVariables, withRetries } from "../tools/download.js";
import { withLock } from "../tools/lock.js";
import { chosenSource, type Source } from "../tools/source.js";
import { debianBases, ensureDebianBase } from "./debian-base.js";
import { docker, requireEngine, tryDocker } from "./docker.js";

const folder = checkoutPath("dev", "lab", "host");
const baseLabel = "consortium.lab.base";

/** The lab host image. It is the same on every machine, and its tag is the checksum of its inputs. */
export interface HostImage {
  readonly reference: string;
  /** The base image that it was built on, or undefined if it does not exist. */
  readonly base: string | undefined;
}

export async function findHostImage(): Promise<HostImage> {
  const reference = `consortium-lab/host:${(await computeChecksum([folder], Object.values(debianBases))).slice(0, 12)}`;
  const format = `--format={{index .Config.Labels "${baseLabel}"}}`;
  const { code, stdout } = await tryDocker(["image", "inspect", format, reference]);
  return { reference, base: code === 0 ? stdout.trim() : undefined };
}

/** Builds the image, which takes about a minute, and needs Docker access but not root. */
export async function buildHostImage(source: Source, onLine: (line: string) => void): Promise<HostImage> {
  const { reference } = await findHostImage();
  const base = await withLock("host-image", onLine, () => ensureDebianBase(source, onLine));
  const args = [`BASE=${base}`, ...proxyVariables()].map((arg) => `--build-arg=${arg}`);
  // On this machine's network, a VPN's DNS server and a proxy on loopback work too.
  const build = [
    "build",
    "--network=host",
    "--force-rm",
    ...args,
    `--label=${baseLabel}=${base}`,
    `--tag=${reference}`,
    folder,
  ];
  await withRetries(
    () => docker(build, { onLine, timeoutSeconds: 1800 }),
    () => "The build installs packages from Debian's mirror. Check http_proxy, and run the command again",
    onLine,
  );
  return { reference, base };
}

/** Returns the image's reference. If the image is missing, builds it from the source that the set-up chose. */
export async function ensureHostImage(onLine: (line: string) => void): Promise<string> {
  const { reference, base } = await findHostImage();
  if (base !== undefined) return reference;
  await requireEngine();
  return (await buildHostImage(await chosenSource(), onLine)).reference;
}

/** How a container runs a tool: `cwd` is a directory in the cache, and `env` names variables to pass on. */
interface ToolOptions {
  readonly cwd?: string;
  readonly env?: readonly string[];
  readonly onLine?: (line: string) => void;
}

/** Runs a tool of an image as this user, on this machine's network, with the checkout's cache at its own path. */
export async function runInImage(
  image: string,
  [program, ...args]: readonly [string, ...string[]],
  { cwd = cache, env = [], onLine = () => {} }: ToolOptions,
): Promise<string> {
  await mkdir(cwd, { recursive: true });
  const options = [
    "--rm",
    "--network=host",
    `--user=${process.getuid?.()}:${process.getgid?.()}`,
    // SELinux would deny access to the mount.
    "--security-opt=label=disable",
    `--volume=${cache}:${cache}`,
    `--workdir=${cwd}`,
    ...[...proxyVariables(), ...env].map((name) => `--env=${name}`),
    `--entrypoint=${program}`,
  ];
  return docker(["run", ...options, image, ...args], { onLine, timeoutSeconds: 1800 });
}

/** Runs one of Debian's tools, such as apt, so that the result does not depend on this machine's distribution. */
export async function runInDebian(
  argv: readonly [string, ...string[]],
  options: ToolOptions = {},
): Promise<string> {
  return runInImage(await ensureHostImage(options.onLine ?? (() => {})), argv, options);
}
