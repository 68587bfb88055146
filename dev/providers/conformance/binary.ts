import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { connectEngine, type EngineClient } from "../rpc/harness.js";

/** A running plugin process. */
export interface RunningPlugin {
  readonly engine: EngineClient;
  close(): void;
}

/** Starts a plugin as the engine does, and reads its port from standard output. @throws Error with its stderr */
export async function startPlugin(
  program: string,
  environment: Readonly<Record<string, string>>,
): Promise<RunningPlugin> {
  const child = spawn(program, ["127.0.0.1:0"], {
    env: { ...process.env, ...environment },
    stdio: ["ignore", "pipe", "pipe"],
  });
  const port = await firstLine(child, program);
  const engine = connectEngine(Number(port));
  return {
    engine,
    close() {
      engine.close();
      child.kill();
    },
  };
}

function firstLine(child: ChildProcess, program: string): Promise<string> {
  return new Promise((resolve, reject) => {
    let output = "";
    child.stderr?.on("data", (chunk: Buffer) => {
      output += chunk.toString();
    });
    child.once("error", reject);
    child.once("close", (code) => reject(new Error(`${program} exited with ${code}: ${output}`)));
    if (child.stdout) createInterface(child.stdout).once("line", resolve);
  });
}
