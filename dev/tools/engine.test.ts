import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { cachePath } from "../../src/runtime/checkout.js";
import { tryRun } from "../../src/runtime/process.js";
import { stopEngine } from "./engine.js";

vi.mock("../../src/runtime/process.js");
vi.mock("../../src/runtime/checkout.js", () => ({
  cachePath: (...parts: string[]) => [process.env.TMPDIR, `engine-${process.pid}`, ...parts].join("/"),
}));

test("an engine that runs other containers is left running, which is no error", async () => {
  const pidFile = cachePath("engine", "dockerd.pid");
  const engine = spawn("sh", ["-c", "echo; read line", pidFile]);
  onTestFinished(async () => {
    engine.kill();
    await rm(cachePath(), { recursive: true });
  });
  await once(engine.stdout, "data");
  await mkdir(cachePath("engine"), { recursive: true });
  await writeFile(pidFile, String(engine.pid));
  vi.mocked(tryRun).mockResolvedValue({ code: 0, stdout: "postgres\n", stderr: "" });
  expect(await stopEngine()).toBe("the Docker engine was not stopped, because it runs postgres");
  expect(engine.signalCode).toBeNull();
});
