/** The other contenders, which create the same containers from the recipe. */
import { appendFile, mkdir, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { lastLines, tryRun } from "../../src/runtime/process.js";
import { type BenchEnvironment, loadImages, nodeArchive, stackOf } from "./environment.js";
import type { ContenderOperations, TimedOperation } from "./operation.js";
import type { ContenderName } from "./schedule.js";
import { programOf } from "./tools.js";

/** The directory that {@link writeRecipe} fills. */
export const recipe: string = cachePath("bench", "recipe");

/** Timeout for one command of a contender. */
const timeoutSeconds = 900;

/** The hand-written parallel shell scripts: one each for Kafka, Raft and FISCO BCOS. */
export function shell(target: BenchEnvironment): ContenderOperations {
  const script = (name: string, ...args: string[]) =>
    program("shell", [checkoutPath("dev", "bench", "shell", name), recipe, ...args], {
      SSH_AUTH_SOCK: target.stack.agentSocket,
    });
  const { node, servers } = target;
  if (node)
    return {
      "first up": { measured: () => script("up-fisco.sh", stackOf(servers), nodeArchive, node.version) },
      destroy: { measured: () => script("down.sh", stackOf(servers), "--images") },
    };
  return {
    "first up": {
      before: () => loadImages(target),
      measured: () => script(target.servers === 6 ? "up-raft.sh" : "up.sh"),
    },
    destroy: { measured: () => script("down.sh", stackOf(target.servers)) },
  };
}

/** Returns the operations that run the playbooks in `dev/bench/ansible`. */
export function ansible(target: BenchEnvironment): ContenderOperations {
  const playbook = (name: string, prepare: () => Promise<unknown> = async () => {}): TimedOperation => {
    // Each run has its own socket directory. Its path is short, because socket paths are limited to 107 characters.
    let sockets = "";
    return {
      before: async () => {
        sockets = await mkdtemp(join(tmpdir(), "bench-"));
        await prepare();
      },
      measured: () =>
        program(
          "ansible",
          [
            programOf("ansible", "ansible-playbook"),
            "--inventory",
            join(recipe, "inventory.json"),
            "--extra-vars",
            JSON.stringify({ recipe, stack: stackOf(target.servers) }),
            checkoutPath("dev", "bench", "ansible", name),
          ],
          {
            SSH_AUTH_SOCK: target.stack.agentSocket,
            LC_ALL: "C.UTF-8",
            ANSIBLE_CONFIG: checkoutPath("dev", "bench", "ansible", "ansible.cfg"),
            ANSIBLE_HOME: cachePath("bench", "ansible-home"),
            ANSIBLE_SSH_CONTROL_PATH_DIR: sockets,
            ANSIBLE_SSH_COMMON_ARGS: `-o UserKnownHostsFile=${join(recipe, "known_hosts")} -o StrictHostKeyChecking=yes`,
          },
        ),
      // Close the ControlPersist connections, so that no measurement starts with an open connection.
      after: async () => {
        for (const socket of await readdir(sockets))
          await tryRun(["ssh", "-o", `ControlPath=${join(sockets, socket)}`, "-O", "exit", "host"]);
        await rm(sockets, { recursive: true, force: true });
      },
    };
  };
  return {
    "first up": playbook("up.yml", () => loadImages(target)),
    "second run": playbook("up.yml"),
    destroy: playbook("down.yml"),
  };
}

/** Returns the operations that run the pyinfra scripts in `dev/bench/pyinfra`. */
export function pyinfra(target: BenchEnvironment): ContenderOperations {
  const deploys = checkoutPath("dev", "bench", "pyinfra");
  const deploy = (name: string) => () =>
    program(
      "pyinfra",
      [
        programOf("pyinfra", "pyinfra"),
        "--yes",
        "--fail-percent",
        "0",
        join(deploys, "inventory.py"),
        join(deploys, name),
      ],
      {
        SSH_AUTH_SOCK: target.stack.agentSocket,
        LC_ALL: "C.UTF-8",
        PYTHONPATH: [deploys, process.env.PYTHONPATH].filter((path) => path !== undefined).join(delimiter),
        PYTHONDONTWRITEBYTECODE: "1",
        BENCH_RECIPE: recipe,
        BENCH_STACK: stackOf(target.servers),
      },
    );
  return {
    "first up": { before: () => loadImages(target), measured: deploy("up.py") },
    "second run": { measured: deploy("up.py") },
    destroy: { measured: deploy("down.py") },
  };
}

/** Runs a contender's command in `.cache/bench`, and writes its output to `<name>.log` there. */
export async function program(
  name: ContenderName,
  argv: readonly [string, ...string[]],
  env: Readonly<Record<string, string>>,
): Promise<void> {
  const folder = cachePath("bench");
  await mkdir(folder, { recursive: true });
  const { code, stdout, stderr } = await tryRun(argv, { cwd: folder, env, timeoutSeconds });
  const log = join(folder, `${name}.log`);
  await writeFile(log, stdout);
  await appendFile(log, stderr);
  if (code !== 0)
    throw new Error(
      `${argv[0]}: exit status ${code}; the full output is in ${log}\n${lastLines(`${stdout}\n${stderr}`, 40)}`,
    );
}
