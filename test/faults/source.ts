import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { goBuild } from "../../dev/tools/go-tools.js";
import { cachePath } from "../../src/runtime/checkout.js";
import { artifactDirectory } from "./test-environment.js";

/**
 * Returns the settings of a chaincode whose Dockerfile copies the lab's sample chaincode, so that it builds in a second.
 * @param variant each value gives another build
 */
export function fromBinary(variant: string, build: object = {}) {
  const path = join(artifactDirectory, `binary-${variant}`);
  mkdirSync(path, { recursive: true });
  copyFileSync(cachePath("images", "parts", "mycc"), join(path, "chaincode"));
  writeFileSync(
    join(path, "Dockerfile"),
    `FROM scratch\nCOPY chaincode /\nENV VARIANT=${variant}\nENTRYPOINT ["/chaincode"]\n`,
  );
  return { image: undefined, path, build: { dockerfile: "Dockerfile", ...build } };
}

/** Like {@link fromBinary}, for a chaincode server that listens but never registers. */
export async function neverRegistering(build: object = {}) {
  const settings = fromBinary("listener", build);
  const program = join(settings.path, "chaincode");
  await goBuild(join(import.meta.dirname, "listener"), ["-o", program, "."], () => {});
  return settings;
}
