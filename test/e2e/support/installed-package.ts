/** A user without root, Docker or a compiler, who has the packed archive. The fallback providers are preinstalled. */
import { existsSync } from "node:fs";
import { chmod, copyFile, mkdir, mkdtemp, readFile, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { parse, stringify } from "yaml";
import { identityFile } from "../../../dev/lab/lab.js";
import { type BuiltPlugins, buildPlugins, installPlugins } from "../../../dev/providers/build.js";
import { ensureBackupTools } from "../../../dev/tools/backup.js";
import { toolEnvironment } from "../../../dev/tools/environment.js";
import { root } from "../../../src/runtime/checkout.js";
import { run, tryRun } from "../../../src/runtime/process.js";
import { type Configuration, type Invocation, LabStack, type Program } from "./stack.js";

/** Whether the user has published images and official plugins, which needs internet access. See .github/workflows/published.yml. */
export const usesPublished = process.env.CONSORTIUM_PUBLISHED === "1";

/** The system's programs on the user's PATH. The second line is what the scripts of the fallback providers run, the third the signer. */
const programs = [
  ...["node", "npm", "npx", "ssh", "ssh-keyscan", "sh", "bash", "cat", "sleep"],
  ...["cut", "id", "mkdir", "mv", "rm", "setsid"],
  ...["cp", "jq", "openssl"],
];

/** The provider versions that 0.2.0 and 0.3.0 request, where they differ from this checkout's. */
const releasedVersions: Readonly<Partial<Record<string, string>>> = { random: "4.21.2" };

/** Pulumi downloads a provider unless it finds the exact version, and the upgrade tests run earlier releases. */
function withReleasedVersions(built: BuiltPlugins): BuiltPlugins {
  const released = built.providers.flatMap((provider) => {
    const version = releasedVersions[provider.name];
    return version ? { ...provider, version } : [];
  });
  return { ...built, providers: [...built.providers, ...released] };
}

/** The user `nobody`. Its home directory has `first.tgz`, and `second.tgz`, which differs only in its version. */
export class PackageUser {
  readonly home: string;
  /** The variables with which `pulumi` uses this user's state. */
  readonly backend: Readonly<Record<string, string>>;
  readonly #registry: string;

  private constructor(home: string, registry: string) {
    this.home = home;
    this.#registry = registry;
    this.backend = {
      PULUMI_BACKEND_URL: `file://${home}`,
      PULUMI_CONFIG_PASSPHRASE_FILE: join(home, "passphrase"),
    };
  }

  static async create(): Promise<PackageUser> {
    const home = await mkdtemp(join(tmpdir(), "consortium-user-"));
    const bin = join(home, "bin");
    for (const folder of ["bin", ".ssh"]) await mkdir(join(home, folder));
    const locate = async (name: string) =>
      (await run(["sh", "-c", `command -v ${name}`], { env: toolEnvironment() })).trim();
    for (const name of programs) await symlink(await locate(name), join(bin, name));
    // The user may not be able to read the checkout.
    for (const name of ["pulumi", "peer", "osnadmin"]) await copyFile(await locate(name), join(bin, name));
    await copyFile(join(await ensureBackupTools(console.log), "restic"), join(bin, "restic"));
    const languageHost = "pulumi-language-nodejs";
    // Without the fallback providers, Pulumi downloads the official ones.
    if (usesPublished) await copyFile(await locate(languageHost), join(bin, languageHost));
    else
      await installPlugins(withReleasedVersions(await buildPlugins(join(home, "plugins"))), {
        pulumiHome: join(home, ".pulumi"),
        pulumiDirectory: bin,
      });
    // A lab that has only a cluster has no SSH key.
    if (existsSync(identityFile)) {
      await copyFile(identityFile, join(home, ".ssh/id_ed25519"));
      await chmod(join(home, ".ssh/id_ed25519"), 0o600);
    }
    await writeFile(join(home, "passphrase"), "correct horse");

    // Two test files may run at once, and both build in dist/.
    await run(["flock", "package.json", "npm", "run", "package", "--", "--pack-destination", home], {
      cwd: root,
    });
    const repack =
      "tar xf first.tgz; cd package; npm pkg set version=99.0.0; cd ..; tar czf second.tgz package";
    await run(["sh", "-ec", `mv consortium-*.tgz first.tgz; ${repack}`], { cwd: home });
    await run(["chown", "-hR", "nobody:", home]);
    return new PackageUser(home, (await run(["npm", "config", "get", "registry"])).trim());
  }

  /** Returns the command line that runs a program as this user. It does not fork, so a signal reaches the program. */
  commandLine(...argv: readonly string[]): Invocation["argv"] {
    const inherited = Object.entries(process.env).filter(([name]) =>
      /proxy|^npm_config_cafile$|CERT|^(GOGC|NODE_OPTIONS|NODE_COMPILE_CACHE|PULUMI_SKIP_CHECKPOINTS|VAULT_ADDR|VAULT_MAX_RETRIES)$|^CONSORTIUM_(ACCEPT|TIMEOUT_FACTOR)$/i.test(
        name,
      ),
    );
    const variables = Object.entries({
      ...Object.fromEntries(inherited),
      ...this.backend,
      HOME: this.home,
      // Pulumi would take the home directory from /etc/passwd.
      PULUMI_HOME: join(this.home, ".pulumi"),
      PATH: join(this.home, "bin"),
      PULUMI_SKIP_UPDATE_CHECK: "true",
      npm_config_audit: "false",
      npm_config_registry: this.#registry,
    }).map(([name, value]) => `${name}=${value}`);
    return [
      "setpriv",
      "--reuid=nobody",
      "--regid=nogroup",
      "--clear-groups",
      "env",
      "-i",
      ...variables,
      ...argv,
    ];
  }

  /** Runs a shell command in a directory of the user's home. @returns its output. @throws Error with it on failure */
  async shell(folder: string, line: string): Promise<string> {
    const { code, stdout } = await tryRun(this.commandLine("sh", "-c", `exec 2>&1; ${line}`), {
      cwd: join(this.home, folder),
    });
    if (code !== 0) throw new Error(`${line}: exit status ${code}\n${stdout.slice(-6000)}`);
    return stdout.trimEnd();
  }
}

/** A stack in the user's own project, which has the package installed. */
export class InstalledStack extends LabStack {
  readonly #user: PackageUser;

  private constructor(user: PackageUser, project: string, name: string) {
    const folder = join(user.home, project);
    super(name, join(folder, `Pulumi.${name}.yaml`), folder, {});
    this.#user = user;
  }

  /** Creates the stack for an existing stack file. */
  static async init(user: PackageUser, project: string, name: string): Promise<InstalledStack> {
    const stack = new InstalledStack(user, project, name);
    await mkdir(dirname(stack.log), { recursive: true });
    await writeFile(stack.log, "");
    await user.shell(
      project,
      `rm -rf ${stack.temporary} && mkdir ${stack.temporary} && pulumi stack init ${name}`,
    );
    return stack;
  }

  /** Edits the stack file in place, so that it keeps earlier edits and what commands have recorded. */
  override async configure(edit: (configuration: Configuration) => void = () => {}): Promise<void> {
    const document = parse(await readFile(this.file, "utf8")) as { config: Configuration };
    edit(document.config);
    await writeFile(this.file, stringify(document));
  }

  protected override invocation(
    program: Program,
    args: readonly string[],
    variables: readonly string[],
  ): Invocation {
    const path = program === "pulumi" ? program : "node_modules/.bin/consortium";
    return {
      argv: this.#user.commandLine(`TMPDIR=${this.temporary}`, ...variables, path, ...args),
      cwd: this.folder,
    };
  }
}
