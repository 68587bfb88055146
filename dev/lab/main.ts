import { readFile } from "node:fs/promises";
import { relative, resolve } from "node:path";
import { Command, Option } from "commander";
import { stringify } from "yaml";
import { handleOutputErrors } from "../../src/cli/output/output.js";
import { root } from "../../src/runtime/checkout.js";
import { stopEngine } from "../tools/engine.js";
import { ensureAgent } from "./agent.js";
import { requireEngine } from "./docker.js";
import { down, downHosts, removeHostImages } from "./down.js";
import { exportLines, labEnvironment } from "./environment.js";
import type { FaultOptions } from "./faults/fault.js";
import { faults, healFaults, injectFault } from "./faults/index.js";
import { type HostSettings, hostSettings } from "./host-settings.js";
import { up } from "./hosts.js";
import { ensureImages } from "./images/build.js";
import { imageGroupOf, imageGroups } from "./images/catalog.js";
import { minorOf } from "./images/fabric.js";
import { buildReleaseImages, readRelease } from "./images/fabric-release.js";
import { kubernetesCommand } from "./kubernetes/command.js";
import { currentLab, identityFile, inventoryFile } from "./lab.js";
import { login } from "./login.js";
import { checkNames, hostNames } from "./names.js";
import { parseCapacityOption } from "./simulated-capacity.js";
import { status } from "./status.js";
import { ensureWefePackage } from "./wefe-package/build.js";

interface UpFlags extends Omit<HostSettings, "daemon"> {
  readonly hosts: string;
  readonly names?: string;
  readonly disk?: string;
  readonly promise?: string;
  readonly daemonJson?: string;
}

const lab = currentLab();
const logProgress = (line: string) => console.error(line);

handleOutputErrors();

const program = new Command("lab")
  .description("Disposable servers on this machine: containers with their own Docker engine and sshd.")
  .showHelpAfterError();

program
  .command("up")
  .description("create or start hosts; running hosts are unchanged")
  .option("--hosts <count>", "number of hosts, named s1 … sN; 13 hosts are named as in Pulumi.prod.yaml", "4")
  .option("--names <list>", "host names, instead of --hosts, e.g. a,b,c")
  .option("--disk <size>", "dedicated disk for each new host, e.g. 4GiB (required by `fault disk-full`)")
  .option("--promise <list>", "simulated capacity that hosts report, e.g. cpus=8,memory=32GiB,disk=300GiB")
  .addOption(
    new Option(
      "--nat [kind]",
      "put the hosts behind NAT; only `hairpin` lets a host reach its public address",
    )
      .choices(["plain", "hairpin"])
      .preset("plain"),
  )
  .option("--jump <host>", "drop packets from this machine, so that SSH must go through this lab host")
  .addOption(new Option("--user <name>", "refuse root logins; this user has sudo").choices(["deploy"]))
  .addOption(
    new Option("--engine <kind>", "run a current Docker with the containerd image store").choices([
      "current",
    ]),
  )
  .addOption(new Option("--sshd <kind>", "run a current OpenSSH; requires micromamba").choices(["current"]))
  .option("--daemon-json <file>", "the engine's daemon.json")
  .action(async ({ nat, jump, user, engine, sshd, daemonJson, ...options }: UpFlags) => {
    const names =
      options.names === undefined ? hostNames(Number(options.hosts)) : checkNames(options.names.split(","));
    if (options.disk !== undefined && !/^[1-9]\d*(MiB|GiB)$/.test(options.disk)) {
      throw new Error(`--disk ${options.disk}: use MiB or GiB, e.g. 4GiB`);
    }
    const daemon: unknown = daemonJson && JSON.parse(await readFile(daemonJson, "utf8"));
    const settings = hostSettings.parse({ nat, jump, user, engine, sshd, daemon });
    const configured = Object.values(settings).some((value) => value !== undefined) ? names : [];
    const begun = Date.now();
    const inventory = await up(lab, {
      names,
      disk: options.disk,
      promise: options.promise === undefined ? undefined : parseCapacityOption(options.promise),
      settings: Object.fromEntries(configured.map((name) => [name, settings])),
      logProgress,
    });
    const { socket } = await ensureAgent();
    console.log(`${names.length} hosts ready in ${((Date.now() - begun) / 1000).toFixed(1)} s`);
    for (const name of names) console.log(`${name.padEnd(8)} ${inventory[name]?.address ?? "missing"}`);
    console.log(
      `inventory ${inventoryFile}\nkey       ${identityFile}\nagent     export SSH_AUTH_SOCK=${socket}`,
    );
  });

program
  .command("down")
  .description("remove the hosts, their disks, the network and the ssh agent")
  .argument("[hosts...]", "only these hosts")
  .option("--images", "also remove the host images")
  .option("--engine", "also stop the Docker engine, if `npm run setup` started it")
  .action(async (names: string[], options: { images?: true; engine?: true }) => {
    if (names.length > 0) {
      await requireEngine();
      await downHosts(lab, checkNames(names), logProgress);
    } else {
      await down(lab, logProgress);
    }
    if (options.images) await removeHostImages(logProgress);
    if (options.engine) logProgress(await stopEngine());
  });

program
  .command("status")
  .description("show each host's containers and number of accepted SSH logins")
  .option("--json", "print JSON")
  .action(async (options: { json?: true }) => {
    const hosts = await status(lab);
    if (options.json) return console.log(JSON.stringify(hosts, undefined, 2));
    if (hosts.length === 0) return console.log("no hosts. Create some: npm run lab -- up --hosts 4");
    for (const host of hosts) {
      console.log(
        `${host.name.padEnd(8)} ${host.address.padEnd(15)} ${host.state.padEnd(9)} ${host.acceptedLogins} logins`,
      );
      if (host.privateAddress) console.log(`           behind NAT at ${host.privateAddress}`);
      if (host.promise !== "") console.log(`           simulated capacity: ${host.promise}`);
      for (const container of host.containers) console.log(`           ${container}`);
    }
  });

program
  .command("env")
  .description("print shell exports for the lab: Pulumi, its state backend and the ssh agent")
  .action(async () => {
    process.stdout.write(exportLines(await labEnvironment()));
  });

program
  .command("images")
  .description("build a group of images; `npm run setup` builds only the fabric group")
  .argument("[group]", Object.keys(imageGroups).join(", "), "fabric")
  .option(
    "--fabric-programs <folder>",
    "instead of a group, build the orderer and peer images from an unpacked Fabric release archive",
  )
  .action(async (group: string, options: { fabricPrograms?: string }) => {
    if (options.fabricPrograms !== undefined) {
      const release = await readRelease(resolve(options.fabricPrograms));
      const archives = await buildReleaseImages(release, logProgress);
      const lines = {
        "consortium:images": { archives },
        "consortium:fabric": { version: minorOf(release) },
      };
      return console.log(stringify(lines).trimEnd());
    }
    const chosen = imageGroupOf(group);
    const built = await ensureImages(chosen, logProgress);
    console.log(built.length === 0 ? `${group}: nothing to build` : `${group}: built ${built.join(", ")}`);
  });

program
  .command("wefe-package")
  .description(
    "build the WeFe package fixture (not the vendor's package) and its images, and print their configuration",
  )
  .action(async () => {
    const { deploy, arch, images, checksums } = await ensureWefePackage(logProgress);
    const lines = {
      "consortium:wefe": {
        package: {
          path: relative(root, deploy),
          checksums: relative(root, checksums),
          images: { [arch]: [{ path: relative(root, images) }] },
        },
      },
    };
    console.log(stringify(lines).trimEnd());
  });

program
  .command("ssh")
  .description("log in to a host, or run a command there")
  .argument("<host>")
  .argument("[command...]")
  .option("--user <name>", "root or deploy; default: the user in the inventory")
  .action(async (host: string, command: string[], options: { user?: string }) => {
    process.exitCode = await login(host, options.user, command);
  });

program
  .command("fault")
  .description("inject a fault, or revert all faults with `fault heal`")
  .argument("<name>", [...faults.map((fault) => fault.name), "heal"].join(", "))
  .argument("[hosts...]", "default: all hosts")
  .option("--process <name>", "for kill: process name, e.g. java")
  .option("--rate <rate>", "for slow-link: outgoing rate limit, e.g. 1mbit")
  .option("--delay <time>", "for slow-link: delay of outgoing packets, e.g. 100ms")
  .option("--offset <seconds>", "for clock: time offset; negative values set the clock back", Number)
  .addHelpText(
    "after",
    `\nFaults:\n${faults.map((fault) => `  ${fault.name.padEnd(12)} ${fault.summary}`).join("\n")}`,
  )
  .action(async (name: string, hosts: string[], { offset, ...rest }: FaultOptions & { offset?: number }) => {
    await requireEngine();
    if (offset !== undefined && !Number.isInteger(offset))
      throw new Error("--offset: must be an integer number of seconds, e.g. -600");
    const options = offset === undefined ? rest : { ...rest, offsetSeconds: offset };
    const chosen =
      name === "heal" ? await healFaults(lab, hosts) : await injectFault(lab, name, hosts, options);
    console.log(`${name}: ${chosen.join(" ")}`);
  });

program.addCommand(kubernetesCommand(logProgress));

await program.parseAsync().catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
});
