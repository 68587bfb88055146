import type { Duplex } from "node:stream";
import { http } from "../../runtime/exchange.js";
import { limits } from "../../runtime/limits.js";
import { sanitize } from "../../runtime/sanitize.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { imageName, registryHost } from "../../topology/plan/images/reference.js";
import type { PreflightSpec } from "../specs.js";
import { fail, type PreflightRow, pass, warn, withSubject } from "./report.js";

/** The stack's `images.credentials`. The CLI has no password if it is a Pulumi secret. */
export interface PullLogin {
  readonly address: string;
  readonly username: string;
  readonly password?: string | undefined;
}

/** What the servers of one preflight share. */
export interface ImageAccess {
  readonly login?: PullLogin | undefined;
  /** The first check of each image on Docker Hub. */
  readonly onHub: Map<string, Promise<PreflightRow>>;
}

const desired = "the engine can pull the image";

/**
 * Checks that the engine can read the manifests of the images that it lacks. The engine sends the requests, so its
 * proxy, CAs and registry mirrors apply. Nothing is pulled.
 * @param connect opens a connection to the Docker API
 */
export async function checkImages(
  { pulls = [], mirrorCa }: Pick<PreflightSpec, "pulls" | "mirrorCa">,
  connect: () => Promise<Duplex>,
  { login, onHub }: ImageAccess,
): Promise<PreflightRow[]> {
  const get = async (path: string, headers = {}) =>
    http(await connect(), { path, headers: { Host: "docker", ...headers }, seconds: limits.commandSeconds });
  const present = await Promise.all(pulls.map((image) => get(`/images/${image}/json`)));
  const missing = pulls.filter((_, index) => present[index]?.status !== 200);
  const request = async (image: string) => {
    const host = hostOf(image);
    const own = login && registryHost(login.address) === host ? login : undefined;
    const { username, password } = own ?? {};
    // Docker needs the padding, which Node's base64url omits.
    const auth = Buffer.from(JSON.stringify({ username, password }))
      .toString("base64")
      .replaceAll("+", "-")
      .replaceAll("/", "_");
    const { status, body } = await get(
      `/distribution/${image}/json`,
      password === undefined ? {} : { "X-Registry-Auth": auth },
    ).catch((error) => ({ status: 0, body: messageOf(error) }));
    if (status === 200) return pass("image", "available", desired);
    // A registry could repeat the login in its error.
    const reason = password ? reasonIn(body).replaceAll(password, "[secret]") : reasonIn(body);
    return explain(sanitize(reason).slice(0, 200), host, own, host === mirrorCa);
  };
  // Docker Hub counts each request against the pull limit. One shows that this server reaches it, and the others are shared.
  const [firstOnHub] = missing.filter((image) => hostOf(image) === "docker.io");
  const rows = missing.map(async (image) => {
    if (hostOf(image) !== "docker.io") return request(image);
    const first = onHub.get(image);
    if (first && image !== firstOnHub && (await first).verdict === "pass") return first;
    const row = request(image);
    if (!first) onHub.set(image, row);
    return row;
  });
  return (await Promise.all(rows)).map((row, index) =>
    withSubject(missing[index]?.replace(/@.*/, "") ?? "", row),
  );
}

function hostOf(image: string): string {
  return registryHost(imageName(image)?.registry ?? "docker.io");
}

function reasonIn(body: string): string {
  try {
    return String(JSON.parse(body).message);
  } catch {
    return body;
  }
}

/** Only known causes fail, because an authorization plugin may deny this request and still allow the pull. */
function explain(reason: string, host: string, login: PullLogin | undefined, hasCa: boolean): PreflightRow {
  const failure = (remedy: string) => fail("image", reason, desired, remedy);
  const warning = (remedy: string) => warn("image", reason, desired, remedy);
  if (/toomanyrequests|too many requests|rate limit/i.test(reason))
    return failure(
      `${login ? "use an account with a higher limit in" : "log in with"} images.credentials, set images.mirror, or wait until ${host} resets the limit`,
    );
  if (/unknown authority/.test(reason))
    // The preparation installs the CA after the preflight.
    return hasCa
      ? pass("image", `${host} responds, and its CA will be installed`, desired)
      : failure(`set images.mirrorCaFile for a mirror, or add the CA to /etc/docker/certs.d/${host}`);
  if (/x509:|HTTP response to HTTPS/.test(reason))
    return failure(`give ${host} a valid certificate for this name`);
  if (
    /dial tcp|proxyconnect|Client\.Timeout|deadline exceeded|handshake timeout|Get "\S+": Forbidden/.test(
      reason,
    )
  )
    return failure(
      `let the server reach ${host}, if necessary through the engine's proxy, or set images.mirror or images.archives`,
    );
  if (/manifest unknown|name unknown|unknown: .*not found/i.test(reason))
    return failure(`correct the name or version, or copy the image with all its architectures to ${host}`);
  if (/unauthorized|denied: |no basic auth/.test(reason))
    return login && login.password === undefined
      ? warning("this command cannot read images.credentials.password; pulumi up checks the login")
      : failure(`check the image's name, and ${login ? "" : "set "}images.credentials for ${host}`);
  return warning("run docker pull on the server to check whether the image is available");
}
