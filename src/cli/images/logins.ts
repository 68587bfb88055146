import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { z } from "zod";
import { secretPlaceholder } from "../../config/errors/redact.js";
import type { ImageSettings } from "../../config/schema.js";
import { runPulumi } from "../../operations/stack/pulumi.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { tryRun } from "../../runtime/process.js";
import { registryHost } from "../../topology/plan/images/reference.js";

/** Credentials for a registry. */
export interface Login {
  readonly username: string;
  readonly password: string;
  /** Where they are configured, for messages. */
  readonly source: string;
}

/** Returns a cached lookup of logins by host: from `images.credentials`, or else from the Docker client's configuration. */
export function loginsOf({ credentials }: ImageSettings, stackRef: StackRef) {
  const known = new Map<string, Promise<Login | undefined>>();
  const lookUp = async (host: string) => {
    // A program passes its password as an Output, which the CLI cannot resolve.
    const unknown = stackRef.applied?.origin === "program" && credentials?.password === secretPlaceholder;
    if (!credentials || unknown || registryHost(credentials.address) !== host) return dockerLogin(host);
    const get = [
      "config",
      "get",
      "--path",
      "consortium:images.credentials.password",
      "--config-file",
      stackRef.file,
    ];
    const password =
      credentials.password === secretPlaceholder
        ? (await runPulumi([...get, "--non-interactive"], stackRef)).replace(/\r?\n$/, "")
        : credentials.password;
    return { username: credentials.username, password, source: "images.credentials" };
  };
  return (host: string): Promise<Login | undefined> => {
    const login = known.get(host) ?? lookUp(host);
    known.set(host, login);
    return login;
  };
}

const helperName = z.string().regex(/^[\w.-]*$/);
const dockerConfig = z.object({
  auths: z.record(z.string(), z.object({ auth: z.string().optional() })).default({}),
  credHelpers: z.record(z.string(), helperName).default({}),
  credsStore: helperName.optional(),
});

/** Returns what `docker login` stored. A missing or broken configuration means no login, because most images are public. */
async function dockerLogin(host: string): Promise<Login | undefined> {
  const source = join(process.env.DOCKER_CONFIG ?? join(homedir(), ".docker"), "config.json");
  try {
    const { auths, credHelpers, credsStore } = dockerConfig.parse(JSON.parse(await readFile(source, "utf8")));
    const [key = host, entry] = Object.entries(auths).find(([one]) => registryHost(one) === host) ?? [];
    const helper = credHelpers[host] ?? credsStore;
    if (helper) {
      const program = `docker-credential-${helper}`;
      const { code, stdout } = await tryRun([program, "get"], { stdin: key, timeoutSeconds: 30 });
      if (code === 0) {
        const stored = z.object({ Username: z.string(), Secret: z.string() }).parse(JSON.parse(stdout));
        return { username: stored.Username, password: stored.Secret, source: program };
      }
    }
    const [username, ...password] = Buffer.from(entry?.auth ?? "", "base64")
      .toString()
      .split(":");
    return username ? { username, password: password.join(":"), source } : undefined;
  } catch {
    return undefined;
  }
}
