import { homedir } from "node:os";
import { join } from "node:path";
import { z } from "zod";
import { secretPlaceholder } from "../../config/errors/redact.js";
import { formatPath } from "../../config/findings.js";
import type { ImageSettings } from "../../config/schema.js";
import { FileError, tryFile } from "../../files/file-error.js";
import { parseJson } from "../../files/json.js";
import { readText } from "../../files/read.js";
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

/** A login of the Docker client that cannot be used. It matters only if a registry requires one, because most images are public. */
export interface UnusableLogin {
  /** The cause and the remedy. */
  readonly problem: string;
}

/** Returns a cached lookup of logins by host: from `images.credentials`, or else from the Docker client's configuration. */
export function loginsOf({ credentials }: ImageSettings, stackRef: StackRef) {
  const known = new Map<string, Promise<Login | UnusableLogin | undefined>>();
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
  return (host: string): Promise<Login | UnusableLogin | undefined> => {
    const login = known.get(host) ?? lookUp(host);
    known.set(host, login);
    return login;
  };
}

const helperName = z.string().regex(/^[\w.-]*$/);
const storedLogin = z.object({ auth: z.string().optional(), identitytoken: z.string().optional() });
const dockerConfig = z.object({
  auths: z.record(z.string(), storedLogin).nullish(),
  credHelpers: z.record(z.string(), helperName).nullish(),
  credsStore: helperName.optional(),
});
const helperAnswer = z.object({ Username: z.string(), Secret: z.string() });

/** Returns what `docker login` stored. */
async function dockerLogin(host: string): Promise<Login | UnusableLogin | undefined> {
  const source = join(process.env.DOCKER_CONFIG ?? join(homedir(), ".docker"), "config.json");
  const content = tryFile(() => parseJson(readText(source).trimEnd() || "{}", { duplicateKeys: "last" }));
  if (content instanceof FileError)
    return content.reason === "missing"
      ? undefined
      : { problem: `${source}: ${content.message}. ${content.advice}` };
  const { data, error } = dockerConfig.safeParse(content);
  if (!data)
    return {
      problem: `${source} has an invalid value at ${formatPath(error.issues[0]?.path ?? []) || "the top level"}. Correct it`,
    };
  const [key = host, entry] =
    Object.entries(data.auths ?? {}).find(([one]) => registryHost(one) === host) ?? [];
  const helper = data.credHelpers?.[host] ?? data.credsStore;
  const fromHelper = helper ? await helperLogin(`docker-credential-${helper}`, key) : undefined;
  if (fromHelper && "username" in fromHelper) return fromHelper;
  if (entry?.identitytoken) return identityToken(source);
  const [username, ...password] = Buffer.from(entry?.auth ?? "", "base64")
    .toString()
    .split(":");
  return username ? { username, password: password.join(":"), source } : fromHelper;
}

/** Follows the protocol of docker-credential-helpers. The answer is never quoted, because it holds the password. */
async function helperLogin(program: string, server: string): Promise<Login | UnusableLogin | undefined> {
  const { code, stdout } = await tryRun([program, "get"], { stdin: server, timeoutSeconds: 30 });
  if (code !== 0 && stdout.includes("credentials not found")) return undefined;
  const stored = code === 0 ? helperAnswer.safeParse(tryFile(() => parseJson(stdout))).data : undefined;
  if (!stored) return { problem: `${program} get failed. Install or unlock it, or set images.credentials` };
  if (stored.Username === "<token>") return identityToken(program);
  return { username: stored.Username, password: stored.Secret, source: program };
}

/** Some registries issue an OAuth token, which `docker login` stores instead of the password. */
const identityToken = (source: string): UnusableLogin => ({
  problem: `${source} has an identity token, which only Docker can use. Set images.credentials to a user name and a password or access token`,
});
