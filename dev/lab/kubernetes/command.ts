import { spawn } from "node:child_process";
import { once } from "node:events";
import { Command } from "commander";
import { down } from "./down.js";
import { kubeconfigFile } from "./folder.js";
import { startGateway } from "./gateway.js";
import { kubectlLine } from "./kubectl.js";
import { controlPlane, type Machine, nodeCount } from "./machines.js";
import { cutPower } from "./power.js";
import { ensurePrograms } from "./programs.js";
import { listMachines, type MachineStatus, status } from "./status.js";
import { powerOn, up } from "./up.js";

/** `npm run lab -- kubernetes …` */
export function kubernetesCommand(logProgress: (line: string) => void): Command {
  const command = new Command("kubernetes")
    .description("manage a local Kubernetes cluster with a real control plane and nodes")
    // Options after `kubectl` are passed to kubectl.
    .enablePositionalOptions();

  command
    .command("up")
    .description("create or start the cluster; running machines are unchanged. Requires micromamba")
    .option("--nodes <count>", "minimum number of nodes, named n1 … nN", "3")
    .option("--json", "print the machines and the kubeconfig path as JSON")
    .action(async (options: { nodes: string; json?: true }) => {
      const begun = Date.now();
      await up(nodeCount(options.nodes), logProgress);
      const machines = await status();
      if (options.json)
        return console.log(JSON.stringify({ kubeconfig: kubeconfigFile, machines }, undefined, 2));
      show(machines);
      console.log(`ready in ${((Date.now() - begun) / 1000).toFixed(1)} s\n
for kubectl (or: npm run lab -- kubernetes kubectl get pods):
export KUBECONFIG=${kubeconfigFile}`);
    });

  command
    .command("status")
    .description("show the cluster's machines; exits with 1 unless all are ready")
    .option("--json", "print JSON")
    .action(async (options: { json?: true }) => {
      const machines = await status();
      if (options.json) console.log(JSON.stringify(machines, undefined, 2));
      else if (machines.length === 0) console.log("no cluster. Create one: npm run lab -- kubernetes up");
      else show(machines);
      if (machines.length === 0 || machines.some(({ state }) => state !== "ready")) process.exitCode = 1;
    });

  command
    .command("power-off")
    .description("power off machines: kills all their processes at once and keeps their disks")
    .argument("<machines...>", `n1 … nN, or ${controlPlane}`)
    .action(async (names: string[]) => {
      for (const { name } of await selectMachines(names)) await cutPower(name);
    });

  command
    .command("power-on")
    .description("start machines that are off, and wait until they are ready")
    .argument("<machines...>", `n1 … nN, or ${controlPlane}`)
    .action(async (names: string[]) =>
      powerOn(await selectMachines(names), await ensurePrograms(logProgress), logProgress),
    );

  command
    .command("gateway")
    .description("add the Gateway default/front for TLSRoutes, on port 443 of the control plane")
    .action(() => startGateway(logProgress));

  command
    .command("kubectl")
    .description("run kubectl as the cluster administrator")
    .argument("[arguments...]")
    .helpOption(false)
    .allowUnknownOption()
    .passThroughOptions()
    .action(async (args: string[]) => {
      const [program, ...line] = kubectlLine(args);
      const [code] = await once(spawn(program, line, { stdio: "inherit" }), "close");
      process.exitCode = Number(code ?? 1);
    });

  command
    .command("down")
    .description("remove the cluster and all its data")
    .action(() => down(logProgress));

  return command;
}

function show(machines: readonly MachineStatus[]): void {
  for (const { name, address, zone, state } of machines)
    console.log(
      `${name.padEnd(8)} ${address.padEnd(15)} ${state.padEnd(9)} ${zone ? `zone ${zone}` : ""}`.trimEnd(),
    );
}

async function selectMachines(names: readonly string[]): Promise<Machine[]> {
  const machines = await listMachines();
  const unknown = names.find((name) => !machines.some((machine) => machine.name === name));
  if (unknown !== undefined)
    throw new Error(
      `the cluster has no machine ${unknown}. Existing machines: ${machines.map(({ name }) => name).join(", ") || "none"}`,
    );
  return machines.filter(({ name }) => names.includes(name));
}
