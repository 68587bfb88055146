import { setImmediate } from "node:timers/promises";
import { afterEach, expect, test, vi } from "vitest";
import { contextChecksum, readBuildContext } from "../../artifacts/images/build-context.js";
import { buildImage } from "./build.js";
import { localDocker } from "./docker-cli.js";

const context = { dockerfile: { text: "" }, ignore: [], include: [] };
const build = {
  context,
  checksum: contextChecksum(await readBuildContext(".", context)),
  id: "1",
  bases: {},
  args: {},
  architecture: "amd64",
  limits: { memoryBytes: 1024 ** 3, cpus: 1 },
};
const spec = { name: "cc", reference: "cc:1", architecture: "amd64", servers: [], build };

/** Lets each build fail with this output. Returns the starts and ends of the builds. */
function failWith(line: string): string[] {
  const events: string[] = [];
  vi.spyOn(localDocker, "run").mockImplementation(async ([command], options) => {
    if (command === "build") {
      events.push("start");
      await setImmediate();
      options?.onLine?.(line);
      events.push("end");
    }
    return { code: command === "version" ? 0 : 1, stdout: "", stderr: "" };
  });
  return events;
}

afterEach(() => void vi.restoreAllMocks());

test("a build is postponed only for the CA that the stack installs later", async () => {
  failWith(
    'Get "https://m.internal:5000/v2/": tls: failed to verify certificate: x509: certificate signed by unknown authority',
  );
  expect(await buildImage.run({ ...spec, mirrorCa: "m.internal:5000" }, {})).toEqual({ reference: "cc:1" });
  await expect(buildImage.run(spec, {})).rejects.toThrow("/etc/docker/certs.d/m.internal:5000/ca.crt");
});

test("a builder runs one build at a time, and a killed one names the memory limit", async () => {
  const events = failWith("The command returned a non-zero code: 137");
  await Promise.all(
    [1, 2].map(() =>
      expect(buildImage.run(spec, {})).rejects.toThrow("1024 MiB of memory. Raise build.memory"),
    ),
  );
  expect(events).toEqual(["start", "end", "start", "end"]);
});
