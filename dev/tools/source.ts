/** The one decision between downloading and building. A failed download never changes it. */

import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { cachePath } from "../../src/runtime/checkout.js";
import { messageOf } from "../../src/runtime/ssh/errors.js";
import { readCacheKey, writeCacheKey } from "./cache-key.js";
import { filesUnder } from "./checksum.js";
import { proxyUrl, send } from "./download.js";
import { stateFolder } from "./environment.js";

/**
 * Where the Pulumi CLI, the providers, the Debian base image and the demos' images come from. `download` replaces what
 * was built earlier, and `build` keeps what was downloaded earlier.
 */
export type Source = "download" | "build";

/** The result of one request to a download host. */
export interface HostProbe {
  readonly host: string;
  readonly responds: boolean;
  /** The status, or the error. */
  readonly result: string;
}

export interface SourceDecision {
  readonly source: Source;
  readonly reason: string;
  /** Empty with `--offline`. */
  readonly probes: readonly HostProbe[];
}

/** What the decision depends on. */
export interface SourceFacts {
  readonly offline: boolean;
  readonly probes: readonly HostProbe[];
  /** The decision of this checkout's last set-up, or of the one that preceded the stacks. */
  readonly previous: string | undefined;
  /** The names of the demo stacks that have resources. */
  readonly stacks: readonly string[];
}

/** The hosts of the Pulumi CLI, of its providers and of the images. */
const downloadHosts = ["https://github.com/", "https://get.pulumi.com/", "https://registry-1.docker.io/v2/"];
const probeSeconds = 10;

export function decideSource({ offline, probes, previous, stacks }: SourceFacts): SourceDecision {
  const decided = (source: Source, reason: string) => ({ source, reason, probes });
  if (offline) return decided("build", "--offline or CONSORTIUM_OFFLINE is set");
  if (stacks.length > 0 && previous !== "download")
    return decided("build", `stack ${stacks[0]} still uses what was built`);
  const responding = probes.find(({ responds }) => responds);
  if (responding) return decided("download", `${responding.host} responds`);
  // The cached downloads need no network, and a lost connection must not start a build of ten minutes.
  if (previous === "download") return decided("download", "the last set-up downloaded");
  return decided("build", "no download host responds");
}

/** Probes the download hosts, decides and records the decision. @throws Error if the proxy variable is invalid */
export async function chooseSource({ offline }: Pick<SourceFacts, "offline">): Promise<SourceDecision> {
  if (!offline) proxyUrl();
  const facts = {
    offline,
    probes: offline ? [] : await Promise.all(downloadHosts.map(probeHost)),
    previous: await readCacheKey("source"),
    stacks: await deployedStacks(),
  };
  const decision = decideSource(facts);
  // While a stack exists, the record says what it was created with. The check of the prerequisites reports a failed write.
  if (facts.stacks.length === 0 || facts.previous === undefined)
    await writeCacheKey("source", decision.source).catch(() => {});
  return decision;
}

/** Returns the last set-up's decision. @throws Error if there was none */
export async function chosenSource(): Promise<Source> {
  const source = await readCacheKey("source");
  if (source === "download" || source === "build") return source;
  throw new Error("this checkout is not set up. Run: npm run setup");
}

/** Any status counts as a response, except a proxy's or a firewall's refusal. A 407 needs only the right password. */
export async function probeHost(url: string): Promise<HostProbe> {
  const { host } = new URL(url);
  try {
    const { statusCode } = (await send("HEAD", url, probeSeconds)).resume();
    return { host, responds: statusCode !== 403, result: `status ${statusCode}` };
  } catch (error) {
    // With an untrusted certificate, downloads need only the CA, which their error says.
    const result = messageOf(error) || String((error as NodeJS.ErrnoException).code);
    return { host, responds: /certificate/i.test(result), result };
  }
}

/** Lists the stacks that have resources, in the demos' file backends. */
export async function deployedStacks(backends = [stateFolder, cachePath("partners")]): Promise<string[]> {
  const stacks: string[] = [];
  for (const backend of backends)
    for (const file of await filesUnder(backend).catch(() => []))
      if (
        /\.pulumi\/stacks\/.*\.json$/.test(file) &&
        (await readFile(join(backend, file), "utf8")).includes('"urn"')
      )
        stacks.push(basename(file, ".json"));
  return stacks;
}
