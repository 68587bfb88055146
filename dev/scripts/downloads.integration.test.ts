import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startMirror } from "../../test/support/actions/images/mirror.js";
import { writeLegacyArchive } from "../../test/support/artifacts/archives.js";
import { imageDownload } from "./downloads.js";

test("the weekly check fails for a missing tag, and for a missing architecture", async () => {
  const registry = await startMirror("127.0.0.1", { protocol: "http" });
  onTestFinished(registry.close);
  const archive = join(mkdtempSync(join(tmpdir(), "image-")), "amd64.tar");
  await writeLegacyArchive(archive, { layers: [Buffer.from("layer")] });
  await registry.publish("library/node:22", archive);
  const image = `${registry.address}/library/node:22`;
  await imageDownload({ image, architectures: ["amd64"] }).check();
  await expect(imageDownload({ image }).check()).rejects.toThrow("no image for arm64");
  await expect(imageDownload({ image: `${image}.1` }).check()).rejects.toThrow("has no such image");
});
