import { cp, mkdir } from "node:fs/promises";
import defaultImages from "../../../../src/config/default-images.json" with { type: "json" };
import { cachePath, checkoutPath } from "../../../../src/runtime/checkout.js";
import { pullImage, withRetries } from "../../../tools/download.js";
import { goBuild } from "../../../tools/go-tools.js";
import { runInImage } from "../../host-image.js";
import type { LabImage } from "../image.js";
import { originLabels } from "../image.js";
import { fileEntry } from "../layer.js";

const source = checkoutPath("assets/images", "mycc");
const program = cachePath("images", "parts", "mycc");
const buildArguments = ["-ldflags=-s -w -buildid=", "-o", program, "."];

/** See README.md in this directory. */
export const mycc = imageFrom((onLine) => goBuild(source, buildArguments, onLine));

/** The same image for a machine without Go. */
export const myccFromDocker = imageFrom(async (onLine) => {
  const image = defaultImages["base-go"];
  await pullImage(image, onLine);
  const cwd = `${program}-source`;
  await cp(source, cwd, { recursive: true });
  const env = ["GOPROXY", "CGO_ENABLED=0", "GOCACHE=/tmp/cache", "GOPATH=/tmp/go"];
  await withRetries(
    () =>
      runInImage(image, ["go", "build", "-v", "-trimpath", "-buildvcs=false", ...buildArguments], {
        cwd,
        env,
        onLine,
      }),
    () => "The build downloads Go modules. Check HTTPS_PROXY and GOPROXY, and run the command again",
    onLine,
  );
});

function imageFrom(compile: (onLine: (line: string) => void) => Promise<void>): LabImage {
  return {
    name: "mycc",
    version: "1.0",
    inputs: [checkoutPath("dev", "lab", "images", "mycc"), source],
    async content(onLine) {
      await mkdir(cachePath("images", "parts"), { recursive: true });
      await compile(onLine);
      return {
        config: {
          env: [],
          entrypoint: ["/chaincode"],
          labels: originLabels("mycc", "1.0", "lab/images/mycc"),
        },
        layers: [[await fileEntry("/chaincode", program), { kind: "directory", path: "/tmp", mode: 0o1777 }]],
      };
    },
  };
}
