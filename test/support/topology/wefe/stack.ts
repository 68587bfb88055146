import { deployTar } from "../../../../dev/lab/wefe-package/build.js";
import { packageTags } from "../../../../dev/lab/wefe-package/tags.js";
import { vendorPackageOf } from "../../../../src/artifacts/wefe/vendor-package.js";
import { type LoadedSettings, loadStack } from "../../../../src/config/load.js";
import type { StackInput } from "../../../../src/config/schema.js";
import { sha256 } from "../../../../src/protocols/formats/sha256.js";
import type { VendorArchive } from "../../../../src/topology/plan/images/archive-image.js";
import { planStack } from "../../../../src/topology/plan/plan.js";
import { pinsOf } from "../../../../src/topology/wefe/plan/package/pins.js";
import type { VendorPackage, WefePlan } from "../../../../src/topology/wefe/plan/types.js";
import { serversOf, wefeChain } from "../fisco/chain.js";
import { packageOfTar } from "./package.js";

export type WefeInput = NonNullable<StackInput["wefe"]>;

const packageSha = "0".repeat(64);

/** Returns a trial federation: a union with WeFe's default chain on u1, and member alpha on m1. */
export function wefeStack(wefe: Partial<WefeInput> = {}, more: Partial<StackInput> = {}): StackInput {
  return {
    tier: "trial",
    servers: serversOf({ u1: undefined, m1: undefined, m2: undefined, m3: undefined }),
    fisco: wefeChain,
    ...more,
    wefe: {
      package: {
        path: "vendor/wefe.tar",
        sha256: packageSha,
        rights: { privileged: ["wefe-fusion-service"] },
      },
      union: { server: "u1" },
      members: { alpha: { server: "m1" } },
      ...wefe,
    },
  };
}

/** Loads the settings of a valid stack. */
export function settingsOf(stack: StackInput): LoadedSettings {
  const { settings, findings } = loadStack({ ...stack }, { stack: "prod", directory: "/" });
  if (!settings || findings.length > 0) throw new Error(JSON.stringify(findings));
  return settings;
}

let read: Promise<VendorPackage> | undefined;

/** Reads the lab's fixture with all services that any side may run. Each stack ignores the unused ones. */
async function readFixture(): Promise<VendorPackage> {
  const files = await packageOfTar(await deployTar());
  const all = wefeStack({
    package: { path: "wefe.tar", sha256: files.digest },
    members: { alpha: { server: "m1", optional: ["serving", "fusion"] } },
  });
  const { wefe, ...settings } = settingsOf(all);
  if (!wefe) throw new Error("the stack has no federation");
  const pins = pinsOf(wefe.package, "/", { lines: [], unreadable: [] });
  const { vendorPackage, findings } = vendorPackageOf({ ...settings, wefe }, { kind: "tar", files, pins });
  if (!vendorPackage) throw new Error(JSON.stringify(findings));
  return { ...vendorPackage, archives: archivesOf(Object.values(packageTags).flat()) };
}

/** Returns the lab's package fixture, with a list of fake images. */
export function fixturePackage(): Promise<VendorPackage> {
  read ??= readFixture();
  return read;
}

/** Returns fake archive listings with the given image tags. */
export function archivesOf(
  tags: readonly string[],
  arches: readonly VendorArchive["arch"][] = ["amd64"],
): VendorArchive[] {
  return arches.map((arch) => ({
    path: `vendor/${arch}/allImages.tar`,
    arch,
    images: tags.map((tag) => ({
      tags: [tag],
      id: `sha256:${sha256(`${arch} ${tag}`)}`,
      architecture: arch,
      manifestDigest: `sha256:${sha256(`manifest ${arch} ${tag}`)}`,
    })),
  }));
}

/** Plans a stack with the fixture, and returns the findings about the package. */
export async function planOf(
  stack: StackInput,
  change: (read: VendorPackage) => VendorPackage = (same) => same,
) {
  const packages = { wefe: change(await fixturePackage()) };
  const { plan, secrets, findings } = planStack(settingsOf(stack), { stack: "prod", packages });
  const { wefe } = plan.networks;
  if (!wefe) throw new Error("the plan has no federation");
  return { plan, wefe: wefe satisfies WefePlan, secrets, findings };
}
