import type { Duplex } from "node:stream";
import { http } from "../../runtime/exchange.js";
import { limits } from "../../runtime/limits.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { failureOf, messageIn, remedyFor, shownReason } from "../images/pull-errors.js";
import { authHeader, hostOf, loginFor, type PullLogin } from "../images/pull-login.js";
import type { PreflightSpec } from "../specs.js";
import { fail, type PreflightRow, pass, warn, withSubject } from "./report.js";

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
    const own = loginFor(image, login);
    const { status, body } = await get(`/distribution/${image}/json`, authHeader(own)).catch((error) => ({
      status: 0,
      body: messageOf(error),
    }));
    if (status === 200) return pass("image", "available", desired);
    return explain(shownReason(messageIn(body), own), host, own, host === mirrorCa);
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

/** Only known causes fail, because an authorization plugin may deny this request and still allow the pull. */
function explain(reason: string, host: string, login: PullLogin | undefined, hasCa: boolean): PreflightRow {
  const failure = failureOf(reason);
  const found = reason.slice(0, 200);
  const warning = (remedy: string) => warn("image", found, desired, remedy);
  // The preparation installs the CA after the preflight.
  if (failure === "unknown CA" && hasCa)
    return pass("image", `${host} responds, and its CA will be installed`, desired);
  if (failure === "login" && login && login.password === undefined)
    return warning("this command cannot read images.credentials.password; pulumi up checks the login");
  if (failure === undefined || failure === "interrupted")
    return warning("run docker pull on the server to check whether the image is available");
  return fail("image", found, desired, remedyFor(failure, host, login));
}
